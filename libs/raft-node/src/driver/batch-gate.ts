import type { Clock } from '../clock';

/**
 * The maximum time that proposals wait for the previous batch. On a slow network or disk, several batches are in flight
 * at once.
 */
export const MAX_BATCH_WAIT_MS = 10;
/**
 * How many event loop turns to wait after each batch, so that clients that just got a response can send their next
 * request. On an idle loop this takes microseconds.
 */
export const PAUSE_TURNS = 2;

/**
 * Implements group commit by holding proposals back while a batch is in flight. They then form the next batch, which
 * needs only one message, one sync and one acknowledgement per member.
 */
export class BatchGate {
  private batchEndIndex = 0;
  private commitIndex = 0;
  private batchStartedAt = -Infinity;
  private pauseTurns = 0;

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  get isClosed(): boolean {
    return this.pauseTurns > 0 || this.isInFlight;
  }

  private get isInFlight(): boolean {
    return this.commitIndex < this.batchEndIndex && this.clock.monotonic() - this.batchStartedAt <= MAX_BATCH_WAIT_MS;
  }

  begin(lastIndex: number): void {
    this.batchEndIndex = lastIndex;
    this.batchStartedAt = this.clock.monotonic();
  }

  commit(index: number): void {
    if (this.commitIndex < this.batchEndIndex && index >= this.batchEndIndex) this.pauseTurns = PAUSE_TURNS;
    this.commitIndex = index;
  }

  /** Counts one turn of the pause after a batch. Returns false if the pause is over. */
  countPauseTurn(): boolean {
    if (this.pauseTurns === 0) return false;
    this.pauseTurns -= 1;
    return true;
  }

  /** Stops waiting for the current batch. Called when leadership changes. */
  open(): void {
    this.pauseTurns = 0;
    this.batchEndIndex = 0;
  }
}
