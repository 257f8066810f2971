import type { Deadline } from './deadline';
import { reject } from './problems/rejected';
import { beforeDeadline } from './deadline';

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
  readonly #waiting = new Set<() => void>();
  #running = 0;

  constructor(private readonly limits: QueueLimits) {}

  async run<T>(task: () => Promise<T>, deadline: Deadline): Promise<T> {
    await this.#acquire(deadline);
    try {
      return await task();
    } finally {
      this.#release();
    }
  }

  async #acquire(deadline: Deadline): Promise<void> {
    if (this.#running < this.limits.running) {
      this.#running += 1;
      return;
    }
    if (this.#waiting.size >= this.limits.waiting) this.#rejectOverloaded();
    let startTask = (): void => undefined;
    const slot = new Promise<void>((resolve) => (startTask = resolve));
    this.#waiting.add(startTask);
    await beforeDeadline(deadline, slot, () => {
      // Dequeue the task so that it never starts.
      this.#waiting.delete(startTask);
      return this.#rejectOverloaded();
    });
  }

  /** The next task inherits the slot, so `#running` stays the same. */
  #release(): void {
    const [next] = this.#waiting;
    if (!next) {
      this.#running -= 1;
      return;
    }
    this.#waiting.delete(next);
    next();
  }

  #rejectOverloaded(): never {
    return reject('overloaded', { detail: this.limits.detail, retryAfterSeconds: 1 });
  }
}
