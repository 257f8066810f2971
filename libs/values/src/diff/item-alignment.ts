import type { IndexPair } from './myers-diff';
import { myersDiff } from './myers-diff';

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
 */
export function alignItems(before: readonly number[], after: readonly number[], budget: number): Alignment {
  const writer = new AlignmentWriter(before, after, budget);
  writer.align({ old: 0, now: 0 }, { old: before.length, now: after.length }, true);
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

  align(from: IndexPair, to: IndexPair, maySplit: boolean): void {
    let [old, now] = [from.old, from.now];
    let [oldEnd, nowEnd] = [to.old, to.now];
    for (; old < oldEnd && now < nowEnd && this.before[old] === this.after[now]; old++, now++) this.steps.push('keep');
    let tail = 0;
    for (; old < oldEnd && now < nowEnd && this.before[oldEnd - 1] === this.after[nowEnd - 1]; tail++) {
      oldEnd--;
      nowEnd--;
    }
    this.#alignMiddle({ old, now }, { old: oldEnd, now: nowEnd }, maySplit);
    for (; tail > 0; tail--) this.steps.push('keep');
  }

  #alignMiddle(from: IndexPair, to: IndexPair, maySplit: boolean): void {
    const [removed, added] = [to.old - from.old, to.now - from.now];
    const cells = (removed + 1) * (added + 1);
    if (removed === 0 || added === 0) return this.#replace(removed, added);
    if (this.work + cells <= this.budget) {
      this.work += cells;
      return this.#alignBySubsequence(from, to);
    }
    if (this.#alignByMyers(from, to)) return;
    if (!maySplit) return this.#replace(removed, added);
    let at = from;
    for (const anchor of this.#anchors(from, to)) {
      this.align(at, anchor, false);
      this.steps.push('keep');
      at = { old: anchor.old + 1, now: anchor.now + 1 };
    }
    this.align(at, to, false);
  }

  /** Returns false if too many items differ. Uses at most half of the remaining budget. */
  #alignByMyers(from: IndexPair, to: IndexPair): boolean {
    const [before, after] = [this.before.slice(from.old, to.old), this.after.slice(from.now, to.now)];
    const { pairs, work } = myersDiff(before, after, Math.floor((this.budget - this.work) / 2));
    this.work += work;
    if (!pairs) return false;
    let [old, now] = [0, 0];
    for (const pair of [...pairs, { old: before.length, now: after.length }]) {
      this.#replace(pair.old - old, pair.now - now);
      if (pair.old < before.length) this.steps.push('keep');
      [old, now] = [pair.old + 1, pair.now + 1];
    }
    return true;
  }

  /** The longest common subsequence of the items that occur exactly once on each side. */
  #anchors(from: IndexPair, to: IndexPair): readonly IndexPair[] {
    const once = indexesOfUnique(this.before, from.old, to.old);
    const pairs: IndexPair[] = [];
    for (const [item, now] of indexesOfUnique(this.after, from.now, to.now)) {
      const old = once.get(item);
      if (old !== undefined) pairs.push({ old, now });
    }
    return longestIncreasing(pairs.sort((a, b) => a.now - b.now));
  }

  #alignBySubsequence(from: IndexPair, to: IndexPair): void {
    const { before, after } = this;
    const width = to.now - from.now + 1;
    // lengths[i * width + j] is the LCS length of before[from.old + i..] and after[from.now + j..].
    const lengths = new Uint32Array((to.old - from.old + 1) * width);
    const at = (old: number, now: number): number => lengths[(old - from.old) * width + now - from.now] ?? 0;
    for (let old = to.old - 1; old >= from.old; old--) {
      for (let now = to.now - 1; now >= from.now; now--) {
        lengths[(old - from.old) * width + now - from.now] =
          before[old] === after[now] ? at(old + 1, now + 1) + 1 : Math.max(at(old + 1, now), at(old, now + 1));
      }
    }
    let [old, now, removed, added] = [from.old, from.now, 0, 0];
    while (old < to.old || now < to.now) {
      if (old < to.old && now < to.now && before[old] === after[now]) {
        this.#replace(removed, added);
        this.steps.push('keep');
        removed = added = 0;
        old++;
        now++;
      } else if (now >= to.now || (old < to.old && at(old + 1, now) >= at(old, now + 1))) {
        removed++;
        old++;
      } else {
        added++;
        now++;
      }
    }
    this.#replace(removed, added);
  }

  #replace(removed: number, added: number): void {
    const both = Math.min(removed, added);
    for (let index = 0; index < both; index++) this.steps.push('change');
    for (let index = both; index < removed; index++) this.steps.push('remove');
    for (let index = both; index < added; index++) this.steps.push('add');
  }
}

function indexesOfUnique(items: readonly number[], start: number, end: number): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>();
  for (let at = start; at < end; at++) indexes.set(items[at] ?? 0, indexes.has(items[at] ?? 0) ? -1 : at);
  for (const [item, at] of indexes) if (at < 0) indexes.delete(item);
  return indexes;
}

/**
 * The longest subsequence in which `old` also increases (patience sorting): each pair goes on the leftmost pile whose
 * top is not smaller.
 */
function longestIncreasing(pairs: readonly IndexPair[]): readonly IndexPair[] {
  const tops: number[] = [];
  const previous = new Int32Array(pairs.length);
  const oldAt = (index: number | undefined): number => (index === undefined ? -1 : (pairs[index]?.old ?? -1));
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
