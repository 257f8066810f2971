import type { Clock } from '../clock';

/**
 * The maximum time that proposals wait for the previous batch. On a slow network or disk, several batches are in flight
 * at once.
 */
export const LONGEST_WAIT_MS = 10;
/**
 * How many event loop turns to wait after each batch, so that clients that just got a response can send their next
 * request. On an idle loop this takes microseconds.
 */
export const REST_TURNS = 2;

/**
 * Implements group commit by holding proposals back while a batch is in flight. They then form the next batch, which
 * needs only one message, one sync and one acknowledgement per member.
 */
export class BatchGate {
  private endsWith = 0;
  private committed = 0;
  private since = -Infinity;
  private restTurns = 0;

  constructor(private readonly clock: Pick<Clock, 'monotonic'>) {}

  get isClosed(): boolean {
    return this.restTurns > 0 || this.isUnderWay;
  }

  private get isUnderWay(): boolean {
    return this.committed < this.endsWith && this.clock.monotonic() - this.since <= LONGEST_WAIT_MS;
  }

  begin(lastIndex: number): void {
    this.endsWith = lastIndex;
    this.since = this.clock.monotonic();
  }

  commit(index: number): void {
    if (this.committed < this.endsWith && index >= this.endsWith) this.restTurns = REST_TURNS;
    this.committed = index;
  }

  /** Counts one turn of the pause after a batch. Returns false if the pause is over. */
  rest(): boolean {
    if (this.restTurns === 0) return false;
    this.restTurns -= 1;
    return true;
  }

  /** Stops waiting for the current batch. Called when leadership changes. */
  open(): void {
    this.restTurns = 0;
    this.endsWith = 0;
  }
}
