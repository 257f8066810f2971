import type { CommittedEntry } from '@config-guardian/raft-node';

/**
 * The log indexes whose entries a failover of the shared database may have lost. A client that presents one of them may
 * hold values that no longer exist, and no later entry would correct them.
 */
export class LostIndexes {
  /** One or two for each failover. `end` is excluded: it is the index at which the state continues. */
  readonly #ranges: { readonly start: number; end: number }[] = [];
  #lastLostIndex = 0;

  /** The last entry that this replica had applied and is known to be lost, or 0. */
  get lastLostIndex(): number {
    return this.#lastLostIndex;
  }

  /** In the shared log, entries without a command are the indexes that it skipped after a failover. */
  recordSkipped(entries: readonly Pick<CommittedEntry, 'index' | 'data'>[]): void {
    for (const { index, data } of entries) {
      if (data !== null) continue;
      const last = this.#ranges.at(-1);
      if (last?.end === index - 1) last.end = index;
      else this.#ranges.push({ start: index, end: index });
    }
  }

  /** The log skips nothing when a copy of the primary takes its place, so other entries may reuse these indexes. */
  recordReload(loadedIndex: number, exposedIndex: number): void {
    if (loadedIndex >= exposedIndex) return;
    this.#ranges.push({ start: loadedIndex + 1, end: exposedIndex + 1 });
    this.#lastLostIndex = exposedIndex;
  }

  has(index: number): boolean {
    return this.#ranges.some(({ start, end }) => start <= index && index < end);
  }
}
