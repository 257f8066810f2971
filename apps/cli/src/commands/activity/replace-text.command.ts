import { type Command, Option } from 'commander';
import { formatCount } from '@config-guardian/values';
import type { Api } from '../../api/api';
import type { ApiSchemas } from '../../api/api-schemas';
import { type ChangeOptions, opensChangeRequest, withChangeOptions } from '../change-requests/change-options';
import { type Context, defineCommand, withContext } from '../shared/command';
import { type LinkedConfig, ownerOf, requireNoneSkipped } from '../shared/linked-configs';
import { formatShortValue } from '../shared/output';
import { listSecrets } from '../shared/secrets';
import { abortCommand } from '../../terminal/command-error';
import { hangingIndent } from '../../terminal/terminal-text';
import { applyProposal } from './proposal';

interface Options extends ChangeOptions {
  readonly everywhere?: true;
  readonly whole?: boolean;
  readonly split?: true;
}

type Page = ApiSchemas['ProposedReplacementDto'];
type PartialMatch = ApiSchemas['PartialMatchDto'];

export const replaceCommand = (): Command =>
  withChangeOptions(
    defineCommand('replace', 'Find and replace a string in config values, leaving keys and field names unchanged', [
      '# Preview the changes',
      'cg replace db-old.internal db.internal',
      '# Apply them in all your projects and environments',
      'cg replace db-old.internal db.internal --everywhere --yes',
      '# Do the same if some environments require stages',
      'cg replace db-old.internal db.internal --everywhere --split',
      '# Also change db-blue-1 and db-blue-2',
      'cg replace blue green --no-whole --yes',
    ]),
  )
    .argument('<find>', 'Literal text to find in a string, or as the whole value of a number')
    .argument('<replacement>', 'Replacement string, or \'""\' to delete the text')
    .option('--everywhere', 'Search all projects and environments in which you have a role')
    .option('--whole', 'Skip matches inside a longer word or number (default)')
    .option('--no-whole', 'Replace those matches too')
    .addOption(
      new Option(
        '--split',
        'Open a staged change request for each environment that requires stages, and one for the rest',
      )
        .implies({ request: true })
        .conflicts(['emergency', 'until', 'stages']),
    )
    .option('--yes', 'Apply the changes instead of previewing them')
    .action(
      withContext(async (context, find: string, replacement: string, options: Options) => {
        const replace = parseReplacement(replacement);
        const projectIds = options.everywhere ? undefined : [(await context.currentProject()).id];
        const { whole = true } = options;
        const pages = await fetchPages(context.api, { find, replace, projectIds, whole });
        const proposal = mergePages(pages);
        const exception = replace.includes(find) ? `, except as part of ${formatShortValue(replace)}` : '';
        const { following, skipped } = splitCopies(proposal);
        context.out.message([...describeCopies(following, 'follows'), ...describeCopies(skipped, 'keeps')]);
        context.out.message(listMatches('They are skipped unless you add --no-whole', proposal.skippedMatches));
        const subject = skipped.length > 0 ? 'No other value' : 'No value';
        const manner = whole ? ' as a whole word or number' : '';
        const emptyMessage = `${subject} contains ${formatShortValue(find)}${manner}${exception}.`;
        await applyProposal(context, options, {
          // A title cannot be erased from the audit log, and either text may be a password.
          title: 'Find and replace',
          proposal,
          batches: pages,
          needsConfirmation: true,
          previewsByDefault: true,
          emptyMessage,
          isReplacement: true,
          isSplit: options.split,
          namesProjects: options.everywhere,
          notes: listMatches('--no-whole replaces them', proposal.partialMatches),
          findings: proposal.warnings ?? [],
        });
        if (proposal.items.length === 0 && (await mayHaveSecrets(context, options)))
          context.out.message('The values of secrets are not searched. To change one, run: cg secret set NAME');
        if (options.yes || opensChangeRequest(options)) requireNoneSkipped(skipped);
      }),
    );

/** An empty argument usually comes from an unset shell variable. */
function parseReplacement(text: string): string {
  if (text === '') abortCommand('failed', 'The replacement is empty. To delete the text, use \'""\'.');
  return text === '""' ? '' : text;
}

/** With --everywhere, an exact answer would take a request for each project. */
const mayHaveSecrets = async ({ api, currentProject }: Context, { everywhere }: Options): Promise<boolean> =>
  everywhere ?? (await listSecrets(api, await currentProject())).length > 0;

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

function mergePages(pages: readonly Page[]): Page {
  const linkedConfigs = pages.flatMap((page) => page.linkedConfigs ?? []);
  return {
    items: pages.flatMap(({ items }) => items),
    preview: pages.flatMap(({ preview }) => preview),
    hasMore: pages.at(-1)?.hasMore ?? false,
    nextCursor: null,
    partialMatches: pages.flatMap(({ partialMatches = [] }) => partialMatches),
    skippedMatches: pages.flatMap(({ skippedMatches = [] }) => skippedMatches),
    returningMatches: pages[0]?.returningMatches,
    warnings: pages[0]?.warnings,
    ...(linkedConfigs.length > 0 && { linkedConfigs }),
  };
}

/**
 * A copy is a config that is linked to a source in another project, and the server never proposes to change one. A copy
 * follows if its source is among the replaced configs, and is skipped otherwise.
 */
function splitCopies({ items, linkedConfigs = [] }: Page): Record<'following' | 'skipped', readonly LinkedConfig[]> {
  const replaced = new Set(items.map(({ projectId, key }) => `${projectId} ${key}`));
  const isFollowing = ({ key, source }: LinkedConfig): boolean => replaced.has(`${source.projectId} ${key}`);
  return { following: linkedConfigs.filter(isFollowing), skipped: linkedConfigs.filter((copy) => !isFollowing(copy)) };
}

/** Returns one line for each source, which may have hundreds of copies. */
function describeCopies(copies: readonly LinkedConfig[], outcome: 'follows' | 'keeps'): readonly string[] {
  const counts = new Map<string, number>();
  for (const { key, source } of copies) {
    const name = `${key} in ${ownerOf(source)}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  return Array.from(counts, ([name, count]) =>
    outcome === 'follows'
      ? `The change of ${name} also reaches the projects that link it, including ${count} of yours.`
      : `Skipped ${formatCount(count, 'link')} to ${name}. Replace the text there.`,
  );
}

const maxListedMatches = 10;

function listMatches(outcome: string, matches: readonly PartialMatch[] = []): readonly string[] {
  if (matches.length === 0) return [];
  const lines = matches.slice(0, maxListedMatches).map(({ key, excerpt }) => `${key}: ${formatShortValue(excerpt)}`);
  const heading = `Some matches are part of a longer word or number. ${outcome}:`;
  return hangingIndent([heading, ...lines, ...(matches.length > lines.length ? ['and more'] : [])], 4);
}
