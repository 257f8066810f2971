import type { RawNode, ReadState } from '@config-guardian/raft';
import type { Clock } from '../clock';
import { LogError } from '../replicated-log';
import { DEFAULT_TIMEOUT_MS } from './limits';

interface PendingRead {
  readonly deadlineMs: number;
  readonly resolve: (index: number) => void;
  readonly reject: (error: LogError) => void;
}

/**
 * Serves linearizable reads with Raft's ReadIndex. All reads that arrive in one turn share one request to the core,
 * which is retried if it fails.
 */
export class ReadIndexRequests {
  private queue: PendingRead[] = [];
  private readonly inFlight = new Map<number, readonly PendingRead[]>();
  private nextDeadline = Infinity;

  constructor(
    private readonly node: RawNode,
    private readonly clock: Clock,
    private readonly scheduleTurn: () => void,
  ) {}

  readIndex(deadlineMs = this.clock.monotonic() + DEFAULT_TIMEOUT_MS): Promise<number> {
    this.nextDeadline = Math.min(this.nextDeadline, deadlineMs);
    return new Promise((resolve, reject) => {
      this.queue.push({ deadlineMs, resolve, reject });
      this.scheduleTurn();
    });
  }

  /** Sends one ReadIndex request to the core for all queued reads. */
  flush(): void {
    if (this.queue.length === 0) return;
    const request = this.node.readIndex();
    if (!request.ok) return;
    this.inFlight.set(request.id, this.queue);
    this.queue = [];
  }

  onResults(states: readonly ReadState[], aborted: readonly number[]): void {
    for (const { id, index } of states) for (const { resolve } of this.takeInFlightReads(id)) resolve(index);
    for (const id of aborted) this.queue.push(...this.takeInFlightReads(id));
  }

  expire(now: number): void {
    if (this.queue.length > 0) this.scheduleTurn();
    if (now < this.nextDeadline) return;
    this.queue = this.rejectExpired(now, this.queue);
    for (const [id, reads] of this.inFlight) this.inFlight.set(id, this.rejectExpired(now, reads));
    const remaining = [...this.queue, ...[...this.inFlight.values()].flat()];
    this.nextDeadline = remaining.reduce((earliest, { deadlineMs }) => Math.min(earliest, deadlineMs), Infinity);
  }

  end(error: LogError): void {
    for (const reads of [this.queue, ...this.inFlight.values()]) for (const { reject } of reads) reject(error);
    this.queue = [];
    this.inFlight.clear();
  }

  private takeInFlightReads(id: number): readonly PendingRead[] {
    const reads = this.inFlight.get(id) ?? [];
    this.inFlight.delete(id);
    return reads;
  }

  private rejectExpired(now: number, reads: readonly PendingRead[]): PendingRead[] {
    return reads.filter(({ deadlineMs, reject }) => {
      if (deadlineMs > now) return true;
      reject(new LogError('no-leader', 'No leader could confirm its leadership in time.'));
      return false;
    });
  }
}
