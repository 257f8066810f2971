/** Runs asynchronous tasks one at a time, in order. */
export class Turns {
  #last: Promise<unknown> = Promise.resolve();

  runNext<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#last.then(work);
    this.#last = turn.catch(() => undefined);
    return turn;
  }
}
