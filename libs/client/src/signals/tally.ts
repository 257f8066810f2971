import type { Count } from './signal-source';

/** The running total of one measure of the service's work, such as its responses, and the part of it that was bad. */
export class Tally {
  #all = 0;
  #bad = 0;

  /** `amount` is a number of events, or of seconds for a measure that counts time, such as a blocked event loop. */
  add(isBad: boolean, amount = 1): void {
    this.#all += amount;
    if (isBad) this.#bad += amount;
  }

  read(): Count {
    return { all: this.#all, bad: this.#bad };
  }
}
