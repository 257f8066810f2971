/**
 * A healthy cluster confirms within a few milliseconds. After this timeout the routes take over and return the
 * appropriate error. It is long enough for a process that is merely busy, because the routes would add to its load.
 */
export const patienceMs = 500;

/** The requests waiting for the same round. */
interface Round<Waiting> {
  readonly promise: Promise<unknown>;
  readonly waiting: Waiting[];
}

export interface RoundParts<Waiting> {
  /** Returns the same promise to all callers served by one round. */
  readonly confirm: () => Promise<unknown>;
  readonly onConfirmed: (waiting: Waiting) => void;
  /** Called if the round fails or times out. */
  readonly onFailed: (waiting: Waiting) => void;
  readonly patienceMs: number;
}

/** Lets many requests wait for a read barrier round with a single promise and timer. */
export class SharedConfirmation<Waiting> {
  #newest: Round<Waiting> | undefined;

  constructor(private readonly parts: RoundParts<Waiting>) {}

  add(waiting: Waiting): void {
    const promise = this.parts.confirm();
    if (this.#newest?.promise === promise) return void this.#newest.waiting.push(waiting);
    const round = { promise, waiting: [waiting] };
    this.#newest = round;
    let isOver = false;
    const end = (each: (waiting: Waiting) => void) => (): void => {
      if (isOver) return;
      isOver = true;
      clearTimeout(timer);
      if (this.#newest === round) this.#newest = undefined;
      for (const one of round.waiting) each(one);
    };
    const timer = setTimeout(end(this.parts.onFailed), this.parts.patienceMs);
    promise.then(end(this.parts.onConfirmed), end(this.parts.onFailed));
  }
}
