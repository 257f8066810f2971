import { Inject, Injectable } from '@nestjs/common';
import { availableParallelism } from 'node:os';
import { BoundedQueue } from '../../common/bounded-queue';
import type { Deadline } from '../../common/deadline';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { hashPassword, passwordMatches } from './password';

const maxConcurrentHashes = Math.min(2, availableParallelism());

/**
 * Limits concurrent password hashing. Each hash occupies one of the thread pool's four threads for about 0.2 s, and
 * compression needs them too. Logins, which anyone can attempt, are queued separately from administrative work.
 */
@Injectable()
export class PasswordHasher {
  readonly #checks = new BoundedQueue({
    running: maxConcurrentHashes,
    waiting: 64,
    detail: 'Too many logins are in progress. Try again later.',
  });
  readonly #hashes = new BoundedQueue({
    running: maxConcurrentHashes,
    waiting: 96,
    detail: 'Too many password changes are in progress. Try again later.',
  });

  constructor(@Inject(SETTINGS) private readonly settings: Pick<Settings, 'passwordPeppers'>) {}

  /** Runs a password check in the login queue. Like `hash`, rejects with `overloaded` if the queue is full. */
  enqueueCheck<T>(check: () => Promise<T>, deadline: Deadline): Promise<T> {
    return this.#checks.run(check, deadline);
  }

  /** Does not queue by itself. Request handlers call it inside `enqueueCheck`. */
  matches(password: string, passwordHash: string | null): Promise<boolean> {
    return passwordMatches(password, passwordHash, this.settings.passwordPeppers ?? []);
  }

  hash(password: string, deadline: Deadline): Promise<string> {
    return this.#hashes.run(() => hashPassword(password, this.settings.passwordPeppers ?? []), deadline);
  }
}
