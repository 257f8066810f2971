import { type MaybeJson, isSameJsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import type { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { ChangeRequest } from '../change-requests/change-request';
import { ignoreUnsupported } from '../change-requests/failed-checks';
import { type Revision, listRevisions } from '../shared/revisions';
import { type StoredConfig, configUrlPath } from '../shared/stored-config';
import type { Project } from '../../api/find-project';
import { AppliedCommits } from './applied-commits';
import { committedValue } from './commit-merge-base';
import { applyTitlePrefix } from './commit-notes';
import type { GitFolder } from './git-folder';
import type { LocalConfig } from './local-configs';
import { type MergeBase, BaseGoneError } from './plan';
import type { PulledVersions } from './pulled-versions';

/** Uses the last pull on this machine as the merge base, or a later commit that a colleague has already applied. */
export class PulledMergeBase implements MergeBase {
  constructor(
    private readonly api: Api,
    private readonly project: Project,
    private readonly git: GitFolder | undefined,
    private readonly pulledVersions: PulledVersions,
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

  /** Finds the common ancestor of the file (`local`) and the server's config (`remote`), trying cheap sources first. */
  async contentOf(key: string, local: LocalConfig | undefined, remote: StoredConfig | undefined): Promise<MaybeJson> {
    // A pull records the version and hash of the base. It saves the content only if the server's version may differ.
    const savedBase = this.pulledVersions.savedBaseOf(key);
    if (remote && this.isCurrent(remote)) return savedBase === undefined ? remote.content : savedBase;
    // A new file has no base, even if it had to wait for a temporary config with the same key to expire.
    if (this.pulledVersions.awaitsCreation(key)) return undefined;
    // If an earlier run was interrupted before the server responded, the server may have that run's content.
    const sentValue = remote && this.pulledVersions.findSentValue(remote);
    if (sentValue !== undefined) return sentValue;
    if (local && this.pulledVersions.matchesBase(key, local.value)) return local.value;

    const { git } = this;
    const pulledVersion = this.pulledVersions.versionOf(key);
    // Since the last pull, a colleague's change may have reached both the server and, through git, the file.
    if (remote && git) {
      const valueAtCommit = async (commit: string): Promise<MaybeJson> =>
        committedValue((await git.configsAt(commit)).get(key), local, remote);
      const headValue = await valueAtCommit(git.head);
      if (headValue !== undefined && isSameJsonValue(headValue, remote.content)) return remote.content;
      const ignoreStaleCheckout = (): void => undefined;
      const applied = await new AppliedCommits(this.api, this.project, git, ignoreStaleCheckout).findLatest(key);
      if (applied && applied.version > (pulledVersion ?? 0)) return valueAtCommit(applied.commit);
    }

    // The recorded hash identifies the base even if the pulled version has been pruned since.
    if (remote && this.pulledVersions.matchesBase(key, remote.content)) return remote.content;
    if (savedBase !== undefined) return savedBase;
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
    const latest = await listRevisions(this.api, this.project, key, { pageSize: 1, content: false }).next();
    if (latest.done) return false;
    // The config has a history but does not exist, so its last version is a deletion.
    const deletion = latest.value;
    if (this.pulledVersions.isOwnDeletion(key, deletion.version)) return false;
    // The file was waiting for a temporary config with the same key to expire, and this deletion is that expiry.
    const followsPulledVersion = this.pulledVersions.versionOf(key) === deletion.version - 1;
    if (this.pulledVersions.awaitsCreation(key) && followsPulledVersion) return false;
    const expiredChange = await this.#findExpiredChange(deletion).catch(ignoreUnsupported);
    if (!expiredChange) return true;
    // An expired config leaves a file behind only if `cg apply --until` created it, and no pull has seen it expire.
    return expiredChange.title.startsWith(applyTitlePrefix) && !this.pulledVersions.hasRecordedDeletion(key);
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
