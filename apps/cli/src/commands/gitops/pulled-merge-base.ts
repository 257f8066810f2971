import { type JsonValue, isSameJsonValue } from '@config-guardian/values';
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
import { applyTitlePrefix } from './commit-requests';
import type { GitFolder } from './git-folder';
import type { LocalConfig } from './local-configs';
import { type MergeBase, BaseGoneError } from './plan';
import type { PulledVersions } from './pulled-versions';

/** Uses the last pull on this machine as the merge base, or a later commit that a colleague has already applied. */
export class PulledMergeBase implements MergeBase {
  constructor(
    private readonly api: Api,
    private readonly project: Project,
    private readonly folder: GitFolder | undefined,
    private readonly pulledVersions: PulledVersions,
  ) {}

  get keys(): Iterable<string> {
    return this.pulledVersions.keys;
  }

  mappedNameOf(key: string): string | undefined {
    return this.pulledVersions.mappedNameOf(key);
  }

  isCurrent(stored: StoredConfig): boolean {
    return this.pulledVersions.isCurrent(stored);
  }

  /** Tries the local record first, then git, and finally downloads the pulled version. */
  async contentOf(
    key: string,
    local: LocalConfig | undefined,
    stored: StoredConfig | undefined,
  ): Promise<JsonValue | undefined> {
    const savedBase = this.pulledVersions.savedBaseOf(key);
    if (stored && this.isCurrent(stored)) return savedBase === undefined ? stored.content : savedBase;
    if (this.pulledVersions.awaitsCreation(key)) return undefined;
    // If an earlier run was interrupted before the server responded, the server may have that run's content.
    const sentValue = stored && this.pulledVersions.findSentValue(stored);
    if (sentValue !== undefined) return sentValue;
    if (local && this.pulledVersions.matchesBase(key, local.value)) return local.value;

    const { folder } = this;
    const pulledVersion = this.pulledVersions.versionOf(key);
    // Since the last pull, a colleague's change may have reached both the server and, through git, the file.
    if (stored && folder) {
      const valueAtCommit = async (commit: string): Promise<JsonValue | undefined> =>
        committedValue((await folder.configsAt(commit)).get(key), local, stored);
      const headValue = await valueAtCommit(folder.head);
      if (headValue !== undefined && isSameJsonValue(headValue, stored.content)) return stored.content;
      const applied = await new AppliedCommits(this.api, this.project, folder, () => undefined).findLatest(key);
      if (applied && applied.version > (pulledVersion ?? 0)) return valueAtCommit(applied.commit);
    }

    // The recorded hash identifies the base even if the pulled version has been pruned since.
    if (stored && this.pulledVersions.matchesBase(key, stored.content)) return stored.content;
    if (savedBase !== undefined) return savedBase;
    if (pulledVersion === undefined) return undefined;
    const pulled = await this.#fetchVersion(key, pulledVersion);
    if (pulled === undefined && !stored) return undefined;
    if (pulled !== undefined && this.pulledVersions.matchesBase(key, pulled)) return pulled;
    throw new BaseGoneError(
      `The server no longer has version ${pulledVersion} of ${key} as it was pulled, probably because a backup was restored.`,
    );
  }

  /** A config that has a history on the server was deleted, possibly by a colleague after its file arrived through git. */
  async mayBeDeleted(key: string): Promise<boolean> {
    const latest = await listRevisions(this.api, this.project, key, { pageSize: 1, content: false }).next();
    if (latest.done) return false;
    const deletion = latest.value;
    if (this.pulledVersions.isOwnDeletion(key, deletion.version)) return false;
    // The file was waiting for a temporary config with the same key to expire, and this deletion is that expiry.
    if (this.pulledVersions.awaitsCreation(key) && this.pulledVersions.versionOf(key) === deletion.version - 1)
      return false;
    const expiredChange = await this.#findExpiredChange(deletion).catch(ignoreUnsupported);
    if (!expiredChange) return true;
    // An expiry counts only if the file may be left over from a colleague's `cg apply --until`.
    return expiredChange.title.startsWith(applyTitlePrefix) && !this.pulledVersions.hasRecordedDeletion(key);
  }

  /** Returns the temporary change whose expiry created the version, if any. */
  async #findExpiredChange({ key, modIndex, createdAt }: Revision): Promise<ChangeRequest | undefined> {
    const query = { projectId: this.project.id, key, since: createdAt, until: createdAt };
    const { items } = await this.api.get<ApiSchemas['PageOfActivityDto']>('/v1/activity', query);
    const change = items.find(({ index }) => index === modIndex);
    if (!change?.changeRequestId || change.temporary) return undefined;
    const request = await this.api.get<ChangeRequest>(`/v1/requests/${change.changeRequestId}`);
    return request.until === null ? undefined : request;
  }

  /** Returns undefined if the server has no such version. */
  async #fetchVersion(key: string, version: number): Promise<JsonValue | undefined> {
    try {
      return (await this.api.get<ApiSchemas['RevisionDto']>(`${configUrlPath(this.project, key)}/revisions/${version}`))
        .content;
    } catch (error) {
      if (error instanceof ApiError && error.status === 404) return undefined;
      throw error instanceof ApiError && error.code === 'version-gone' ? new BaseGoneError(error.message) : error;
    }
  }
}
