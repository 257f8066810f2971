// git ignores the record of the last pull, so after a checkout, stash or reset, an older value in a file looks like an edit.
// A value is stale if this branch has never committed the state that it replaces, and either the value returns to an
// earlier state, or the replaced state was pulled and is now on another branch or in a stash.
import { type MaybeJson, isAtOrBelow } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import { type Revision, fetchRecentRevisions, listRevisions } from '../../shared/revisions';
import { listChangedValues } from './changed-values';
import { committedValue } from '../merge-base/commit-merge-base';
import { listDeletedKeys } from '../merge-base/deleted-keys';
import { parseCommitNote } from '../git/commit-notes';
import type { Comparison } from '../comparison/compare-directory';
import type { GitFolder } from '../git/git-folder';
import type { Step } from '../plan/plan';
import { type Finding, createRisk } from '../../shared/risky-changes';

export interface StaleValue {
  readonly step: Step;
  readonly path: string;
  /** Set if the value in HEAD would replace a pulled one. Other stale values may well be deliberate. */
  readonly revertsPull: boolean;
}

export async function findStaleValues(
  api: Api,
  comparison: Comparison,
  steps: readonly Step[],
): Promise<readonly StaleValue[]> {
  const { git, commitRange } = comparison;
  if (!git) return [];
  const deletedKeys = steps.some(({ kind }) => kind === 'create')
    ? await listDeletedKeys(api, comparison.project)
    : undefined;
  // A new config has no history to return to.
  const isNew = (key: string): boolean => !deletedKeys?.has(key) && !comparison.pulledVersions?.syncsOf(key).length;
  const stepsWithHistory = steps.filter((step) => step.kind !== 'create' || !isNew(step.local.key));
  const values = commitRange ? await findRevivedConfigs(api, comparison, stepsWithHistory) : [];
  if (commitRange && !comparison.workingCopy) return values;
  // git does not change a directory that it does not track.
  if (stepsWithHistory.length === 0 || (await git.configsAt(git.head)).size === 0) return values;
  for (const step of stepsWithHistory)
    for await (const value of findInStep(api, comparison, git, step)) values.push(value);
  return values;
}

/** With --base, a new file may be the pulled copy of a config that was then deleted outside git. */
async function findRevivedConfigs(api: Api, { project }: Comparison, steps: readonly Step[]): Promise<StaleValue[]> {
  const values: StaleValue[] = [];
  for (const step of steps.filter((each) => each.kind === 'create')) {
    const { key } = step.local;
    const deletion = await listRevisions(api, project, key, { pageSize: 1, content: false }).next();
    if (!deletion.done && !parseCommitNote(deletion.value.note)) values.push({ step, path: key, revertsPull: false });
  }
  return values;
}

/**
 * Yields the stale values of one config. The state of a path is its value in one content, and `base` is the content that
 * the file's edit replaces. A sync is a version that this directory has pulled or sent. For each changed path:
 *
 * 1. Skip the path if the state of `base` is in HEAD, or was committed around the last sync.
 * 2. Find out how the directory received that state.
 * 3. Report the path if the file returns to an earlier state, or if the pulled state is only on another branch or in a
 *    stash, unless a commit of this branch has had the state of `base`.
 */
