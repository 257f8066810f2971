import { LRUCache } from 'lru-cache';
import { hash } from 'node:crypto';

/** The claims of a verified access token. */
export interface VerifiedToken {
  readonly userId: string;
  /** The session that the token was issued for, and with which it ends. */
  readonly familyId: string;
  /** Expiry time, in seconds since the epoch. */
  readonly expiresAt: number;
}

const maxEntries = 10_000;

/**
 * Caches tokens whose signature and claims have been verified. The result cannot change, because the secrets are fixed
 * for the life of the process. Expiry, the user and the session are still checked on each request. Keys are hashed, so that no token
 * stays in memory.
 */
export class VerifiedTokenCache {
  readonly #cache = new LRUCache<string, VerifiedToken>({ max: maxEntries });

  find(authorization: string): VerifiedToken | undefined {
    const cached = this.#cache.get(hashOf(authorization));
    return cached && Date.now() < cached.expiresAt * 1000 ? cached : undefined;
  }

  add(authorization: string, token: VerifiedToken): void {
    this.#cache.set(hashOf(authorization), token);
  }
}

const hashOf = (text: string): string => hash('sha256', text, 'base64url');
