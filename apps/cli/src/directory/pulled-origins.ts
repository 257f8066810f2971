import { isSameJsonValue } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import type { Revision } from '../configs/revisions';
import { revisionsOf } from '../configs/revisions';
import type { StoredConfig } from '../configs/stored-config';
import { pathOf } from '../configs/stored-config';
import type { Project } from '../projects/find-project';
import { AppliedCommits } from './applied-commits';
import { valueOf } from './commit-origins';
import type { GitFolder } from './git-folder';
import type { LocalConfig } from './local-configs';
import type { Origins } from './plan';
import type { PulledVersions } from './pulled-versions';

/** Uses the last pull on this machine as the merge base, or a later commit that a colleague has already applied. */
export class PulledOrigins implements Origins {
  constructor(
    private readonly api: Api,
    private readonly project: Project,
    private readonly folder: GitFolder | string,
    private readonly notes: PulledVersions,
  ) {}

  get keys(): Iterable<string> {
    return this.notes.keys;
  }

  async of(
    key: string,
    local: LocalConfig | undefined,
    stored: StoredConfig | undefined,
  ): Promise<JsonValue | undefined> {
    if (stored && this.notes.isStill(stored)) return stored.content;
    // An earlier run was interrupted before the server responded.
    const own = stored && this.notes.sentAs(stored);
    if (own !== undefined) return own;
    if (local && this.notes.isAsBefore(key, local.value)) return local.value;
    const { folder } = this;
    const pulled = this.notes.versionOf(key);
    if (stored && typeof folder !== 'string') {
      const valueAt = async (commit: string): Promise<JsonValue | undefined> =>
        valueOf((await folder.configsAt(commit)).get(key), local, stored);
      const ofHead = await valueAt(folder.head);
      if (ofHead !== undefined && isSameJsonValue(ofHead, stored.content)) return stored.content;
      const applied = await new AppliedCommits(this.api, this.project, folder, () => undefined).lastOf(key);
      if (applied && applied.version > (pulled ?? 0)) return valueAt(applied.commit);
    }
    return pulled === undefined ? undefined : this.#contentOf(key, pulled);
  }

  /** A colleague may have deleted the config after this file arrived through git. */
  async mayBeDeleted(key: string): Promise<boolean> {
    const { done } = await revisionsOf(this.api, this.project, key, { page: 1, content: false }).next();
    return done !== true;
  }

  /** Returns undefined if the server has no such version. */
  async #contentOf(key: string, version: number): Promise<JsonValue | undefined> {
    try {
      return (await this.api.get<Revision>(`${pathOf(this.project, key)}/revisions/${version}`)).content;
    } catch (error) {
      if (error instanceof Refusal && error.status === 404) return undefined;
      throw error;
    }
  }
}
