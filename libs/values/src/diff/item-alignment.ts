import { type IndexPair, myersDiff } from './myers-diff';

export type AlignmentStep = 'keep' | 'change' | 'remove' | 'add';

export interface Alignment {
  readonly steps: readonly AlignmentStep[];
  /** The number of table cells computed, or an equivalent amount of other work. */
  readonly work: number;
}

/**
 * Computes the steps that turn one sequence into another. The common prefix and suffix are skipped. The middle is
 * aligned by longest common subsequence if the table fits the budget, or if few items differ. Otherwise it is split at
 * items that occur exactly once on each side (patience diff), in nearly linear time, and pieces that still do not fit
 * are compared index by index. A removal and an addition at the same position count as a change.
 *
 * The items are IDs, which are the same for equal values. `budget` limits `Alignment.work`.
 */
export function alignItems(before: readonly number[], after: readonly number[], budget: number): Alignment {
  const writer = new AlignmentWriter(before, after, budget);
  writer.align({ oldIndex: 0, newIndex: 0 }, { oldIndex: before.length, newIndex: after.length }, true);
  return { steps: writer.steps, work: writer.work };
}

class AlignmentWriter {
  readonly steps: AlignmentStep[] = [];
  work = 0;

  constructor(
    private readonly before: readonly number[],
    private readonly after: readonly number[],
    private readonly budget: number,
  ) {}

  /** Aligns a range, whose end is exclusive. `maySplit` is false for the pieces of a range that was already split. */
  align(from: IndexPair, to: IndexPair, maySplit: boolean): void {
    let [oldIndex, newIndex] = [from.oldIndex, from.newIndex];
    let [oldEnd, newEnd] = [to.oldIndex, to.newIndex];
    for (
      ;
      oldIndex < oldEnd && newIndex < newEnd && this.before[oldIndex] === this.after[newIndex];
      oldIndex++, newIndex++
    )
      this.steps.push('keep');
    let tail = 0;
    for (; oldIndex < oldEnd && newIndex < newEnd && this.before[oldEnd - 1] === this.after[newEnd - 1]; tail++) {
      oldEnd--;
      newEnd--;
    }
    this.#alignMiddle({ oldIndex, newIndex }, { oldIndex: oldEnd, newIndex: newEnd }, maySplit);
    for (; tail > 0; tail--) this.steps.push('keep');
  }

  #alignMiddle(from: IndexPair, to: IndexPair, maySplit: boolean): void {
    const [removed, added] = [to.oldIndex - from.oldIndex, to.newIndex - from.newIndex];
    const cells = (removed + 1) * (added + 1);
    if (removed === 0 || added === 0) return this.#replace(removed, added);
    if (this.work + cells <= this.budget) {
      this.work += cells;
      return this.#alignBySubsequence(from, to);
    }
    if (this.#alignByMyers(from, to)) return;
    if (!maySplit) return this.#replace(removed, added);
    let segmentStart = from;
    for (const anchor of this.#anchors(from, to)) {
      this.align(segmentStart, anchor, false);
      this.steps.push('keep');
      segmentStart = { oldIndex: anchor.oldIndex + 1, newIndex: anchor.newIndex + 1 };
    }
    this.align(segmentStart, to, false);
  }

