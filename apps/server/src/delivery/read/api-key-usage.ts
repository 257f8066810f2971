import { Injectable } from '@nestjs/common';

/**
 * Remembers when this node last accepted each project's API key. That is the only trace of clients that do not identify
 * themselves, such as curl and Spring. It is kept in memory, so that a read never causes a write.
 */
@Injectable()
export class ApiKeyUsage {
  readonly #usedAtMs = new Map<string, number>();

  record(projectId: string): void {
    this.#usedAtMs.set(projectId, Date.now());
  }

  /** Returns 0 if the key has not been used since this node started. */
  lastUsedAtMs(projectId: string): number {
    return this.#usedAtMs.get(projectId) ?? 0;
  }
}
