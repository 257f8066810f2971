import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { changeRequests, changeRequestTimers } from './core/change-request.table';
import type { ChangeRequestEntity } from './core/change-request.entity';
import { problems } from '../common/problems/problems';
import { describeErrors, Rejected } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import type { LeaderTask } from '../consensus/leader-tasks';
import { LeaderTasks } from '../consensus/leader-tasks';
import { tokens } from '../tokens/tokens.table';
import type { StopChangeRequest } from './commands/stop-change-request.command';
import { stopChangeRequest } from './commands/stop-change-request.command';
import { TemporaryChangeExpiry } from './temporary-change-expiry';
import { ChangeRequestPublisher } from './change-request-publisher';

const tokenCheckIntervalMs = 60_000;

/**
 * Publishes scheduled changes and reverts expired temporary changes. Timers are part of the replicated state, so a new
 * leader resumes where the previous one stopped, and `apply` ensures that each happens only once.
 */
@Injectable()
export class ChangeRequestScheduler implements LeaderTask, OnModuleInit {
  readonly name = 'publish and expire change requests';
  #isRunning = false;
  #nextTokenCheckAt = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly publisher: ChangeRequestPublisher,
    private readonly expiry: TemporaryChangeExpiry,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  /** Starts the work without awaiting it, because publishing large configs would delay the leader's other tasks. */
  async perform(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    void this.#processDue()
      .catch((error: unknown) =>
        this.logger.warn({ err: error }, 'failed to withdraw change requests of revoked API tokens; will retry'),
      )
      .finally(() => (this.#isRunning = false));
  }

  async #processDue(): Promise<void> {
    const now = new Date(this.consensus.now).toISOString();
    const due: ChangeRequestEntity[] = [];
    for (const { at, requestId } of this.consensus.state.of(changeRequestTimers).all()) {
      if (at > now) break;
      const changeRequest = this.consensus.state.of(changeRequests).get(requestId);
      if (changeRequest) due.push(changeRequest);
    }
    // One failure must not block the others.
    for (const changeRequest of due)
      await this.#process(changeRequest).catch((error: unknown) =>
        this.logger.warn(
          { err: error, request: changeRequest.id },
          'failed to process a due change request; will retry',
        ),
      );
    await this.#withdrawRevoked();
  }

  async #process(changeRequest: ChangeRequestEntity): Promise<void> {
    const isExpiry = changeRequest.state === 'published';
    try {
      await (isExpiry ? this.expiry.expire(changeRequest) : this.publisher.publishDue(changeRequest));
    } catch (error) {
      const problem = isExpiry ? undefined : describePermanentFailure(error);
      if (problem === undefined) throw error;
      await this.#stop(changeRequest, 'failed', problem);
    }
  }

  async #withdrawRevoked(): Promise<void> {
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

/**
 * Returns the message of a permanent failure, or undefined if a retry may succeed, for example if the cluster is busy
 * or its clock is behind.
 */
function describePermanentFailure(error: unknown): string | undefined {
  if (!(error instanceof Rejected) || error.code === 'schema-changed') return undefined;
  const { detail, errors, retryAfterSeconds } = error.detail;
  if (problems[error.code].status >= 500 || retryAfterSeconds !== undefined) return undefined;
  return detail ?? describeErrors(errors) ?? problems[error.code].title;
}
