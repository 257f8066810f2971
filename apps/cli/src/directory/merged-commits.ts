import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { resolve } from 'node:path';
import { shorten } from '@config-guardian/values';
import type { Api } from '../api/api';
import type { Context } from '../command-line/command';
import { stop } from '../command-line/stopped';
import type { Project } from '../projects/find-project';
import type { Agreement } from '../requests/agreement-options';
import type { WholeRequest } from '../requests/request';
import { shortId, showItems } from '../requests/request';
import { commitIn, longestNote } from './applied-commits';
import { isNoCommit } from './commit-origins';
import type { GitFolder } from './git-folder';

/** The title prefix of changesets and change requests from `cg apply`. */
export const titleOfApply = 'Apply ';

const shortHash = 12;

/**
 * Builds the note of a change request opened by CI. It records the base commit, so that the next merge can include the
 * same changes if this one is never published. `findUnpublished` parses it.
 */
export function noteOfMerge({ base, folder: { head } }: Merge, note: string | undefined): string {
  const commits = `ince ${base.slice(0, shortHash)} (commit ${head})`;
  const why = (note ?? '').replace(new RegExp(`(?:^C| \\(c)ommit ${head}\\)?$`), '');
  return why === '' ? `S${commits}` : `${shorten(why, longestNote - commits.length - 3)}, s${commits}`;
}

/** The commits that a CI run applies: everything after `base`. */
export interface Merge {
  readonly folder: GitFolder;
  readonly base: string;
  /** An unpublished change request from an earlier run. Set only if this run also opens one. */
  readonly earlier: EarlierRequest | undefined;
}

/** A change request opened by an earlier run, with the commit range that it covers. */
interface EarlierRequest {
  readonly request: WholeRequest;
  readonly base: string;
  readonly head: string;
}

const mostRequests = 200;

/**
 * Finds the latest change request that CI opened for this directory, unless it was published. Whether it is pending,
 * rejected or withdrawn, its changes still have to be applied.
 */
export async function findUnpublished(
  api: Api,
  { id: projectId }: Project,
  folder: GitFolder,
  refuse: (why: string) => void = (why) => stop('differs', `Nothing was changed. ${why}`),
): Promise<EarlierRequest | undefined> {
  const query = { projectId, limit: mostRequests };
  const { items } = await api.get<{ readonly items: readonly WholeRequest[] }>('/v1/requests', query);
  for (const { id, title } of items) {
    if (!title.startsWith(titleOfApply)) continue;
    const request = await api.get<WholeRequest>(`/v1/requests/${id}`);
    // The first event has the original note. Later ones have the notes of editors and reviewers.
    const note = request.events[0]?.note ?? null;
    const [head, since] = [commitIn(note), /(?:^S|, s)ince ([0-9a-f]{12}) \(commit \w+\)$/.exec(note ?? '')?.[1]];
    if (head === undefined || since === undefined) continue;
    const base = /^0+$/.test(since) ? '0'.repeat(head.length) : await folder.hashOf(since);
    if (base === undefined || !(await isOfFolder(request, folder, base))) continue;
    if (!(await folder.isPartOf(head, folder.head))) {
      if (await folder.isPartOf(folder.head, head))
        refuse(
          `Change request ${shortId(request)} was already opened from commit ${head.slice(0, 10)}, which is ` +
            `newer than the checked-out commit ${folder.head.slice(0, 10)}. Apply the newest commit instead.`,
        );
      continue;
    }
    return request.state === 'published' || request.state === 'ended' ? undefined : { request, base, head };
  }
  return undefined;
}

type MergeContext = Pick<Context, 'api' | 'out' | 'target'>;

/** Reports whether the same commit already has a pending change request. Replacing it would discard its approvals. */
export async function isAskedFor(
  { out }: MergeContext,
  merge: Merge | undefined,
  { at, until }: Agreement,
): Promise<boolean> {
  const { request, head } = merge?.earlier ?? {};
  if (!request || head !== merge?.folder.head || at !== undefined || until !== undefined) return false;
  if (request.isBehind || !['open', 'approved'].includes(request.state)) return false;
  showItems(out, request);
  out.tell(`Change request ${shortId(request)} already contains these changes.`);
  return true;
}

/**
 * Withdraws the change request of an earlier merge once a later merge leaves nothing to change, so that it cannot be
 * published.
 */
export async function withdrawEarlier({ api, out }: MergeContext, merge: Merge | undefined): Promise<void> {
  const { request } = merge?.earlier ?? {};
  if (!request || request.state === 'withdrawn') return;
  await api.change('POST', `/v1/requests/${request.id}/withdraw`, {
    note: 'Superseded by a later merge that leaves nothing to change.',
  });
  out.tell(`Withdrew change request ${shortId(request)}, which was opened for an earlier merge.`);
}

/**
 * Checks that the change request is for this directory, because several directories may hold configs of one project.
 */
async function isOfFolder({ items }: WholeRequest, folder: GitFolder, base: string): Promise<boolean> {
  const now = await folder.configsAt(folder.head);
  const before = isNoCommit(base) ? now : await folder.configsAt(base);
  return items.some(({ key }) => now.has(key) || before.has(key));
}

/** As strict as the server, which rejects the whole change request for an author such as `root@laptop`. */
const address = /^(?!\.|.*\.[.@])[^\s@"(),:;<>[\]\\]{1,64}@(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)+[a-z]{2,}$/i;
const mostAuthors = 100;
const longestSource = 200;

const hashOf = (parts: readonly string[]): string => createHash('sha256').update(parts.join('\n')).digest('hex');

/** Returns the authors and the source of a change request. A later one with the same source replaces it. */
export async function originOf(
  { folder, merge }: { readonly folder: GitFolder | string; readonly merge: Merge | undefined },
  directory: string,
  keys: readonly string[],
): Promise<{ readonly authors?: readonly string[]; readonly source: string }> {
  if (!merge) {
    // Outside CI, the source is the machine, the directory and the branch, if any.
    const branch = typeof folder === 'string' ? '' : await folder.source();
    return { source: hashOf([hostname(), resolve(directory), branch, ...keys]) };
  }
  const source = [await merge.folder.source(), ...keys].join(' ');
  const authors = await merge.folder.authorsSince(isNoCommit(merge.base) ? undefined : merge.base);
  return {
    source: source.length > longestSource ? hashOf([source]) : source,
    authors: authors.filter((author) => address.test(author)).slice(0, mostAuthors),
  };
}
