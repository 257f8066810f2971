import { Injectable } from '@nestjs/common';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';

export type UsedApiKey = Pick<ApiKeyGrant, 'projectId' | 'apiKeyHash'>;

interface Use {
  /** The time of the last read, or the end of the last stream. */
  atMs: number;
  openStreamCount: number;
}

/**
 * Remembers when each API key was last used on this node. That is the only trace of clients that do not identify
 * themselves, such as curl and Spring. It is kept in memory, so that a read never causes a write.
 */
@Injectable()
export class ApiKeyUsage {
  /** Indexed by project ID, and then by the hash of the API key. */
  readonly #byProject = new Map<string, Map<string, Use>>();

  record(key: UsedApiKey): void {
    const use = this.#getOrCreateUse(key);
    use.atMs = Date.now();
  }

  /** The key counts as being used until the returned function is called. */
  recordStream(key: UsedApiKey): () => void {
    const use = this.#getOrCreateUse(key);
    use.openStreamCount += 1;
    return () => {
      use.openStreamCount -= 1;
      use.atMs = Date.now();
    };
  }

  /** Lists the project's keys that have been used since this node started, including revoked ones. */
  list(projectId: string): readonly { readonly apiKeyHash: string; readonly usedAtMs: number }[] {
    return Array.from(this.#byProject.get(projectId) ?? [], ([apiKeyHash, { atMs, openStreamCount }]) => ({
      apiKeyHash,
      usedAtMs: openStreamCount > 0 ? Date.now() : atMs,
    }));
  }

  /** Returns 0 if no key of the project has been used since this node started. */
  lastUsedAtMs(projectId: string): number {
    return this.list(projectId).reduce((latest, { usedAtMs }) => Math.max(latest, usedAtMs), 0);
  }

  #getOrCreateUse({ projectId, apiKeyHash }: UsedApiKey): Use {
    const uses = this.#byProject.get(projectId) ?? new Map<string, Use>();
    const known = uses.get(apiKeyHash);
    if (known) return known;
    const use = { atMs: 0, openStreamCount: 0 };
    uses.set(apiKeyHash, use);
    this.#byProject.set(projectId, uses);
    return use;
  }
}