  /** Returns false if too many items differ. Uses at most half of the remaining budget. */
  #alignByMyers(from: IndexPair, to: IndexPair): boolean {
    const [before, after] = [
      this.before.slice(from.oldIndex, to.oldIndex),
      this.after.slice(from.newIndex, to.newIndex),
    ];
    const { pairs, work } = myersDiff(before, after, Math.floor((this.budget - this.work) / 2));
    this.work += work;
    if (!pairs) return false;
    let [oldIndex, newIndex] = [0, 0];
    for (const pair of [...pairs, { oldIndex: before.length, newIndex: after.length }]) {
      this.#replace(pair.oldIndex - oldIndex, pair.newIndex - newIndex);
      if (pair.oldIndex < before.length) this.steps.push('keep');
      [oldIndex, newIndex] = [pair.oldIndex + 1, pair.newIndex + 1];
    }
    return true;
  }

  /** The longest common subsequence of the items that occur exactly once on each side. */
  #anchors(from: IndexPair, to: IndexPair): readonly IndexPair[] {
    const uniqueOldIndexes = indexesOfUnique(this.before, from.oldIndex, to.oldIndex);
    const pairs: IndexPair[] = [];
    for (const [item, newIndex] of indexesOfUnique(this.after, from.newIndex, to.newIndex)) {
      const oldIndex = uniqueOldIndexes.get(item);
      if (oldIndex !== undefined) pairs.push({ oldIndex, newIndex });
    }
    return longestIncreasing(pairs.sort((a, b) => a.newIndex - b.newIndex));
  }

  #alignBySubsequence(from: IndexPair, to: IndexPair): void {
    const { before, after } = this;
    const width = to.newIndex - from.newIndex + 1;
    // lengths[i * width + j] is the LCS length of before[from.oldIndex + i..] and after[from.newIndex + j..].
    const lengths = new Uint32Array((to.oldIndex - from.oldIndex + 1) * width);
    const lcsLength = (oldIndex: number, newIndex: number): number =>
      lengths[(oldIndex - from.oldIndex) * width + newIndex - from.newIndex] ?? 0;
    for (let oldIndex = to.oldIndex - 1; oldIndex >= from.oldIndex; oldIndex--) {
      const item = before[oldIndex];
      let cell = (oldIndex - from.oldIndex + 1) * width - 2;
      for (let newIndex = to.newIndex - 1, length = 0; newIndex >= from.newIndex; newIndex--, cell--) {
        length =
          item === after[newIndex]
            ? (lengths[cell + width + 1] ?? 0) + 1
            : Math.max(lengths[cell + width] ?? 0, length);
        lengths[cell] = length;
      }
    }
    // Follow the table from the start, and collect the removals and additions between two kept items.
    let [oldIndex, newIndex, removed, added] = [from.oldIndex, from.newIndex, 0, 0];
    while (oldIndex < to.oldIndex || newIndex < to.newIndex) {
      if (oldIndex < to.oldIndex && newIndex < to.newIndex && before[oldIndex] === after[newIndex]) {
        this.#replace(removed, added);
        this.steps.push('keep');
        removed = added = 0;
        oldIndex++;
        newIndex++;
      } else if (
        newIndex >= to.newIndex ||
        (oldIndex < to.oldIndex && lcsLength(oldIndex + 1, newIndex) >= lcsLength(oldIndex, newIndex + 1))
      ) {
        removed++;
        oldIndex++;
      } else {
        added++;
        newIndex++;
      }
    }
    this.#replace(removed, added);
  }

  /** Writes the steps that replace `removed` items by `added` others. */
  #replace(removed: number, added: number): void {
    const changedCount = Math.min(removed, added);
    for (let index = 0; index < changedCount; index++) this.steps.push('change');
    for (let index = changedCount; index < removed; index++) this.steps.push('remove');
    for (let index = changedCount; index < added; index++) this.steps.push('add');
  }
}

/** Maps each item that occurs exactly once in the range to its index. -1 marks a repeated item until the end. */
function indexesOfUnique(items: readonly number[], start: number, end: number): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>();
  for (let at = start; at < end; at++) indexes.set(items[at] ?? 0, indexes.has(items[at] ?? 0) ? -1 : at);
  for (const [item, at] of indexes) if (at < 0) indexes.delete(item);
  return indexes;
}

/**
 * The longest subsequence in which `oldIndex` also increases (patience sorting): each pair goes on the leftmost pile whose
 * top is not smaller.
 */
function longestIncreasing(pairs: readonly IndexPair[]): readonly IndexPair[] {
  const tops: number[] = [];
  const previous = new Int32Array(pairs.length);
  const oldAt = (index: number | undefined): number => (index === undefined ? -1 : (pairs[index]?.oldIndex ?? -1));
  for (let index = 0; index < pairs.length; index++) {
    let [low, high] = [0, tops.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (oldAt(tops[middle]) < oldAt(index)) low = middle + 1;
      else high = middle;
    }
    previous[index] = tops[low - 1] ?? -1;
    tops[low] = index;
  }
  const increasing: IndexPair[] = [];
  for (let index = tops.at(-1) ?? -1; index >= 0; index = previous[index] ?? -1) {
    const pair = pairs[index];
    if (pair) increasing.push(pair);
  }
  return increasing.reverse();
}
