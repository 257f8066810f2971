/**
 * A healthy cluster confirms a read within a few milliseconds. After this timeout, the Express routes take over and
 * return the appropriate error. The timeout is generous, because falling back to the routes would add to the load of a
 * process that is merely busy.
 */
export const confirmationTimeoutMs = 500;

/** The requests waiting for the same round. */
interface Round<Waiter> {
  readonly promise: Promise<unknown>;
  readonly waiters: Waiter[];
}

export interface SharedConfirmationOptions<Waiter> {
  /** Returns the same promise to all callers served by one round. */
  readonly confirm: () => Promise<unknown>;
  readonly onConfirmed: (waiter: Waiter) => void;
  /** Called if the round fails or times out. */
  readonly onFailed: (waiter: Waiter) => void;
  readonly timeoutMs: number;
}

/** Lets many requests wait for a read barrier round with a single promise and timer. */
export class SharedConfirmation<Waiter> {
  #currentRound: Round<Waiter> | undefined;

  constructor(private readonly options: SharedConfirmationOptions<Waiter>) {}

  add(newWaiter: Waiter): void {
    const promise = this.options.confirm();
    if (this.#currentRound?.promise === promise) return void this.#currentRound.waiters.push(newWaiter);
    const round: Round<Waiter> = { promise, waiters: [newWaiter] };
    this.#currentRound = round;
    let isSettled = false;
    const settle = (notify: (waiter: Waiter) => void) => (): void => {
      if (isSettled) return;
      isSettled = true;
      clearTimeout(timer);
      if (this.#currentRound === round) this.#currentRound = undefined;
      for (const waiter of round.waiters) notify(waiter);
    };
    const timer = setTimeout(settle(this.options.onFailed), this.options.timeoutMs);
    promise.then(settle(this.options.onConfirmed), settle(this.options.onFailed));
  }
}
