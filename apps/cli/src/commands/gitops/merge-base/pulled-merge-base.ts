// Finds the merge base, the common ancestor of a file (`local`) and the server's config (`remote`), for runs without --base.
// `pulledVersions` records the version and hash of each base at the last pull, but usually not the content.
// A "temporary config" was created by a temporary change, whose expiry deletes it. A file that the user adds for the same
// key counts as new, so that `cg apply` creates the config after that expiry.
import { type MaybeJson, isSameJsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../../../api/api-schemas';
import type { Api } from '../../../api/api';
import { ApiError } from '../../../api/api-error';
import type { ChangeRequest } from '../../change-requests/change-request';
import { type Revision, listRevisions } from '../../shared/revisions';
import { type StoredConfig, configUrlPath } from '../../shared/stored-config';
import type { Project } from '../../../api/find-project';
import { AppliedCommits } from '../git/applied-commits';
import { committedValue } from './commit-merge-base';
import { listDeletedKeys } from './deleted-keys';
import { applyTitlePrefix } from '../git/commit-notes';
import type { GitFolder } from '../git/git-folder';
import type { LocalConfig } from '../directory/local-configs';
import { type MergeBase, BaseGoneError } from '../plan/plan';
import type { PulledVersions } from './pulled-versions';

export class PulledMergeBase implements MergeBase {
  #appliedCommits: AppliedCommits | undefined;
  #deletedKeys: Promise<ReadonlySet<string>> | undefined;

  constructor(
    private readonly api: Api,
    private readonly project: Project,
    private readonly git: GitFolder | undefined,
    private readonly pulledVersions: PulledVersions,
    /** Set if the files are compared with an earlier state of the server. */
    private readonly isPast: boolean,
  ) {}

  get keys(): Iterable<string> {
    return this.pulledVersions.keys;
  }

  mappedNameOf(key: string): string | undefined {
    return this.pulledVersions.mappedNameOf(key);
  }

  isCurrent(remote: StoredConfig): boolean {
    return this.pulledVersions.isCurrent(remote);
  }

  wasApplied(key: string): boolean {
    return this.pulledVersions.syncsOf(key).at(-1)?.isOwn === true;
  }

  /** Returns the base from the first step that applies, or undefined if the file has no base. */
  async contentOf(key: string, local: LocalConfig | undefined, remote: StoredConfig | undefined): Promise<MaybeJson> {
    // 1. The server is unchanged since the pull. A base was saved only if it may differ from the server's content.
    const savedBase = this.pulledVersions.savedBaseOf(key);
    if (remote && this.isCurrent(remote)) return savedBase === undefined ? remote.content : savedBase;
    // 2. The file is new: it has only ever matched a temporary config.
    if (this.pulledVersions.isNewFile(key)) return undefined;
    // 3. An interrupted `cg apply` reached the server, so the file that it sent is the base.
    const sentValue = remote && this.pulledVersions.findSentValue(remote);
    if (sentValue !== undefined) return sentValue;
    // 4. The file is unchanged since the pull.
    if (local && this.pulledVersions.matchesBase(key, local.value)) return local.value;
    // 5. Both sides may have changed. A commit that both have received is a newer base than the pull.
    const sharedCommit = remote && (await this.#findSharedCommit(local, remote));
    return sharedCommit ? sharedCommit.content : this.#loadPulledContent(key, remote);
  }

  /** Finds a commit that reached both the file and the server, such as one that a colleague pushed and applied. */
  async #findSharedCommit(
    local: LocalConfig | undefined,
    remote: StoredConfig,
  ): Promise<{ readonly content: MaybeJson } | undefined> {
    const { git } = this;
    if (!git) return undefined;
    const valueAtCommit = async (commit: string): Promise<MaybeJson> =>
      committedValue((await git.configsAt(commit)).get(remote.key), local, remote);
    const headValue = await valueAtCommit(git.head);
    if (headValue !== undefined && isSameJsonValue(headValue, remote.content)) return { content: remote.content };
    // The server may have commits that are newer than HEAD. That is an error only with --base.
    const onNewerCommit = (): void => undefined;
    this.#appliedCommits ??= new AppliedCommits(this.api, this.project, git, onNewerCommit);
    const applied = await this.#appliedCommits.findLatest(remote.key);
    const pulledVersion = this.pulledVersions.versionOf(remote.key) ?? 0;
    return applied && applied.version > pulledVersion ? { content: await valueAtCommit(applied.commit) } : undefined;
  }

  /** Returns the content of the last pull. The server's history is the last resort, because it may have been pruned. */
  async #loadPulledContent(key: string, remote: StoredConfig | undefined): Promise<MaybeJson> {
    if (remote && this.pulledVersions.matchesBase(key, remote.content)) return remote.content;
    const savedBase = this.pulledVersions.savedBaseOf(key);
    if (savedBase !== undefined) return savedBase;
    const pulledVersion = this.pulledVersions.versionOf(key);
    if (pulledVersion === undefined) return undefined;
    const pulled = await this.#fetchVersion(key, pulledVersion);
    // If the server has no trace of the config, the file counts as new.
    if (pulled === undefined && !remote) return undefined;
    if (pulled !== undefined && this.pulledVersions.matchesBase(key, pulled)) return pulled;
    throw new BaseGoneError(
      `The server no longer has version ${pulledVersion} of ${key} as it was pulled, probably because a backup was restored.`,
    );
  }

  /** Whether a file without a config may be left over from another user's deletion, instead of being new. */
  async mayBeLeftOver(key: string): Promise<boolean> {
    this.#deletedKeys ??= listDeletedKeys(this.api, this.project);
    // A config that is missing from an earlier state may also have been created since.
    if (!(await this.#deletedKeys).has(key) && !this.isPast) return false;
    const latest = await listRevisions(this.api, this.project, key, { pageSize: 1, content: false }).next();
    if (latest.done) return false;
    // The config has a history but does not exist, so its last version is a deletion.
    const deletion = latest.value;
    if (this.pulledVersions.isOwnDeletion(key, deletion.version)) return false;
    // The file was waiting for a temporary config with the same key to expire, and this deletion is that expiry.
    const followsPulledVersion = this.pulledVersions.versionOf(key) === deletion.version - 1;
    if (this.pulledVersions.isNewFile(key) && followsPulledVersion) return false;
    const expiredChange = await this.#findExpiredChange(deletion);
    if (!expiredChange) return true;
    // A temporary config has a file only if `cg apply --until` created the config. The first pull after the expiry
    // removes that file, so a file that appears later is new.
    const wasCreatedFromFile = expiredChange.title.startsWith(applyTitlePrefix);
    return wasCreatedFromFile && !this.pulledVersions.hasSeenDeletion(key);
  }

  /** Returns the temporary change whose expiry created the version, if any. */
  async #findExpiredChange({ key, modIndex, createdAt }: Revision): Promise<ChangeRequest | undefined> {
    const query = { projectId: this.project.id, key, since: createdAt, until: createdAt };
    const { items } = await this.api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', query);
    const change = items.find(({ index }) => index === modIndex);
    // `temporary` marks the start of a temporary change, not its expiry.
    if (!change?.changeRequestId || change.temporary) return undefined;
    const request = await this.api.get<ChangeRequest>(`/v1/requests/${change.changeRequestId}`);
    return request.until === null ? undefined : request;
  }

  /** Returns undefined if the server has no such version. */
  async #fetchVersion(key: string, version: number): Promise<MaybeJson> {
    const path = `${configUrlPath(this.project, key)}/revisions/${version}`;
    try {
      return (await this.api.get<ApiSchemas['RevisionDto']>(path)).content;
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return undefined;
      throw error instanceof ApiError && error.code === 'version-gone' ? new BaseGoneError(error.message) : error;
    }
  }
}
