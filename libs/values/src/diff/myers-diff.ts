/** An index into each sequence. */
export interface IndexPair {
  readonly oldIndex: number;
  readonly newIndex: number;
}

export interface MyersResult {
  /** The pairs of matching items, or undefined if there are too many edits. */
  readonly pairs: readonly IndexPair[] | undefined;
  readonly work: number;
}

const unreachable = -1;
/** Skipping equal items is much cheaper than extending a path. */
const equalItemsPerStep = 16;

/**
 * Finds the items that remain under the shortest edit script (Myers 1986, "An O(ND) Difference Algorithm"). It is fast
 * for similar sequences of any length. `maxWork` bounds both time and memory.
 */
export function myersDiff(before: readonly number[], after: readonly number[], maxWork: number): MyersResult {
  const [beforeLength, afterLength] = [before.length, after.length];
  /** For each edit count, the furthest index into `before` reached on each diagonal (old index minus new index). */
  const rows: Int32Array[] = [];
  let work = 0;
  for (let edits = 0; work + edits < maxWork; edits++) {
    const row = new Int32Array(edits + 1);
    rows.push(row);
    for (let step = 0; step <= edits; step++) {
      const diagonal = 2 * step - edits;
      let oldIndex = edits === 0 ? 0 : predecessor(rows[edits - 1], step, diagonal, beforeLength, afterLength).oldIndex;
      const start = oldIndex;
      if (oldIndex >= 0)
        while (
          oldIndex < beforeLength &&
          oldIndex - diagonal < afterLength &&
          before[oldIndex] === after[oldIndex - diagonal]
        )
          oldIndex++;
      row[step] = oldIndex;
      work += 1 + Math.floor((oldIndex - start) / equalItemsPerStep);
      if (oldIndex === beforeLength && oldIndex - diagonal === afterLength)
        return { pairs: pairsOf(rows, beforeLength, afterLength), work };
      if (work >= maxWork) return { pairs: undefined, work: maxWork };
    }
  }
  return { pairs: undefined, work };
}

/** Where the furthest path with one edit fewer enters this diagonal, through either a removal or an addition. */
function predecessor(
  row: Int32Array | undefined,
  step: number,
  diagonal: number,
  beforeLength: number,
  afterLength: number,
): { readonly oldIndex: number; readonly step: number } {
  const [left, right] = [row?.[step - 1] ?? unreachable, row?.[step] ?? unreachable];
  const byRemoval = left >= 0 && left < beforeLength ? left + 1 : unreachable;
  const byAddition = right >= 0 && right - diagonal <= afterLength ? right : unreachable;
  return byRemoval > byAddition ? { oldIndex: byRemoval, step: step - 1 } : { oldIndex: byAddition, step };
}

function pairsOf(rows: readonly Int32Array[], beforeLength: number, afterLength: number): readonly IndexPair[] {
  const pairs: IndexPair[] = [];
  let [oldIndex, step] = [beforeLength, 0];
  for (let edits = rows.length - 1; edits >= 0; edits--) {
    const diagonal = edits === rows.length - 1 ? beforeLength - afterLength : 2 * step - edits;
    step = (diagonal + edits) / 2;
    const entry =
      edits === 0 ? { oldIndex: 0, step: 0 } : predecessor(rows[edits - 1], step, diagonal, beforeLength, afterLength);
    for (; oldIndex > entry.oldIndex; oldIndex--)
      pairs.push({ oldIndex: oldIndex - 1, newIndex: oldIndex - 1 - diagonal });
    if (edits > 0) oldIndex = rows[edits - 1]?.[entry.step] ?? 0;
    step = entry.step;
  }
  return pairs.reverse();
}
