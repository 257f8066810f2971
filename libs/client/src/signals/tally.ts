import type { Count } from './signal-source';

export class Tally {
  #all = 0;
  #bad = 0;

  add(isBad: boolean, amount = 1): void {
    this.#all += amount;
    if (isBad) this.#bad += amount;
  }

  read(): Count {
    return { all: this.#all, bad: this.#bad };
  }
}
