// git ignores the record of the last pull, so after a checkout, stash or reset, an older value in a file looks like an edit.
// A value is stale if this branch has never committed the state that it replaces, and either the value returns to an
// earlier state, or the replaced state was pulled and is now on another branch or in a stash. For example:
//
//   1. The file has `timeout: 5` on the main branch, and a colleague sets 10 on the server.
//   2. You run `cg pull` on another branch, and commit the 10 there.
//   3. You check out the main branch. The file has 5 again, which `cg apply` would send as an edit.
//
// The state of a value is what one content has at its path (see changed-values.ts). The base is the content that the
// file's edit replaces. A sync is a version that this directory has pulled or sent.
import { type MaybeJson, isAtOrBelow } from '@config-guardian/values';
import type { Api } from '../../../api/api';
import { type Revision, fetchRecentRevisions, listRevisions } from '../../shared/revisions';
import { type ChangedValue, listChangedValues } from './changed-values';
import { committedValue } from '../merge-base/commit-merge-base';
import { listDeletedKeys } from '../merge-base/deleted-keys';
import { parseCommitNote } from '../git/commit-notes';
import type { Comparison } from '../comparison/compare-directory';
import type { GitFolder } from '../git/git-folder';
import type { LocalConfig } from '../directory/local-configs';
import type { Sync } from '../merge-base/pulled-versions';
import { type Step, keyOf } from '../plan/plan';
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

/** The contents of one config in its file, on the server and in git. A content is undefined if it does not exist there. */
interface ConfigHistory {
  /** Undefined if the file was removed. */
  readonly local: LocalConfig | undefined;
  readonly serverContent: MaybeJson;
  readonly base: MaybeJson;
  readonly headContent: MaybeJson;
  /** Oldest first. */
  readonly syncs: readonly Sync[];
  /** HEAD at the last sync, if the server still has that version. */
  readonly syncCommit: string | undefined;
  readonly contentAt: (commit: string) => Promise<MaybeJson>;
  /** Returns the server's recent versions, newest first. Only the first call fetches them. */
  readonly loadRevisions: () => Promise<readonly Revision[]>;
}

async function loadHistory(api: Api, comparison: Comparison, git: GitFolder, step: Step): Promise<ConfigHistory> {
  const key = keyOf(step);
  const local = step.kind === 'delete' ? undefined : step.local;
  const remote = comparison.serverConfigs.get(key);
  const contentAt = async (commit: string): Promise<MaybeJson> =>
    committedValue((await git.configsAt(commit)).get(key), local, remote);
  const headContent = await contentAt(git.head);
  const syncs = comparison.pulledVersions?.syncsOf(key) ?? [];
  const lastSync = syncs.at(-1);
  let revisions: Promise<readonly Revision[]> | undefined;
  return {
    local,
    serverContent: remote?.content,
    base: step.kind === 'update' ? step.base : remote?.content,
    headContent,
    syncs,
    syncCommit: lastSync?.version === remote?.version ? lastSync?.commit : undefined,
    contentAt,
    loadRevisions: () => (revisions ??= fetchRecentRevisions(api, comparison.project, key)),
  };
}

/** Yields the stale values of one config. */
async function* findInStep(api: Api, comparison: Comparison, git: GitFolder, step: Step): AsyncGenerator<StaleValue> {
  const key = keyOf(step);
  const history = await loadHistory(api, comparison, git, step);
  let lastReported: string | undefined;
  for (const value of listChangedValues(history.serverContent, history.local?.value)) {
    const { pointer, isRemoved } = value;
    const isPartOfReportedRemoval = isRemoved && lastReported !== undefined && isAtOrBelow(pointer, lastReported);
    if (isPartOfReportedRemoval) continue;
    const verdict = await new ValueCheck(git, history, value).judge();
    if (verdict === 'edited') continue;
    lastReported = pointer;
    yield { step, path: pointer === '' ? key : `${key}#${pointer}`, revertsPull: verdict === 'reverts-pull' };
  }
}

/** How the directory got the base's state of a value. */
interface BaseOrigin {
  /** False if this directory sent that state itself, or has no syncs. */
  readonly isPulled: boolean;
  /** The commit that the state was applied from, or else HEAD when it was synced. Undefined if neither is known. */
  readonly receivingCommit: string | undefined;
}

/** Decides whether one changed value is an edit or is stale. */
class ValueCheck {
  constructor(
    private readonly git: GitFolder,
    private readonly history: ConfigHistory,
    private readonly value: ChangedValue,
  ) {}