async function* findInStep(api: Api, comparison: Comparison, git: GitFolder, step: Step): AsyncGenerator<StaleValue> {
  const { key } = step.kind === 'delete' ? step.remote : step.local;
  const local = step.kind === 'delete' ? undefined : step.local;
  const remote = comparison.serverConfigs.get(key);
  const base = step.kind === 'update' ? step.base : remote?.content;
  const contentAt = async (commit: string): Promise<MaybeJson> =>
    committedValue((await git.configsAt(commit)).get(key), local, remote);
  const headContent = await contentAt(git.head);
  const syncs = comparison.pulledVersions?.syncsOf(key) ?? [];
  const lastSync = syncs.at(-1);
  const syncCommit = lastSync?.version === remote?.version ? lastSync?.commit : undefined;
  let revisions: readonly Revision[] | undefined;
  let lastReported: string | undefined;
  for (const { pointer, stateIn, isReplaced, isRemoved } of listChangedValues(remote?.content, local?.value)) {
    if (isRemoved && lastReported !== undefined && isAtOrBelow(pointer, lastReported)) continue;
    const matchesBase = (content: MaybeJson): boolean => stateIn(content) === stateIn(base);
    const matchesFile = (content: MaybeJson): boolean =>
      (content !== undefined || !local) && stateIn(content) === stateIn(local?.value);
    const isBaseIn = async (commits: readonly string[]): Promise<boolean> => {
      for (const commit of commits) if (matchesBase(await contentAt(commit))) return true;
      return false;
    };
    if (matchesBase(headContent) || matchesFile(base)) continue;
    // An ordinary edit follows a commit of the pulled state. That needs neither the server's history nor the file's.
    if (await isBaseIn(await listCommitsAround(git, syncCommit))) continue;

    // Find the version that introduced the base's state, and the commit at which this directory received it.
    revisions ??= await fetchRecentRevisions(api, comparison.project, key);
    // Newest first. The final `undefined` stands for the time before the oldest of these versions.
    const history = [...revisions.map((each) => (each.operation === 'delete' ? undefined : each.content)), undefined];
    const introducingVersion = revisions.find(
      (_, index) => matchesBase(history[index]) && !matchesBase(history[index + 1]),
    );
    const sync = syncs.find(({ version }) => version >= (introducingVersion?.version ?? 0)) ?? syncs.at(-1);
    const isPulled = sync !== undefined && !(sync.isOwn && sync.version === introducingVersion?.version);
    if (isReplaced && !isPulled) continue;
    const receivingCommit = parseCommitNote(introducingVersion?.note ?? null) ?? sync?.commit;

    const forkCommit = receivingCommit && (await git.findMergeBase(receivingCommit));
    const isRevert =
      !isRemoved && (history.some(matchesFile) || (!!forkCommit && matchesFile(await contentAt(forkCommit))));
    if (!isRevert && !(isPulled && (await isBaseIn(await git.listOtherCommits(local?.name))))) continue;
    // Search this branch for the state of `base`. If `receivingCommit` lacks that state, the search skips the commits
    // before it and their rebased copies, because they can have the state only by coincidence.
    const wasCommitted = forkCommit && matchesBase(await contentAt(receivingCommit));
    const commits = wasCommitted
      ? [forkCommit, ...(await git.listCommitsAfter(forkCommit, local?.name))]
      : await git.listCommitsAfter(forkCommit && receivingCommit, local?.name);
    if (await isBaseIn(commits)) continue;
    lastReported = pointer;
    const path = pointer === '' ? key : `${key}#${pointer}`;
    yield { step, path, revertsPull: isRevert && isPulled && !isReplaced && matchesFile(headContent) };
  }
}

/** Returns the commit at which a version was received and the next one, if they are on this branch. */
async function listCommitsAround(git: GitFolder, commit: string | undefined): Promise<readonly string[]> {
  if (commit === undefined || (await git.findMergeBase(commit)) !== commit) return [];
  return [commit, ...(await git.listCommitsAfter(commit)).slice(-1)];
}

export const describeStaleValue = ({ path }: StaleValue): string =>
  `Applying the files discards a change to ${path} that is not committed on this branch.`;

export function toStaleRisks(
  { directory, targetFlags }: Comparison,
  values: readonly StaleValue[],
): readonly Finding[] {
  const pullAdvice = [
    'The files are older than the last pull, as after git checkout, stash or reset.',
    'Merge the branch that has the pull, or add --base HEAD to send only your uncommitted edits.',
    `To take the server's version and keep a copy of yours, run: cg pull ${directory} --force${targetFlags}`,
  ];
  return values.map((value) =>
    createRisk('uncommitted-change-reverted', describeStaleValue(value), ...(value.revertsPull ? pullAdvice : [])),
  );
}
