import { Injectable, type OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { Deadline } from '../../../common/deadline';
import { problems } from '../../../common/problems/problems';
import { describeErrors, Rejected, withoutAdvice } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { LeaderTasks, type LeaderTask } from '../../../storage/consensus/leader-tasks';
import { rollouts } from '../../../content/pending-changes/rollouts.table';
import { tokens } from '../../../access/tokens/tokens.table';
import { ChangeRequestContents } from '../reading/change-request-contents';
import { ChangeRequestPublisher } from './change-request-publisher';
import { stopChangeRequest, type StopChangeRequest } from '../commands/stop-change-request.command';
import type { ChangeRequestEntity } from '../../../content/pending-changes/change-request.entity';
import { changeRequests, changeRequestTimers } from '../../../content/pending-changes/change-request.table';
import { TemporaryChangeExpiry } from './temporary-change-expiry';

const tokenCheckIntervalMs = 60_000;
/** How often an expiry that failed is tried again, in case its schema or secret has been repaired. */
const expiryRetryMs = 10_000;
/** How long a due rollout may fail to start before it is marked as failed. This is enough for a node to restart. */
const maxRolloutDelayMs = 5 * 60_000;
const itemsTimeoutMs = 30_000;

const isExpiry = ({ state }: ChangeRequestEntity): boolean => state === 'published';

/**
 * Runs the due step of each change request: publishing it or, for a published temporary change, expiring it. Steps on
 * the same config run in time order. A step that throws is retried, and holds up the later steps on its configs.
 * Timers are replicated, so a new leader resumes the work, and `apply` ensures that each step happens only once.
 */
@Injectable()
export class ChangeRequestScheduler implements LeaderTask, OnModuleInit {
  readonly name = 'publish and expire change requests';
  #pass: Promise<void> | undefined;
  #nextTokenCheckAt = 0;
  /** When to retry an incomplete expiry. Rows are immutable, so updating a change request discards its entry. */
  readonly #expiryRetryTimes = new WeakMap<ChangeRequestEntity, number>();
  /** Since when each step has been throwing, and its last error. */
  readonly #failures = new WeakMap<ChangeRequestEntity, { readonly sinceMs: number; readonly message: string }>();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly publisher: ChangeRequestPublisher,
    private readonly contents: ChangeRequestContents,
    private readonly expiry: TemporaryChangeExpiry,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  /** Starts the work without awaiting it, because publishing large configs would delay the leader's other tasks. */
  async perform(): Promise<void> {
    void this.runPass();
  }

  /** Starts a pass over the due work unless one is running, and resolves when it ends. */
  runPass(): Promise<void> {
    this.#pass ??= this.#processDue()
      .catch((error: unknown) => this.logger.warn({ err: error }, 'failed to process change requests; will retry'))
      .finally(() => (this.#pass = undefined));
    return this.#pass;
  }

  async #processDue(): Promise<void> {
    const configsBlockedForPublishing = new Set<string>();
    const configsBlockedForExpiry = new Set<string>();
    for (const changeRequest of this.#findDue()) {
      const { items } = await this.contents.read(changeRequest, Deadline.after(itemsTimeoutMs));
      const configNames = items.map(({ projectId, key }) => `${projectId} ${key}`);
      const blocked = isExpiry(changeRequest) ? configsBlockedForExpiry : configsBlockedForPublishing;
      const outcome = configNames.some((name) => blocked.has(name)) ? 'retry' : await this.#runStep(changeRequest);
      if (outcome === 'done') continue;
      for (const name of configNames) {
        configsBlockedForPublishing.add(name);
        // A rollout (`stages`) that is waiting to start holds up no expiry, because an expiry halts even a running one.
        if (!changeRequest.stages) configsBlockedForExpiry.add(name);
      }
    }
    await this.#withdrawRequestsOfRevokedTokens();
  }

  /** Returns the due steps by time, expiries first, then in opening order. */
  #findDue(): readonly ChangeRequestEntity[] {
    const { state, now } = this.consensus;
    const due: { readonly atMs: number; readonly changeRequest: ChangeRequestEntity }[] = [];
    for (const { at, requestId } of state.of(changeRequestTimers).all()) {
      if (Date.parse(at) > now) break;
      const changeRequest = state.of(changeRequests).get(requestId);
      // An expiry cannot write to a deleted project, so it waits until the project is restored.
      if (!changeRequest || this.expiry.isWaitingForRestore(changeRequest)) continue;
      const retryAt = this.#expiryRetryTimes.get(changeRequest) ?? 0;
      if (retryAt <= now) due.push({ atMs: Date.parse(at), changeRequest });
    }
    const rank = ({ changeRequest }: (typeof due)[number]): number => (isExpiry(changeRequest) ? 0 : 1);
    return due
      .sort((a, b) => a.atMs - b.atMs || rank(a) - rank(b) || a.changeRequest.openedIndex - b.changeRequest.openedIndex)
      .map(({ changeRequest }) => changeRequest);
  }

  async #runStep(changeRequest: ChangeRequestEntity): Promise<'done' | 'retry'> {
    // The row may have been replaced while earlier steps ran. The next pass reads the new one.
    if (this.consensus.state.of(changeRequests).get(changeRequest.id) !== changeRequest) return 'retry';
    try {
      if (isExpiry(changeRequest)) {
        const isFullyRestored = await this.expiry.expire(changeRequest);
        // The remaining values may stay invalid indefinitely, so their retries must not block later steps.
        if (!isFullyRestored) this.#expiryRetryTimes.set(changeRequest, this.consensus.now + expiryRetryMs);
      } else await this.#publish(changeRequest);
      return 'done';
    } catch (error) {
      const earlier = this.#failures.get(changeRequest);
      const message = String(error);
      this.#failures.set(changeRequest, { sinceMs: earlier?.sinceMs ?? this.consensus.now, message });
      if (message !== earlier?.message)
        this.logger.warn(
          { err: error, request: changeRequest.id },
          'failed to process a due change request; will retry',
        );
      return 'retry';
    }
  }

  async #publish(changeRequest: ChangeRequestEntity): Promise<void> {
    try {
      await this.publisher.publishDue(changeRequest);
    } catch (error) {
      // The node that received the last approval may have published it, or started its rollout, first.
      const { state } = this.consensus;
      const latest = state.of(changeRequests).get(changeRequest.id);
      if (!latest || latest.state === 'published' || state.of(rollouts).get(latest.id)) return;
      const problem = describePermanentFailure(error) ?? this.#describeStalledRollout(changeRequest, error);
      if (problem === undefined) throw error;
      await this.#stop(changeRequest, 'failed', problem);
    }
  }

  #describeStalledRollout(changeRequest: ChangeRequestEntity, error: unknown): string | undefined {
    const failure = this.#failures.get(changeRequest);
    const isStalled = failure && this.consensus.now - failure.sinceMs >= maxRolloutDelayMs;
    if (!changeRequest.stages || !isStalled || !(error instanceof Rejected)) return undefined;
    return `The rollout could not start for ${maxRolloutDelayMs / 60_000} minutes. ${error.detail.detail ?? error.code}`;
  }

  async #withdrawRequestsOfRevokedTokens(): Promise<void> {
    const { state, now } = this.consensus;
    if (now < this.#nextTokenCheckAt) return;
    this.#nextTokenCheckAt = now + tokenCheckIntervalMs;
    const orphaned = [...state.of(changeRequests).all()].filter(
      ({ tokenId, state: requestState }) =>
        requestState !== 'published' && tokenId !== null && !state.of(tokens).get(tokenId),
    );
    for (const changeRequest of orphaned)
      await this.#stop(changeRequest, 'withdrawn', 'The API token that opened this change request was revoked.');
  }

  async #stop(
    { id: requestId, hash }: ChangeRequestEntity,
    as: StopChangeRequest['as'],
    problem: string,
  ): Promise<void> {
    await this.consensus.executeAsSystem(stopChangeRequest, { requestId, hash, as, problem });
  }
}

/** Returns undefined if a retry may succeed: after a concurrent schema change, a server error or a `Retry-After`. */
export function describePermanentFailure(error: unknown): string | undefined {
  if (!(error instanceof Rejected) || error.code === 'schema-changed') return undefined;
  const { detail, errors, retryAfterSeconds } = error.detail;
  if (problems[error.code].status >= 500 || retryAfterSeconds !== undefined) return undefined;
  return withoutAdvice(detail ?? describeErrors(errors) ?? problems[error.code].title, error.detail);
}
