/** A request's deadline. No new work may start for the request once it has passed. */
export class Deadline {
  #hasProposed = false;

  /** `endsAt` is a `performance.now()` timestamp. */
  private constructor(readonly endsAt: number) {}

  static after(milliseconds: number): Deadline {
    return new Deadline(performance.now() + milliseconds);
  }

  get remainingMs(): number {
    return Math.max(0, this.endsAt - performance.now());
  }

  get isExpired(): boolean {
    return performance.now() >= this.endsAt;
  }

  /** Once a command is proposed it may still commit, so its outcome is unknown if the deadline passes. */
  markProposed(): void {
    this.#hasProposed = true;
  }

  get hasProposed(): boolean {
    return this.#hasProposed;
  }
}

/**
 * Settles like `promise`, or rejects with the error that `onTimeout` throws at the deadline. Does not cancel the
 * underlying work.
 */
export function beforeDeadline<T>(deadline: Deadline, promise: Promise<T>, onTimeout: () => never): Promise<T> {
  // This runs several times per request, so it creates only one promise and one timer. `Promise.race` would create
  // five promises and keep them in memory.
  return new Promise<T>((resolve, fail) => {
    const timer = setTimeout(() => {
      try {
        onTimeout();
      } catch (error) {
        fail(error as Error);
      }
    }, deadline.remainingMs);
    promise.then(
      (value) => {
        clearTimeout(timer);
        resolve(value);
      },
      (error: unknown) => {
        clearTimeout(timer);
        fail(error as Error);
      },
    );
  });
}
