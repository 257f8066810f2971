import PQueue from 'p-queue';
import type { Deadline } from './deadline';
import { Rejected } from './problems/rejected';

export interface QueueLimits {
  /** Maximum number of concurrent tasks. */
  readonly running: number;
  /** Maximum number of queued tasks. */
  readonly waiting: number;
  /** The error detail for rejected tasks. */
  readonly detail: string;
}

/** Runs expensive tasks in FIFO order with limited concurrency, and rejects those that would wait too long. */
export class BoundedQueue {
  readonly #queue: PQueue;

  constructor(private readonly limits: QueueLimits) {
    this.#queue = new PQueue({ concurrency: limits.running });
  }

  async run<T>(task: () => Promise<T>, deadline: Deadline): Promise<T> {
    const { running, waiting, detail } = this.limits;
    const overloaded = (): Rejected => new Rejected('overloaded', { detail, retryAfterSeconds: 1 });
    if (this.#queue.pending + this.#queue.size >= running + waiting) throw overloaded();
    const expiry = new AbortController();
    const timer = setTimeout(() => expiry.abort(overloaded()), deadline.remainingMs);
    const start = (): Promise<T> => {
      // The deadline limits only the wait, because a task that has started keeps using its slot.
      clearTimeout(timer);
      return task();
    };
    return this.#queue.add(start, { signal: expiry.signal });
  }
}
