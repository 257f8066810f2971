import { shorten } from '@config-guardian/values';
import type { Command } from 'commander';
import type { Api } from '../api/api';
import type { ApiSchemas, WithOptional } from '../api/api-schemas';
import { warnAboutAffectedRequests } from '../change-requests/affected-requests';
import { opensChangeRequest, withChangeOptions } from '../change-requests/change-options';
import { describeItems } from '../change-requests/change-request';
import { applyOrOpenRequest, approvalHint, isApprovalError } from '../change-requests/open-request';
import { defineCommand, withContext } from '../command-line/command';
import type { Context } from '../command-line/command';
import { abortCommand } from '../command-line/command-error';
import { formatCount, formatShortValue } from '../command-line/output';
import { hangingIndent } from '../command-line/terminal-text';
import { loadProjectLabels } from '../projects/project-labels';
import { applyProposal } from './proposal';
import type { ConfirmableOptions } from './proposal';

interface Options extends ConfirmableOptions {
  readonly everywhere?: true;
  readonly whole?: true;
}

/** Older servers send neither field. */
type Page = WithOptional<ApiSchemas['ProposedReplacementDto'], 'partialMatches' | 'nextCursor'>;
type PartialMatch = ApiSchemas['PartialMatchDto'];

export const replaceCommand = (): Command =>
  withChangeOptions(
    defineCommand('replace', 'Find and replace a string in config values, leaving keys and field names unchanged', [
      '# Preview the changes',
      'cg replace db-old.internal db.internal',
      '# Apply them in all your projects and environments',
      'cg replace db-old.internal db.internal --everywhere --yes',
      '# Leave 10.0.0.12 alone',
      'cg replace 10.0.0.1 10.0.0.9 --whole --yes',
    ]),
  )
    .argument('<find>', 'Literal text to find anywhere in a string, or as the whole value of a number')
    .argument('<replacement>', 'Replacement string')
    .option('--everywhere', 'Search all projects and environments in which you have a role')
    .option('--whole', 'Skip matches inside a longer word or number')
    .option('--yes', 'Apply the changes instead of previewing them')
    .action(
      withContext(async (context, find: string, replace: string, options: Options) => {
        const projectIds = options.everywhere ? undefined : [(await context.currentProject()).id];
        const pages = await fetchPages(context.api, { find, replace, projectIds, whole: options.whole });
        const proposal = mergePages(pages);
        const title = `Replace ${formatShortValue(find)} with ${formatShortValue(replace)}`;
        const emptyMessage = `No value contains ${formatShortValue(find)}${options.whole ? ' as a whole word or number' : ''}.`;
        try {
          if (pages.length > 1 && (options.yes || opensChangeRequest(options)))
            await applyPages(context, options, title, pages);
          else
            await applyProposal(context, options, {
              title,
              proposal,
              needsConfirmation: true,
              previewsByDefault: true,
              emptyMessage,
            });
        } finally {
          if (proposal.partialMatches?.length) context.out.message(describePartialMatches(proposal.partialMatches));
        }
      }),
    );

/** Fetches all pages before anything is changed, so that each config is replaced once. A page fits in a changeset. */
async function fetchPages(api: Api, body: object): Promise<readonly Page[]> {
  const pages: Page[] = [];
  let cursor: string | undefined;
  do {
    const page = await api.check<Page>('/v1/replacements', { ...body, cursor });
    pages.push(page);
    cursor = page.nextCursor ?? undefined;
  } while (cursor !== undefined);
  return pages;
}

const mergePages = (pages: readonly Page[]): Page => ({
  items: pages.flatMap(({ items }) => items),
  preview: pages.flatMap(({ preview }) => preview),
  hasMore: pages.at(-1)?.hasMore ?? false,
  partialMatches: pages.flatMap(({ partialMatches = [] }) => partialMatches),
});

/** Applies the valid items of each page as a changeset, or opens a change request for them. */
async function applyPages(context: Context, options: Options, title: string, pages: readonly Page[]): Promise<void> {
  const { api, out } = context;
  const { note, emergency } = options;
  const all = mergePages(pages);
  const previews = all.preview.map((item) => ({
    ...item,
    errors: item.errors.filter((error) => !isApprovalError(error)),
  }));
  const invalid = previews.filter(({ errors }) => errors.length > 0);
  const labelOf = await loadProjectLabels(api, previews);
  // Opening a change request prints its changes, so do not print them twice.
  if (!opensChangeRequest(options)) out.differences(all, describeItems(previews, labelOf));
  else if (invalid.length > 0) out.message(describeItems(invalid, labelOf));
  warnAboutAffectedRequests(context, previews);
  // Start with the pages that need approval, so that a refusal comes before anything is changed.
  const rankOf = ({ preview }: Page): number => (approvalHint(preview) === '' ? 1 : 0);
  let changedCount = 0;
  try {
    for (const page of pages.toSorted((a, b) => rankOf(a) - rankOf(b))) {
      const items = page.items.filter((_item, position) => page.preview[position]?.errors.every(isApprovalError));
      if (items.length === 0) continue;
      const draft = { title: shorten(title, 200), note, items };
      const apply = (): Promise<object> => api.change('POST', '/v1/changesets', { ...draft, emergency });
      if (await applyOrOpenRequest(context, options, () => draft, apply)) changedCount += items.length;
    }
  } catch (error) {
    if (changedCount > 0)
      out.message(
        `Changed only ${changedCount} of ${all.items.length} configs. If the replacement contains the search text, ` +
          'undo these changes before you retry, or they are made twice. To find them, run: cg activity',
      );
    throw error;
  }
  if (changedCount > 0) out.message(`Changed ${formatCount(changedCount, 'config')}.`);
  if (invalid.length > 0)
    abortCommand('differs', `${formatCount(invalid.length, 'config')} could not be changed. See the errors above.`);
}

const maxListedMatches = 10;

function describePartialMatches(matches: readonly PartialMatch[]): readonly string[] {
  const lines = matches.slice(0, maxListedMatches).map(({ key, excerpt }) => `${key}: ${formatShortValue(excerpt)}`);
  const more = matches.length - lines.length;
  const heading = `In ${formatCount(matches.length, 'config')}, a match is part of a longer word or number. --whole skips these:`;
  return hangingIndent([heading, ...lines, ...(more > 0 ? [`and ${more} more`] : [])], 4);
}
