import type { RawNode, ReadState } from '@config-guardian/raft';
import type { Clock } from '../clock';
import { LogError } from '../replicated-log';
import { DEFAULT_TIMEOUT_MS } from './limits';

interface Waiter {
  readonly deadlineMs: number;
  readonly resolve: (index: number) => void;
  readonly reject: (error: LogError) => void;
}

/**
 * ReadIndex requests. All reads that arrive in one turn share one request to the core, which is retried if it fails.
 */
export class Reads {
  private waiting: Waiter[] = [];
  private readonly inFlight = new Map<number, readonly Waiter[]>();
  private nextDeadline = Infinity;

  constructor(
    private readonly node: RawNode,
    private readonly clock: Clock,
    private readonly wake: () => void,
  ) {}

  readIndex(deadlineMs = this.clock.monotonic() + DEFAULT_TIMEOUT_MS): Promise<number> {
    this.nextDeadline = Math.min(this.nextDeadline, deadlineMs);
    return new Promise((resolve, reject) => {
      this.waiting.push({ deadlineMs, resolve, reject });
      this.wake();
    });
  }

  gather(): void {
    if (this.waiting.length === 0) return;
    const request = this.node.readIndex();
    if (!request.ok) return;
    this.inFlight.set(request.id, this.waiting);
    this.waiting = [];
  }

  onResults(states: readonly ReadState[], aborted: readonly number[]): void {
    for (const { id, index } of states) for (const { resolve } of this.removeWaiters(id)) resolve(index);
    for (const id of aborted) this.waiting.push(...this.removeWaiters(id));
  }

  expire(now: number): void {
    if (this.waiting.length > 0) this.wake();
    if (now < this.nextDeadline) return;
    this.waiting = this.rejectExpired(now, this.waiting);
    for (const [id, waiters] of this.inFlight) this.inFlight.set(id, this.rejectExpired(now, waiters));
    const remaining = [...this.waiting, ...[...this.inFlight.values()].flat()];
    this.nextDeadline = remaining.reduce((earliest, { deadlineMs }) => Math.min(earliest, deadlineMs), Infinity);
  }

  end(error: LogError): void {
    for (const waiters of [this.waiting, ...this.inFlight.values()]) for (const { reject } of waiters) reject(error);
    this.waiting = [];
    this.inFlight.clear();
  }

  private removeWaiters(id: number): readonly Waiter[] {
    const waiters = this.inFlight.get(id) ?? [];
    this.inFlight.delete(id);
    return waiters;
  }

  private rejectExpired(now: number, waiters: readonly Waiter[]): Waiter[] {
    return waiters.filter(({ deadlineMs, reject }) => {
      if (deadlineMs > now) return true;
      reject(new LogError('no-leader', 'No leader could confirm its leadership in time.'));
      return false;
    });
  }
}
