interface Waiter {
  readonly index: number;
  readonly promise: Promise<void>;
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}

/** A set of callers that are each waiting for an index to be reached. */
export class IndexWaiters {
  /** Sorted by index, lowest first. */
  private readonly waiters: Waiter[] = [];

  get size(): number {
    return this.waiters.length;
  }

  /** Resolves when the index is reached. Rejects with the signal's reason if it aborts first. */
  wait(index: number, signal?: AbortSignal): Promise<void> {
    let settle!: Pick<Waiter, 'resolve' | 'reject'>;
    const promise = new Promise<void>((resolve, reject) => (settle = { resolve, reject }));
    const position = this.waiters.findLastIndex((other) => other.index <= index) + 1;
    this.waiters.splice(position, 0, { index, promise, ...settle });
    if (signal) this.rejectOnAbort(signal, promise, settle.reject);
    return promise;
  }

  resolveUpTo(index: number): void {
    while (this.waiters[0] && this.waiters[0].index <= index) this.waiters.shift()?.resolve();
  }

  fail(reason: unknown): void {
    for (const { reject } of this.waiters.splice(0)) reject(reason);
  }

  /** Removes the waiter for a promise returned by `wait`. */
  cancel(promise: Promise<void>): void {
    const position = this.waiters.findIndex((waiter) => waiter.promise === promise);
    if (position >= 0) this.waiters.splice(position, 1);
  }

  private rejectOnAbort(signal: AbortSignal, promise: Promise<void>, reject: (reason: unknown) => void): void {
    const abort = (): void => {
      this.cancel(promise);
      reject(signal.reason);
    };
    if (signal.aborted) return abort();
    signal.addEventListener('abort', abort, { once: true });
    const removeListener = (): void => signal.removeEventListener('abort', abort);
    promise.then(removeListener, removeListener);
  }
}

/** A monotonically increasing index that callers can wait on. */
export class Watermark {
  private readonly waiters = new IndexWaiters();
  private current: number;

  constructor(value = 0) {
    this.current = value;
  }

  get value(): number {
    return this.current;
  }

  /** The number of waiting callers. */
  get waiterCount(): number {
    return this.waiters.size;
  }

  raise(value: number): void {
    if (value <= this.current) return;
    this.current = value;
    this.waiters.resolveUpTo(value);
  }

  /** Resolves when the index reaches `value`. Returns undefined if it already has. */
  untilReached(value: number): Promise<void> | undefined {
    return value <= this.current ? undefined : this.waiters.wait(value);
  }

  /** Removes the waiter for a promise returned by `untilReached`. */
  cancel(promise: Promise<void>): void {
    this.waiters.cancel(promise);
  }

  /** Rejects all waiters, because the index will not increase any more. */
  end(reason: unknown): void {
    this.waiters.fail(reason);
  }
}
