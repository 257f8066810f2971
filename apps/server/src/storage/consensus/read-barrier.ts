import type { LogStatus, Watermark } from '@config-guardian/raft-node';
import { setTimeout as delay } from 'node:timers/promises';
import { reject } from '../../common/problems/rejected';
import { beforeDeadline, type Deadline } from '../../common/deadline';
import type { ReadConsistency } from '../../common/http/request-context';

/** The part of the log that the barrier uses. */
export interface BarrierLog {
  readIndex(): Promise<number>;
  /** The minimum pause between two rounds, during which reads accumulate. Set only by a log whose rounds are expensive. */
  readonly gatherMs?: number;
  status(): LogStatus;
}

export interface BarrierObservation {
  onRound(seconds: number): void;
}

/**
 * Delays a read until this node's state is fresh enough to serve it. Concurrent reads share one ReadIndex round, which
 * serves the reads that arrived before it was sent.
 */
export class ReadBarrier {
  /** The round in flight. */
  #currentRound: Promise<number> | undefined;
  /** The next round, which serves all reads that arrive before it is sent. */
  #nextRound: Promise<number> | undefined;
  #confirmedAt = Number.NEGATIVE_INFINITY;
  #lastRoundEndedAt = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly log: BarrierLog,
    private readonly applied: Watermark,
    /** Rejects an index that was issued by another cluster, or by a predecessor cluster after the point of takeover. */
    private readonly rejectForeignIndex: (index: number) => void = () => undefined,
    private readonly observation: BarrierObservation = { onRound: () => undefined },
    private readonly now: () => number = () => performance.now(),
  ) {}

  /**
   * An upper bound on the age of this node's state in milliseconds, measured from when the last completed round was
   * sent.
   */
  get ageMs(): number {
    return this.now() - this.#confirmedAt;
  }

  /** True if a leader has confirmed the state since the node started. Until then, its age is unknown. */
  get wasConfirmed(): boolean {
    return this.#confirmedAt !== Number.NEGATIVE_INFINITY;
  }

  /** Resolves with an index that the state has reached. */
  async waitForIndex(read: ReadConsistency, deadline: Deadline): Promise<number> {
    if (read.level === 'linearizable') await beforeDeadline(deadline, this.confirm(), () => this.#rejectTimedOut());
    else this.#rejectIfStale(read.maxStalenessMs);
    if (read.minIndex !== null) {
      this.rejectForeignIndex(read.minIndex);
      const reached = this.applied.untilReached(read.minIndex);
      if (reached)
        await beforeDeadline(deadline, reached, () => {
          this.applied.cancel(reached);
          return reject('index-not-reached', `This node is at index ${this.applied.value}.`);
        });
    }
    return this.applied.value;
  }

  /** Completes one round, after which the state reflects every write that was acknowledged before the call. */
  confirm(): Promise<number> {
    const isIdle = this.#nextRound === undefined && this.#currentRound === undefined && this.#minPauseMs === 0;
    // The round in flight may have been sent before this read arrived, so the read waits for the next one.
    return isIdle ? this.#send() : (this.#nextRound ??= this.#sendNext());
  }

  /**
   * Returns true if the index is ahead of every node, so no client can have received it from this cluster. Nodes
   * expose only committed indexes, and after a confirmed round this node has applied all of them.
   */
  async isAheadOfAll(index: number): Promise<boolean> {
    if (index > this.applied.value) await this.confirm();
    return index > this.applied.value;
  }

  get #minPauseMs(): number {
    return this.log.gatherMs ?? 0;
  }

  async #sendNext(): Promise<number> {
    // Always yields at least once, so that `confirm` sets `#nextRound` before it is cleared below.
    await this.#currentRound?.catch(() => undefined);
    const pauseMs = this.#minPauseMs === 0 ? 0 : this.#lastRoundEndedAt + this.#minPauseMs - this.now();
    if (pauseMs > 0) await delay(pauseMs, undefined, { ref: false });
    this.#nextRound = undefined;
    return this.#send();
  }

  #send(): Promise<number> {
    return (this.#currentRound = this.#runRound().finally(() => {
      this.#lastRoundEndedAt = this.now();
      this.#currentRound = undefined;
    }));
  }

  async #runRound(): Promise<number> {
    const sentAt = this.now();
    const index = await this.log.readIndex();
    await this.applied.untilReached(index);
    this.observation.onRound((this.now() - sentAt) / 1000);
    this.#confirmedAt = Math.max(this.#confirmedAt, sentAt);
    return index;
  }

  #rejectTimedOut(): never {
    if (this.log.status().leaderId !== null) reject('timeout');
    return reject('no-leader', {
      detail:
        'There is no known leader, so writes and linearizable reads fail. If this persists, check that a majority of ' +
        'the voters is reachable or, with CONSENSUS=database, that PostgreSQL is.',
      retryAfterSeconds: 1,
    });
  }

  #rejectIfStale(maxStalenessMs: number | null): void {
    if (!this.wasConfirmed) reject('too-stale', 'No leader has confirmed this state since the node started.');
    if (maxStalenessMs !== null && this.ageMs > maxStalenessMs)
      reject('too-stale', `The state may be ${Math.ceil(this.ageMs)} ms old.`);
  }
}
