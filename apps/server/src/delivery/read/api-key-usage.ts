import { Injectable } from '@nestjs/common';
import { type ApiKeyGrant, defaultKeyName } from '../../access/projects/api-key-grant';
import { ApiKeys } from '../../access/projects/api-keys';
import { ApiKeyLog, type LoggedApiKey } from './api-key-log';

export type UsedApiKey = Pick<ApiKeyGrant, 'projectId' | 'apiKeyHash'>;

export interface LastUse {
  readonly apiKeyHash: string;
  readonly usedAtMs: number;
}

interface Use {
  readonly apiKeyHash: string;
  readonly loggedKey: LoggedApiKey;
  /** The time of the last request, or the end of the last stream. */
  atMs: number;
  openStreamCount: number;
}

const toLastUse = ({ apiKeyHash, atMs, openStreamCount }: Use): LastUse => ({
  apiKeyHash,
  usedAtMs: openStreamCount > 0 ? Date.now() : atMs,
});

/**
 * Remembers when each API key was last used on this node, and logs from where. That is the only trace of clients that
 * do not identify themselves, such as curl and Spring. It is kept in memory, so that a read never waits for a write.
 */
@Injectable()
export class ApiKeyUsage {
  /** This node knows nothing about earlier uses. */
  readonly startedAtMs: number = Date.now();
  readonly #byHash = new Map<string, Use>();
  readonly #byProject = new Map<string, Use[]>();

  constructor(
    private readonly apiKeys: ApiKeys,
    private readonly log: ApiKeyLog,
  ) {}

  /** Call it for every request with a valid key. `address` is the client's, according to TRUST_PROXY. */
  record(key: UsedApiKey, address: string, requestCount = 1): void {
    const use = this.#getOrCreateUse(key);
    use.atMs = Date.now();
    this.log.record(use.loggedKey, address, use.atMs, requestCount);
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
  list(projectId: string): readonly LastUse[] {
    return (this.#byProject.get(projectId) ?? []).map(toLastUse);
  }

  /** Like `list`, for all projects. */
  listAll(): readonly LastUse[] {
    return Array.from(this.#byHash.values(), toLastUse);
  }

  /** Returns 0 if no key of the project has been used since this node started. */
  lastUsedAtMs(projectId: string): number {
    return this.list(projectId).reduce((latest, { usedAtMs }) => Math.max(latest, usedAtMs), 0);
  }

  #getOrCreateUse({ projectId, apiKeyHash }: UsedApiKey): Use {
    const known = this.#byHash.get(apiKeyHash);
    if (known) return known;
    // A read worker reports its reads later, when the key may be revoked. Workers serve only default keys.
    const apiKeyName = this.apiKeys.grantOfHash(apiKeyHash)?.name ?? defaultKeyName;
    const apiKeyHint = this.apiKeys.hintOfHash(apiKeyHash) ?? null;
    const use = { apiKeyHash, loggedKey: { projectId, apiKeyName, apiKeyHint }, atMs: 0, openStreamCount: 0 };
    this.#byHash.set(apiKeyHash, use);
    this.#byProject.set(projectId, [...(this.#byProject.get(projectId) ?? []), use]);
    return use;
  }
}
