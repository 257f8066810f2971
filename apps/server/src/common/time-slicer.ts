import { setImmediate } from 'node:timers/promises';

const sliceMs = 5;

/** Splits long-running work on the main thread into time slices, so that other requests can run in between. */
export class TimeSlicer {
  #endsAt = performance.now() + sliceMs;

  /** Whether the current slice is used up. */
  get isOver(): boolean {
    return performance.now() >= this.#endsAt;
  }

  /** Await this after each step. It yields to the event loop when the slice is used up. */
  async next(): Promise<void> {
    if (!this.isOver) return;
    await setImmediate();
    this.#endsAt = performance.now() + sliceMs;
  }
}

/** Like `Array.map`, but yields to the event loop between time slices. */
export async function mapInSlices<Item, Result>(
  items: readonly Item[],
  toResult: (item: Item) => Result,
): Promise<readonly Result[]> {
  const slicer = new TimeSlicer();
  const results: Result[] = [];
  for (const item of items) {
    results.push(toResult(item));
    await slicer.next();
  }
  return results;
}
