import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { shorten } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import type { Context } from '../shared/command';
import { abortCommand } from '../../terminal/command-error';
import type { Project } from '../../api/find-project';
import type { ChangeOptions } from '../change-requests/change-options';
import type { ChangeRequestDetails } from '../change-requests/change-request';
import { shortId, showItems } from '../change-requests/change-request';
import { hasRequestedStages, rollOut } from '../change-requests/stages/start-rollout';
import { parseCommitNote, maxNoteLength } from './applied-commits';
import { isNullCommit } from './commit-merge-base';
import type { GitFolder } from './git-folder';

/** The title prefix of changesets and change requests from `cg apply`. */
export const applyTitlePrefix = 'Apply ';

const shortHashLength = 12;

/**
 * Builds the note of a change request opened by CI: `REASON, since BASE (commit HEAD)`, or `Since BASE (commit HEAD)`
 * without a reason. `findUnpublished` parses the base commit from it, so that the next merge can include the same
 * changes if this change request is never published.
 */
export function formatMergeNote({ base, folder: { head } }: MergeRange, note: string | undefined): string {
  // The leading "S" or "s" is added below.
  const rangeSuffix = `ince ${base.slice(0, shortHashLength)} (commit ${head})`;
  // Remove the commit from the user's note if it is already there.
  const reason = (note ?? '').replace(new RegExp(`(?:^C| \\(c)ommit ${head}\\)?$`), '');
  return reason === ''
    ? `S${rangeSuffix}`
    : `${shorten(reason, maxNoteLength - rangeSuffix.length - 3)}, s${rangeSuffix}`;
}

/** The commits that a CI run applies: everything after `base`. */
export interface MergeRange {
  readonly folder: GitFolder;
  readonly base: string;
  /** An unpublished change request from an earlier run. Set only if this run also opens a change request. */
  readonly earlierRequest: EarlierRequest | undefined;
}

/** A change request opened by an earlier run, with the commit range that it covers. */
interface EarlierRequest {
  readonly request: ChangeRequestDetails;
  readonly base: string;
  readonly head: string;
}

const maxRequests = 200;

/**
 * Finds the latest change request that CI opened for this directory, unless it was published. Whether it is pending,
 * rejected or withdrawn, its changes still have to be applied.
 */
export async function findUnpublished(
  api: Api,
  { id: projectId }: Project,
  folder: GitFolder,
  onStaleCheckout: (reason: string) => void = (reason) => abortCommand('differs', `Nothing was changed. ${reason}`),
): Promise<EarlierRequest | undefined> {
  const query = { projectId, limit: maxRequests };
  const { items } = await api.get<ApiSchemas['PageOfRequestDto']>('/v1/requests', query);
  for (const { id, title } of items) {
    if (!title.startsWith(applyTitlePrefix)) continue;
    const request = await api.get<ChangeRequestDetails>(`/v1/requests/${id}`);
    // The first event has the original note. Later events have the notes of editors and reviewers.
    const note = request.events[0]?.note ?? null;
    const [head, shortBase] = [
      parseCommitNote(note),
      /(?:^S|, s)ince ([0-9a-f]{12}) \(commit \w+\)$/.exec(note ?? '')?.[1],
    ];
    if (head === undefined || shortBase === undefined) continue;
    const base = /^0+$/.test(shortBase) ? '0'.repeat(head.length) : await folder.resolveCommit(shortBase);
    if (base === undefined || !(await belongsToFolder(request, folder, base))) continue;
    if (!(await folder.isAncestor(head, folder.head))) {
      if (await folder.isAncestor(folder.head, head))
        onStaleCheckout(
          `Change request ${shortId(request)} was already opened from commit ${head.slice(0, 10)}, which is ` +
            `newer than the checked-out commit ${folder.head.slice(0, 10)}. Apply the newest commit instead.`,
        );
      continue;
    }
    // A temporary change whose expiry has failed is `failed`, although it was published.
    const wasPublished = request.state === 'published' || request.state === 'ended' || request.isLive;
    return wasPublished ? undefined : { request, base, head };
  }
  return undefined;
}

type MergeContext = Pick<Context, 'api' | 'out' | 'targetFlags'>;

/**
 * Whether the checked-out commit already has a pending change request, which is then printed. Replacing that change
 * request would discard its approvals.
 */
export async function isAlreadyRequested(
  context: MergeContext,
  merge: MergeRange | undefined,
  options: ChangeOptions,
): Promise<boolean> {
  const { out } = context;
  const { at, until, publishOnApproval, stages } = options;
  const { request, head } = merge?.earlierRequest ?? {};
  if (!request || head !== merge?.folder.head || at !== undefined || until !== undefined) return false;
  if (request.isBehind || !['open', 'approved'].includes(request.state)) return false;
  if (publishOnApproval && !request.publishOnApproval) return false;
  if (stages && !hasRequestedStages(request, options)) return false;
  if (!stages) showItems(out, request);
  out.message(`Change request ${shortId(request)} already contains these changes.`);
  if (stages) await rollOut(context, request, options);
  return true;
}

/**
 * Withdraws the change request of an earlier merge when a later merge leaves nothing to change, so that the outdated
 * change request cannot be published.
 */
export async function withdrawEarlierRequest({ api, out }: MergeContext, merge: MergeRange | undefined): Promise<void> {
  const { request } = merge?.earlierRequest ?? {};
  if (!request || request.state === 'withdrawn') return;
  await api.change('POST', `/v1/requests/${request.id}/withdraw`, {
    note: 'Superseded by a later merge that leaves nothing to change.',
  });
  out.message(`Withdrew change request ${shortId(request)}, which was opened for an earlier merge.`);
}

/**
 * Checks that the change request is for this directory, because several directories may hold configs of one project.
 */
async function belongsToFolder({ items }: ChangeRequestDetails, folder: GitFolder, base: string): Promise<boolean> {
  const headConfigs = await folder.configsAt(folder.head);
  const baseConfigs = isNullCommit(base) ? headConfigs : await folder.configsAt(base);
  return items.some(({ key }) => headConfigs.has(key) || baseConfigs.has(key));
}

/**
 * Filters authors as strictly as the server does, because the server rejects the whole change request if one address
 * is invalid, such as `root@laptop`.
 */
const emailPattern = /^(?!\.|.*\.[.@])[^\s@"(),:;<>[\]\\]{1,64}@(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)+[a-z]{2,}$/i;
const maxAuthors = 100;
const maxSourceLength = 200;

const hashOf = (parts: readonly string[]): string => createHash('sha256').update(parts.join('\n')).digest('hex');

/**
 * Returns the authors and the source of a change request. The server replaces an earlier change request that has the
 * same source.
 */
export async function describeOrigin(
  { branch, merge }: { readonly branch: string; readonly merge: MergeRange | undefined },
  directory: string,
  keys: readonly string[],
): Promise<{ readonly authors?: readonly string[]; readonly source: string }> {
  if (!merge) {
    // Outside CI, the source is the machine, the directory and the branch, if any.
    return { source: hashOf([hostname(), resolve(directory), branch, ...keys]) };
  }
  const source = [await merge.folder.source(), ...keys].join(' ');
  const authors = await merge.folder.authorsSince(isNullCommit(merge.base) ? undefined : merge.base);
  return {
    source: source.length > maxSourceLength ? hashOf([source]) : source,
    authors: authors.filter((author) => emailPattern.test(author)).slice(0, maxAuthors),
  };
}
