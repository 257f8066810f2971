import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../../common/http/request-context';
import { reject, Rejected } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type FailureLimit, FailureLimits } from '../limits/failure-limit';
import { PasswordHasher } from './password-hasher';
import type { UserEntity } from './user.entity';
import { normalizeEmail } from './user.rules';
import { users } from './users.table';
import { networkOf } from '../limits/network-of';

const windowSeconds = 15 * 60;
/** A pair is one account and one network. */
const maxFailuresPerPair = 10;
const maxFailuresPerNetwork = 100;
/**
 * Counted per clock hour, so any 60 minutes allow at most twice as many (OWASP ASVS 4 allows 100). Higher than
 * `maxFailuresPerPair`, so that guessing from one network does not lock the owner out.
 */
const maxFailuresPerAccount = 50;
const accountWindowSeconds = 60 * 60;

/**
 * Verifies an email address and password, with brute-force protection. Failures are limited per account and network
 * pair, per network, and per account, whether or not the account exists. An unknown address takes as long as a wrong
 * password.
 */
@Injectable()
export class CredentialCheck {
  readonly #pairLimit: FailureLimit;
  readonly #networkLimit: FailureLimit;
  readonly #accountLimit: FailureLimit;

  constructor(
    private readonly consensus: ConsensusService,
    limits: FailureLimits,
    private readonly passwords: PasswordHasher,
  ) {
    this.#pairLimit = limits.create({ name: 'login-pair', failures: maxFailuresPerPair, windowSeconds });
    this.#networkLimit = limits.create({ name: 'login-network', failures: maxFailuresPerNetwork, windowSeconds });
    this.#accountLimit = limits.create({
      name: 'login-account',
      failures: maxFailuresPerAccount,
      windowSeconds: accountWindowSeconds,
      nodeCount: () => consensus.memberCount,
    });
  }

  /** Returns the user with these credentials. Rejects with `invalid-credentials`, `rate-limited` or `overloaded`. */
  async check(
    email: string,
    password: string,
    { address, deadline }: Pick<RequestContext, 'address' | 'deadline'>,
  ): Promise<UserEntity> {
    const account = normalizeEmail(email);
    const network = networkOf(address);
    const accountKey = this.#accountKeyOf(account);
    // Reject locked-out callers before they take a slot in the queue.
    await this.#pairLimit.requireNotExhausted(pairKeyOf(accountKey, network));
    await this.#networkLimit.requireNotExhausted(network);
    await this.#accountLimit.requireNotExhausted(accountKey);
    return this.passwords.enqueueCheck(() => this.#attempt(account, password, network), deadline);
  }

  /** Like `check`, but points the error at `currentPassword`, because a request may contain two passwords. */
  checkCurrentPassword({ email }: UserEntity, password: string, context: RequestContext): Promise<UserEntity> {
    return this.check(email, password, context).catch((error: unknown) => {
      if (!(error instanceof Rejected) || error.code !== 'invalid-credentials') throw error;
      return reject(error.code, { errors: [{ pointer: '/currentPassword', message: 'is incorrect' }] });
    });
  }

  /**
   * Returns the key for counting failures. It includes the password hash, so that a reset clears the failures of a user
   * who forgot their password.
   */
  #accountKeyOf(account: string): string {
    return `${account} ${this.consensus.state.of(users).find('email', account)?.passwordHash ?? ''}`;
  }

  async #attempt(account: string, password: string, network: string): Promise<UserEntity> {
    const accountKey = this.#accountKeyOf(account);
    // Count the attempt before the result is known, so that concurrent attempts cannot exceed the limit.
    await this.#pairLimit.count(pairKeyOf(accountKey, network));
    await this.#networkLimit.count(network);
    await this.#accountLimit.count(accountKey);
    const user = this.consensus.state.of(users).find('email', account);
    if (!(await this.passwords.matches(password, user?.passwordHash ?? null)) || !user)
      return reject('invalid-credentials');
    await this.#pairLimit.clear(pairKeyOf(accountKey, network));
    await this.#networkLimit.forgive(network);
    // Do not clear this counter, or each login by the owner would reset it for an attacker elsewhere.
    await this.#accountLimit.forgive(accountKey);
    return user;
  }
}

const pairKeyOf = (accountKey: string, network: string): string => `${network} ${accountKey}`;
