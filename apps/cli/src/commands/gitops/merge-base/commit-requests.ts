// With `cg apply --base COMMIT --request`, CI keeps one change request for all unpublished commits. The request's note names
// the commit range. A later run reuses the request (same commit), replaces it (new commits) or withdraws it (no changes left).
import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import { resolve } from 'node:path';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { Api } from '../../../api/api';
import type { Context } from '../../shared/command';
import type { Project } from '../../../api/find-project';
import { type ChangeOptions, hasTime } from '../../change-requests/change-options';
import { type ChangeRequestDetails, shortId } from '../../change-requests/change-request';
import { isNullCommit } from './commit-merge-base';
import { applyTitlePrefix, parseCommitNote, parseRangeBase } from '../git/commit-notes';
import { type GitFolder, shortHash } from '../git/git-folder';
import { awaitsPublication, wasPublished } from './published-requests';

/** The commits that a CI run applies: everything after `base`. */
export interface CommitRange {
  readonly git: GitFolder;
  readonly base: string;
  /** An earlier run whose change request is still unpublished. Set only if this run also opens a change request. */
  readonly earlierRun: EarlierRun | undefined;
}

/** The change request that an earlier run opened, and the commit range that it covers. */
interface EarlierRun {
  readonly request: ChangeRequestDetails;
  readonly base: string;
  readonly head: string;
}

const maxRequests = 200;

/** Returns the latest change request that CI opened for this directory, or undefined if that request was published. */
export async function findUnpublishedRequest(
  api: Api,
  { id: projectId }: Project,
  git: GitFolder,
  onStaleCheckout: (reason: string) => void,
): Promise<EarlierRun | undefined> {
  const query = { projectId, limit: maxRequests };
  const { items } = await api.get<ApiSchemas['PageOfRequestDto']>('/v1/requests', query);
  for (const { id, title } of items) {
    if (!title.startsWith(applyTitlePrefix)) continue;
    const request = await api.get<ChangeRequestDetails>(`/v1/requests/${id}`);
    // The first event has the original note. Later events have the notes of editors and reviewers.
    const note = request.events[0]?.note ?? null;
    const head = parseCommitNote(note);
    const shortBase = parseRangeBase(note);
    if (head === undefined || shortBase === undefined) continue;
    // The base of a new branch is the all-zero hash, which git cannot resolve.
    const base = /^0+$/.test(shortBase) ? '0'.repeat(head.length) : await git.resolveCommit(shortBase);
    if (base === undefined || !(await belongsToFolder(request, git, base))) continue;
    const isInCheckout = await git.isAncestor(head, git.head);
    if (isInCheckout) return wasPublished(request) ? undefined : { request, base, head };
    const isFromNewerCommit = await git.isAncestor(git.head, head);
    if (isFromNewerCommit)
      onStaleCheckout(
        `Change request ${shortId(request)} was already opened from commit ${shortHash(head)}, which is ` +
          `newer than the checked-out commit ${shortHash(git.head)}. Apply the newest commit instead.`,
      );
  }
  return undefined;
}

/** Returns the open change request of the checked-out commit, if it fits. Replacing it would discard its approvals. */
export function findCommitRequest(
  commitRange: CommitRange | undefined,
  options: ChangeOptions,
): ChangeRequestDetails | undefined {
  if (!commitRange?.earlierRun || hasTime(options)) return undefined;
  const { request, base, head } = commitRange.earlierRun;
  // With --base HEAD, the commit does not identify the edits.
  if (base === head) return undefined;
  // `isBehind` means that one of its configs has changed since it was opened.
  if (head !== commitRange.git.head || request.isBehind || !awaitsPublication(request)) return undefined;
  return options.publishOnApproval && !request.publishOnApproval ? undefined : request;
}

/** Withdraws an earlier run's change request, which must not be published once later commits leave nothing to change. */
export async function withdrawEarlierRequest(
  { api, out }: Context,
  commitRange: CommitRange | undefined,
): Promise<void> {
  const request = commitRange?.earlierRun?.request;
  if (!request || request.state === 'withdrawn') return;
  await api.change('POST', `/v1/requests/${request.id}/withdraw`, {
    note: 'Superseded by a later merge that leaves nothing to change.',
  });
  out.message(`Withdrew change request ${shortId(request)}, which was opened for an earlier merge.`);
}

/** Several directories may hold configs of one project, so a change request may be for another directory. */
async function belongsToFolder({ items }: ChangeRequestDetails, git: GitFolder, base: string): Promise<boolean> {
  const headConfigs = await git.configsAt(git.head);
  const baseConfigs = isNullCommit(base) ? undefined : await git.configsAt(base);
  return items.some(({ key }) => headConfigs.has(key) || baseConfigs?.has(key));
}

/** As strict as the server, which rejects a whole change request for one invalid author, such as `root@laptop`. */
const emailPattern = /^(?!\.|.*\.[.@])[^\s@"(),:;<>[\]\\]{1,64}@(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)+[a-z]{2,}$/i;
const maxAuthors = 100;
const maxSourceLength = 200;

const hashOf = (parts: readonly string[]): string => createHash('sha256').update(parts.join('\n')).digest('hex');

/**
 * Returns the authors of a change request and its `source`, a string that identifies the directory that it comes from.
 * The server replaces an earlier change request that has the same source.
 */
export async function findRequestOrigin(
  { branch, commitRange }: { readonly branch: string; readonly commitRange?: CommitRange },
  directory: string,
  keys: readonly string[],
): Promise<{ readonly authors?: readonly string[]; readonly source: string }> {
  // Outside CI, there is no commit range. The source is then the machine, the directory and the branch, if any.
  if (!commitRange) return { source: hashOf([hostname(), resolve(directory), branch, ...keys]) };
  const source = [await commitRange.git.sourceId(), ...keys].join(' ');
  const authors = await commitRange.git.authorsSince(isNullCommit(commitRange.base) ? undefined : commitRange.base);
  return {
    source: source.length > maxSourceLength ? hashOf([source]) : source,
    authors: authors.filter((author) => emailPattern.test(author)).slice(0, maxAuthors),
  };
}
