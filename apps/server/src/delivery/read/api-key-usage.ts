import { Injectable } from '@nestjs/common';
import type { ApiKeyGrant } from '../../access/projects/api-key-grant';

export type UsedApiKey = Pick<ApiKeyGrant, 'projectId' | 'apiKeyHash'>;

interface Use {
  atMs: number;
  streamCount: number;
}

/**
 * Remembers when each API key was last used on this node. That is the only trace of clients that do not identify
 * themselves, such as curl and Spring. It is kept in memory, so that a read never causes a write.
 */
@Injectable()
export class ApiKeyUsage {
  readonly #byProject = new Map<string, Map<string, Use>>();

  record(key: UsedApiKey): void {
    this.#useOf(key).atMs = Date.now();
  }

  /** The key counts as being used until the returned function is called. */
  recordStream(key: UsedApiKey): () => void {
    const use = this.#useOf(key);
    use.streamCount += 1;
    return () => {
      use.streamCount -= 1;
      use.atMs = Date.now();
    };
  }

  /** Lists the project's keys that have been used since this node started, including revoked ones. */
  list(projectId: string): readonly { readonly apiKeyHash: string; readonly usedAtMs: number }[] {
    return Array.from(this.#byProject.get(projectId) ?? [], ([apiKeyHash, { atMs, streamCount }]) => ({
      apiKeyHash,
      usedAtMs: streamCount > 0 ? Date.now() : atMs,
    }));
  }

  /** Returns 0 if no key of the project has been used since this node started. */
  lastUsedAtMs(projectId: string): number {
    return this.list(projectId).reduce((latest, { usedAtMs }) => Math.max(latest, usedAtMs), 0);
  }

  #useOf({ projectId, apiKeyHash }: UsedApiKey): Use {
    const uses = this.#byProject.get(projectId) ?? new Map<string, Use>();
    const known = uses.get(apiKeyHash);
    if (known) return known;
    const use = { atMs: 0, streamCount: 0 };
    this.#byProject.set(projectId, uses.set(apiKeyHash, use));
    return use;
  }
}
