import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { setTimeout as wait } from 'node:timers/promises';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { accounts, hasSsoAccount } from '../users/accounts.table';
import { isSuspended } from '../users/suspension.rules';
import { AccountCheck } from './account-check';
import { IdentityProvider } from './identity-provider';
import type { ProviderFailure } from './provider-errors';
import { providerSessions } from './provider-sessions.table';

const minuteMs = 60_000;
const checkIntervalMs = 10 * minuteMs;
const retryIntervalMs = minuteMs;
const scanIntervalMs = 10_000;
/** A round is cut short after this long, so that slow checks do not hold up accounts that have become due. */
const maxRoundMs = 30_000;
const concurrency = 8;
const shutdownTimeoutMs = 1_000;

/** Schedules the leader's periodic check of every SSO account with the identity provider. */
@Injectable()
export class AccountCheckScheduler implements LeaderTask, OnModuleInit, OnModuleDestroy {
  readonly name = 'check SSO accounts';
  #round: Promise<void> | undefined;
  #term: number | undefined;
  #lastScanAt = 0;
  #isStopped = false;
  /** The start of the last check, for each user whose last check failed. */
  readonly #failedAt = new Map<string, number>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly provider: IdentityProvider,
    private readonly accountCheck: AccountCheck,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    if (this.provider.isEnabled) this.tasks.register(this);
  }

  /** Gives checks in progress a short time to store their rotated refresh tokens. */
  async onModuleDestroy(): Promise<void> {
    this.#isStopped = true;
    await Promise.race([this.#round, wait(shutdownTimeoutMs, undefined, { ref: false })]);
  }

  /**
   * Starts a round of checks without awaiting it: the provider may be slow, and the leader's other tasks must not
   * wait.
   */
  async perform(): Promise<void> {
    const { now } = this.consensus;
    const { term } = this.consensus.status();
    // A new leader skips one scan, because the previous leader may still be storing a rotated token.
    if (term !== this.#term) {
      this.#term = term;
      this.#lastScanAt = now;
    }
    if (now - this.#lastScanAt < scanIntervalMs) return;
    this.#lastScanAt = now;
    void this.checkDueAccounts();
  }

  /** Runs a round, or joins the one in progress. */
  checkDueAccounts(): Promise<void> {
    return (this.#round ??= this.#runRound().finally(() => (this.#round = undefined)));
  }

  async #runRound(): Promise<void> {
    const deadline = performance.now() + maxRoundMs;
    const failures: ProviderFailure[] = [];
    const checkAccounts = async (queue: Iterable<string>): Promise<void> => {
      for (const userId of queue) {
        // Only the leader may check accounts: if two nodes present the same refresh token, the provider treats it as
        // stolen.
        if (this.#isStopped || this.consensus.status().role !== 'leader' || performance.now() > deadline) return;
        const failure = await this.#checkAccount(userId);
        if (failure) failures.push(failure);
      }
    };
    // All workers share one iterator, so each account is checked once.
    const due = this.#dueUserIds().values();
    await Promise.all(Array.from({ length: concurrency }, () => checkAccounts(due)));
    // If a failure looks like an outage, check a healthy account too. Only that shows whether the provider is down or
    // fails for these accounts alone.
    if (failures.some(({ isOutage }) => isOutage)) await checkAccounts(this.#healthyUserIds().slice(0, 1));
    const [firstFailure] = failures;
    if (firstFailure)
      this.logger.warn({ accounts: failures.length, ...firstFailure }, 'SSO account checks failed and will be retried');
  }

  async #checkAccount(userId: string): Promise<ProviderFailure | undefined> {
    const previousFailureAt = this.#failedAt.get(userId);
    // Count the check as failed until it succeeds, so that an exception counts as a failure too.
    this.#failedAt.set(userId, this.consensus.now);
    try {
      const failure = await this.accountCheck.run(userId, previousFailureAt);
      if (!failure) this.#failedAt.delete(userId);
      return failure;
    } catch (error) {
      this.logger.warn({ err: error, userId }, 'could not store the result of an SSO account check');
      return undefined;
    }
  }

  /**
   * Returns the users who are due for a check, least recently checked first. A failed attempt counts as a check, so
   * failing accounts cannot starve the others.
   */
  #dueUserIds(): readonly string[] {
    const { state, now } = this.consensus;
    const due = new Map<string, number>();
    for (const { userId } of [...state.of(accounts).all(), ...state.of(providerSessions).all()]) {
      const intervalMs = this.#checkIntervalMsOf(userId);
      const confirmedAt = Date.parse(state.of(providerSessions).get(userId)?.askedAt ?? '') || 0;
      const checkedAt = Math.max(confirmedAt, this.#failedAt.get(userId) ?? 0);
      if (now - checkedAt >= intervalMs) due.set(userId, checkedAt);
    }
    return [...due].sort(([, a], [, b]) => a - b).map(([userId]) => userId);
  }

  #healthyUserIds(): readonly string[] {
    const { state } = this.consensus;
    return [...state.of(providerSessions).all()]
      .filter(({ userId, token, refusedAt }) => token !== '' && refusedAt === null && !this.#failedAt.has(userId))
      .map(({ userId }) => userId)
      .filter((userId) => hasSsoAccount(state, userId) && !isSuspended(state, userId));
  }

  /** Returns how often to check the user's account, or Infinity if a check could not change anything. */
  #checkIntervalMsOf(userId: string): number {
    const { state } = this.consensus;
    const session = state.of(providerSessions).get(userId);
    // For these users, a check can only retry or erase a stored refresh token.
    if (isSuspended(state, userId) || !hasSsoAccount(state, userId)) return session?.token ? checkIntervalMs : Infinity;
    const isFailing = this.#failedAt.has(userId) || Boolean(session?.refusedAt);
    return isFailing ? retryIntervalMs : checkIntervalMs;
  }
}
