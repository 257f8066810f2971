import { seededRandom } from '../../libs/raft-node/src/disk/seeded-random';

/** A seeded random number generator: the simulation's only source of randomness. */
export class Random {
  readonly next: () => number;

  constructor(seed: number) {
    this.next = seededRandom(seed);
  }

  /** An integer from 0 up to but not including `limit`. */
  below(limit: number): number {
    return Math.floor(this.next() * limit);
  }

  /** An integer from `low` to `high`, inclusive. */
  between(low: number, high: number): number {
    return low + this.below(high - low + 1);
  }

  happens(probability: number): boolean {
    return this.next() < probability;
  }

  /** An exponentially distributed delay with the given mean. At least 1. */
  exponentialDelay(mean: number): number {
    return 1 + Math.floor(-Math.log(1 - this.next()) * mean);
  }

  pick<T>(list: readonly T[]): T | undefined {
    return list[this.below(list.length)];
  }

  shuffle<T>(list: readonly T[]): T[] {
    const out = [...list];
    for (let at = out.length - 1; at > 0; at--) {
      const other = this.below(at + 1);
      [out[at], out[other]] = [out[other]!, out[at]!];
    }
    return out;
  }

  /** Creates an independent stream, so that extra draws in one component do not affect another. */
  fork(): Random {
    return new Random(Math.floor(this.next() * 2 ** 32));
  }
}
