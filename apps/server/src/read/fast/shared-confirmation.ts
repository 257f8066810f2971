/**
 * A healthy cluster confirms within a few milliseconds. After this timeout the routes take over and return the
 * appropriate error. It is long enough for a process that is merely busy, because the routes would add to its load.
 */
export const confirmationTimeoutMs = 500;

/** The requests waiting for the same round. */
interface Round<Waiting> {
  readonly promise: Promise<unknown>;
  readonly waiting: Waiting[];
}

export interface SharedConfirmationOptions<Waiting> {
  /** Returns the same promise to all callers served by one round. */
  readonly confirm: () => Promise<unknown>;
  readonly onConfirmed: (waiting: Waiting) => void;
  /** Called if the round fails or times out. */
  readonly onFailed: (waiting: Waiting) => void;
  readonly timeoutMs: number;
}

/** Lets many requests wait for a read barrier round with a single promise and timer. */
export class SharedConfirmation<Waiting> {
  #currentRound: Round<Waiting> | undefined;

  constructor(private readonly options: SharedConfirmationOptions<Waiting>) {}

  add(waiting: Waiting): void {
    const promise = this.options.confirm();
    if (this.#currentRound?.promise === promise) return void this.#currentRound.waiting.push(waiting);
    const round = { promise, waiting: [waiting] };
    this.#currentRound = round;
    let isSettled = false;
    const settle = (notify: (waiting: Waiting) => void) => (): void => {
      if (isSettled) return;
      isSettled = true;
      clearTimeout(timer);
      if (this.#currentRound === round) this.#currentRound = undefined;
      for (const waiter of round.waiting) notify(waiter);
    };
    const timer = setTimeout(settle(this.options.onFailed), this.options.timeoutMs);
    promise.then(settle(this.options.onConfirmed), settle(this.options.onFailed));
  }
}
