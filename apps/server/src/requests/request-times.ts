import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { PinoLogger } from 'nestjs-pino';
import { changeRequests, requestTimes } from '../approvals/approvals.table';
import type { ChangeRequestEntity } from '../approvals/change-request.entity';
import { problems } from '../common/problems/problems';
import { describeErrors, Rejected } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import type { LeaderTask } from '../consensus/leader-tasks';
import { LeaderTasks } from '../consensus/leader-tasks';
import { tokens } from '../tokens/tokens.table';
import type { StopRequest } from './commands/stop-request.command';
import { stopRequest } from './commands/stop-request.command';
import { RequestEnds } from './request-ends';
import { RequestPublisher } from './request-publisher';

const tokensEveryMs = 60_000;

/**
 * Publishes scheduled changes and reverts expired temporary changes. Timers are part of the replicated state, so a new
 * leader resumes where the previous one stopped, and `apply` ensures that each happens only once.
 */
@Injectable()
export class RequestTimes implements LeaderTask, OnModuleInit {
  readonly name = 'publish and expire change requests';
  #isRunning = false;
  #tokensAt = 0;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly publisher: RequestPublisher,
    private readonly ends: RequestEnds,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
  }

  /** Starts the work without waiting for it, because large contents would delay the leader's other tasks. */
  async perform(): Promise<void> {
    if (this.#isRunning) return;
    this.#isRunning = true;
    void this.#carryOut()
      .catch((error: unknown) =>
        this.logger.warn({ err: error }, 'failed to withdraw change requests of revoked API tokens; will retry'),
      )
      .finally(() => (this.#isRunning = false));
  }

  async #carryOut(): Promise<void> {
    const now = new Date(this.consensus.now).toISOString();
    const due: ChangeRequestEntity[] = [];
    for (const { at, requestId } of this.consensus.state.of(requestTimes).all()) {
      if (at > now) break;
      const request = this.consensus.state.of(changeRequests).get(requestId);
      if (request) due.push(request);
    }
    // One failure must not block the others.
    for (const request of due)
      await this.#settle(request).catch((error: unknown) =>
        this.logger.warn({ err: error, request: request.id }, 'failed to process a due change request; will retry'),
      );
    await this.#withdrawRevoked();
  }

  async #settle(request: ChangeRequestEntity): Promise<void> {
    const isEnd = request.state === 'published';
    try {
      await (isEnd ? this.ends.end(request) : this.publisher.publishDue(request));
    } catch (error) {
      const problem = isEnd ? undefined : lastingProblem(error);
      if (problem === undefined) throw error;
      await this.#stop(request, 'failed', problem);
    }
  }

  async #withdrawRevoked(): Promise<void> {
    const { state, now } = this.consensus;
    if (now < this.#tokensAt) return;
    this.#tokensAt = now + tokensEveryMs;
    const left = [...state.of(changeRequests).all()].filter(
      ({ tokenId, state: held }) => held !== 'published' && tokenId !== null && !state.of(tokens).get(tokenId),
    );
    for (const request of left)
      await this.#stop(request, 'withdrawn', 'The API token that opened this change request was revoked.');
  }

  async #stop({ id: requestId, hash }: ChangeRequestEntity, as: StopRequest['as'], problem: string): Promise<void> {
    await this.consensus.executeAsSystem(stopRequest, { requestId, hash, as, problem });
  }
}

/**
 * Returns the message of a permanent failure, or undefined if a retry may succeed, for example if the cluster is busy
 * or its clock is behind.
 */
function lastingProblem(error: unknown): string | undefined {
  if (!(error instanceof Rejected) || error.code === 'schema-changed') return undefined;
  const { detail, errors, retryAfterSeconds } = error.detail;
  if (problems[error.code].status >= 500 || retryAfterSeconds !== undefined) return undefined;
  return detail ?? describeErrors(errors) ?? problems[error.code].title;
}
