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

/** With this begin the titles of what `cg apply` sends. */
export const titleOfApply = 'Apply ';

const shortHash = 12;

/**
 * The note of a request that a pipeline leaves. It names the commit after which the changes begin, because the next merge
 * brings them again if this request is never published.
 */
export function noteOfMerge({ base, folder: { head } }: Merge, note: string | undefined): string {
  const commits = `ince ${base.slice(0, shortHash)} (commit ${head})`;
  const why = (note ?? '').replace(new RegExp(`(?:^C| \\(c)ommit ${head}\\)?$`), '');
  return why === '' ? `S${commits}` : `${shorten(why, longestNote - commits.length - 3)}, s${commits}`;
}

/** What a pipeline applies: the commits after the base. */
export interface Merge {
  readonly folder: GitFolder;
  readonly base: string;
  /** What an earlier run has asked for, and nobody has published. Only if this run leaves a request too. */
  readonly earlier: EarlierRequest | undefined;
}

/** A request that an earlier run left, with the commit after which its changes begin. */
interface EarlierRequest {
  readonly request: WholeRequest;
  readonly base: string;
  readonly head: string;
}

const mostRequests = 200;

/**
 * The last request that a pipeline left for this folder, unless it was published. Whether it waits, was rejected or
 * withdrawn: its changes are still to be made.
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
    // Later events have the notes of those who edited, approved or rejected it.
    const note = request.events[0]?.note ?? null;
    const [head, since] = [commitIn(note), /(?:^S|, s)ince ([0-9a-f]{12}) \(commit \w+\)$/.exec(note ?? '')?.[1]];
    if (head === undefined || since === undefined) continue;
    const base = /^0+$/.test(since) ? '0'.repeat(head.length) : await folder.hashOf(since);
    if (base === undefined || !(await isOfFolder(request, folder, base))) continue;
    if (!(await folder.isPartOf(head, folder.head))) {
      if (await folder.isPartOf(folder.head, head))
        refuse(
          `Request ${shortId(request)} was left from commit ${head.slice(0, 10)} already, which is newer than ` +
            `${folder.head.slice(0, 10)}, checked out here. Apply the newest commit instead.`,
        );
      continue;
    }
    return request.state === 'published' || request.state === 'ended' ? undefined : { request, base, head };
  }
  return undefined;
}

type MergeContext = Pick<Context, 'api' | 'out' | 'target'>;

/** Whether the same job has left this request before. A new one would lose its approvals. */
export async function isAskedFor(
  { out }: MergeContext,
  merge: Merge | undefined,
  { at, until }: Agreement,
): Promise<boolean> {
  const { request, head } = merge?.earlier ?? {};
  if (!request || head !== merge?.folder.head || at !== undefined || until !== undefined) return false;
  if (request.isBehind || !['open', 'approved'].includes(request.state)) return false;
  showItems(out, request);
  out.tell(`Request ${shortId(request)} asks for this already.`);
  return true;
}

/** When a later merge leaves nothing to change, nobody may publish what an earlier one has asked for. */
export async function withdrawEarlier({ api, out }: MergeContext, merge: Merge | undefined): Promise<void> {
  const { request } = merge?.earlier ?? {};
  if (!request || request.state === 'withdrawn') return;
  await api.change('POST', `/v1/requests/${request.id}/withdraw`, { note: 'A later merge leaves nothing to change.' });
  out.tell(`Withdrew request ${shortId(request)}, which an earlier merge has left.`);
}

/** Several folders of a repository may have configs of one project. */
async function isOfFolder({ items }: WholeRequest, folder: GitFolder, base: string): Promise<boolean> {
  const now = await folder.configsAt(folder.head);
  const before = isNoCommit(base) ? now : await folder.configsAt(base);
  return items.some(({ key }) => now.has(key) || before.has(key));
}

/** As strict as the server, which refuses all of a request for an author such as `root@laptop`. */
const address = /^(?!\.|.*\.[.@])[^\s@"(),:;<>[\]\\]{1,64}@(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)+[a-z]{2,}$/i;
const mostAuthors = 100;
const longestSource = 200;

const hashOf = (parts: readonly string[]): string => createHash('sha256').update(parts.join('\n')).digest('hex');

/** Whose work a request brings, and where it is from: the next one from there takes its place. */
export async function originOf(
  { folder, merge }: { readonly folder: GitFolder | string; readonly merge: Merge | undefined },
  directory: string,
  keys: readonly string[],
): Promise<{ readonly authors?: readonly string[]; readonly source: string }> {
  if (!merge) {
    // A person goes on in the same folder of the same machine, and on the same branch if there is one.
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