  /** `reverts-pull` is a stale value too. See `StaleValue.revertsPull`. */
  async judge(): Promise<'edited' | 'stale' | 'reverts-pull'> {
    const { isReplaced } = this.value;
    if (await this.#isOrdinaryEdit()) return 'edited';

    const revisions = await this.history.loadRevisions();
    const { isPulled, receivingCommit } = this.#findBaseOrigin(revisions);
    if (isReplaced && !isPulled) return 'edited';

    // The last commit that this branch shares with the one that received the state.
    const forkCommit = receivingCommit && (await this.git.findMergeBase(receivingCommit));
    const isRevert = await this.#returnsToEarlierState(revisions, forkCommit);
    const looksStale = isRevert || (isPulled && (await this.#isBaseOutsideBranch()));
    if (!looksStale) return 'edited';
    if (await this.#wasBaseOnBranch(receivingCommit, forkCommit)) return 'edited';

    const revertsPull = isRevert && isPulled && !isReplaced && this.#matchesFile(this.history.headContent);
    return revertsPull ? 'reverts-pull' : 'stale';
  }

  /** An ordinary edit follows a commit of the pulled state. That needs neither the server's history nor the file's. */
  async #isOrdinaryEdit(): Promise<boolean> {
    const { headContent, base, syncCommit } = this.history;
    if (this.#matchesBase(headContent) || this.#matchesFile(base)) return true;
    return this.#isBaseIn(await listCommitsAround(this.git, syncCommit));
  }

  #findBaseOrigin(revisions: readonly Revision[]): BaseOrigin {
    const { syncs } = this.history;
    const contents = listContents(revisions);
    const introducingVersion = revisions.find(
      (_, index) => this.#matchesBase(contents[index]) && !this.#matchesBase(contents[index + 1]),
    );
    const firstSyncWithState = introducingVersion
      ? syncs.find(({ version }) => version >= introducingVersion.version)
      : syncs[0];
    const sync = firstSyncWithState ?? syncs.at(-1);
    const wasSentFromHere = sync?.isOwn && sync.version === introducingVersion?.version;
    return {
      isPulled: sync !== undefined && !wasSentFromHere,
      receivingCommit: parseCommitNote(introducingVersion?.note ?? null) ?? sync?.commit,
    };
  }

  /** Whether the file's state is that of a recent version on the server, or that of the fork. */
  async #returnsToEarlierState(revisions: readonly Revision[], forkCommit: string | undefined): Promise<boolean> {
    if (this.value.isRemoved) return false;
    if (listContents(revisions).some((content) => this.#matchesFile(content))) return true;
    return !!forkCommit && this.#matchesFile(await this.history.contentAt(forkCommit));
  }

  /** Whether the base's state is on another branch, in a stash, or in a commit that a reset has dropped. */
  async #isBaseOutsideBranch(): Promise<boolean> {
    return this.#isBaseIn(await this.git.listOtherCommits(this.history.local?.name));
  }

  /** Whether a commit of this branch has had the base's state, so that the file replaces it on purpose. */
  async #wasBaseOnBranch(receivingCommit: string | undefined, forkCommit: string | undefined): Promise<boolean> {
    const listCommitsAfter = (commit: string | undefined) =>
      this.git.listCommitsAfter(commit, this.history.local?.name);
    // Without a fork, any commit to the file counts.
    if (!receivingCommit || !forkCommit) return this.#isBaseIn(await listCommitsAfter(undefined));
    const wasCommitted = this.#matchesBase(await this.history.contentAt(receivingCommit));
    if (wasCommitted) return this.#isBaseIn([forkCommit, ...(await listCommitsAfter(forkCommit))]);
    // The state arrived after `receivingCommit`, so earlier commits and their rebased copies have it only by coincidence.
    return this.#isBaseIn(await listCommitsAfter(receivingCommit));
  }

  async #isBaseIn(commits: readonly string[]): Promise<boolean> {
    for (const commit of commits) if (this.#matchesBase(await this.history.contentAt(commit))) return true;
    return false;
  }

  #matchesBase(content: MaybeJson): boolean {
    const { stateIn } = this.value;
    return stateIn(content) === stateIn(this.history.base);
  }

  #matchesFile(content: MaybeJson): boolean {
    const { stateIn } = this.value;
    const { local } = this.history;
    // A config that does not exist matches only a removed file, although it lacks every field.
    if (content === undefined && local) return false;
    return stateIn(content) === stateIn(local?.value);
  }
}

/** Newest first. The final `undefined` stands for the time before the oldest of these versions. */
const listContents = (revisions: readonly Revision[]): readonly MaybeJson[] => [
  ...revisions.map((each) => (each.operation === 'delete' ? undefined : each.content)),
  undefined,
];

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
