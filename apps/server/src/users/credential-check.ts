import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import type { FailureLimit } from '../limits/failure-limit';
import { FailureLimits } from '../limits/failure-limit';
import { PasswordWork } from './password-work';
import type { UserEntity } from './user.entity';
import { normalizeEmail } from './user.rules';
import { users } from './users.table';
import { networkOf } from '../limits/network-of';

const windowSeconds = 15 * 60;
const failuresOfPair = 10;
const failuresOfNetwork = 100;
/**
 * Counted per clock hour, so any 60 minutes allow at most twice as many (OWASP ASVS 4 allows 100). Higher than
 * `maxFailuresPerPair`, so that guessing from one network does not lock the owner out.
 */
const failuresOfAccount = 50;
const accountWindowSeconds = 60 * 60;

/**
 * Verifies an email address and password, with brute-force protection. Failures are limited per account and network
 * pair, per network, and per account, whether or not the account exists. An unknown address takes as long as a wrong
 * password.
 */
@Injectable()
export class CredentialCheck {
  readonly #pairs: FailureLimit;
  readonly #networks: FailureLimit;
  readonly #accounts: FailureLimit;

  constructor(
    private readonly consensus: ConsensusService,
    limits: FailureLimits,
    private readonly passwords: PasswordWork,
  ) {
    this.#pairs = limits.of({ name: 'login-pair', failures: failuresOfPair, windowSeconds });
    this.#networks = limits.of({ name: 'login-network', failures: failuresOfNetwork, windowSeconds });
    this.#accounts = limits.of({
      name: 'login-account',
      failures: failuresOfAccount,
      windowSeconds: accountWindowSeconds,
      nodes: () => consensus.memberCount,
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
    const guessed = this.#accountWithPassword(account);
    // Reject locked-out callers before they take a slot in the queue.
    await this.#pairs.refuseExhausted(pairOf(guessed, network));
    await this.#networks.refuseExhausted(network);
    await this.#accounts.refuseExhausted(guessed);
    return this.passwords.checkInTurn(() => this.#attempt(account, password, network), deadline);
  }

  /**
   * Returns the key for counting failures. It includes the password hash, so that a reset clears the failures of a user
   * who forgot their password.
   */
  #accountWithPassword(account: string): string {
    return `${account} ${this.consensus.state.of(users).find('email', account)?.passwordHash ?? ''}`;
  }

  async #attempt(account: string, password: string, network: string): Promise<UserEntity> {
    const guessed = this.#accountWithPassword(account);
    // Count the attempt before the result is known, so that concurrent attempts cannot exceed the limit.
    await this.#pairs.count(pairOf(guessed, network));
    await this.#networks.count(network);
    await this.#accounts.count(guessed);
    const user = this.consensus.state.of(users).find('email', account);
    if (!(await this.passwords.matches(password, user?.passwordHash ?? null)) || !user)
      return reject('invalid-credentials');
    await this.#pairs.clear(pairOf(guessed, network));
    await this.#networks.forgive(network);
    // Do not clear this counter, or each login by the owner would reset it for an attacker elsewhere.
    await this.#accounts.forgive(guessed);
    return user;
  }
}

const pairOf = (guessed: string, network: string): string => `${network} ${guessed}`;
