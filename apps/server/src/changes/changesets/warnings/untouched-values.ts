// Finds a temporary value that a write makes permanent without touching it, so that the user can be warned.
//
// A temporary change owns some values as a unit, such as an object that it added, and a write to one part takes over
// the whole unit. For example, a temporary change adds `limits: { a: 1, b: 1 }`, and a write sets /limits/a to 2. Then
// /limits/b no longer expires either, although the write left it untouched.
import {
  appendToken,
  applyInverse,
  fieldOf,
  hasFields,
  isJsonArray,
  type JsonValue,
  lineEdits,
  maxQuotedLength,
  type MaybeJson,
  mergesByLines,
  parseContent,
  parseInverse,
  rebaseInverse,
  shorten,
  splitLines,
  StructuralIds,
  textOf,
} from '@config-guardian/values';
import type { TakeoverInput } from '../temporary-paths';

/** Three versions of the value at one path. Undefined means that there is no value. */
interface Versions<Value = MaybeJson> {
  /**
   * The value that the expiry would have restored, or `before` wherever the write takes nothing over. In the example,
   * it has no `limits`, so /limits/b differs from `before`, which shows that it loses its expiry.
   */
  readonly restored: Value;
  /** The value before the write, with the temporary change in effect. */
  readonly before: Value;
  readonly after: Value;
}

type List = readonly JsonValue[];

const rootPointer = '';

/**
 * Returns the path of the first untouched value that loses its expiry, or null. `inverse` holds the edits that undo the
 * temporary change at its expiry. `writtenPaths` are named by a patch, so they count as touched even if they are
 * unchanged.
 */
export function findUntouchedPath({ inverse, writtenPaths, ...contents }: TakeoverInput): string | null {
  const before = parseContent(contents.before);
  const after = parseContent(contents.after);
  // The write cancels the undo edits of the units that it takes over. Applying only those shows what no longer expires.
  const { overwritten: canceledUndoEdits } = rebaseInverse(parseInverse(inverse), before, after, writtenPaths);
  const restored = applyInverse(canceledUndoEdits, before);
  const search = new UntouchedValueSearch(new Set(writtenPaths));
  const [firstPath] = search.find({ restored, before, after }, rootPointer);
  return firstPath === undefined ? null : shorten(firstPath, maxQuotedLength);
}

class UntouchedValueSearch {
  /** Compares values deeply, by giving equal values the same ID. */
  readonly #ids = new StructuralIds();

  constructor(private readonly writtenPaths: ReadonlySet<string>) {}

  /** Yields the paths of the untouched values at or below `pointer` that lose their expiry. */
  *find({ restored, before, after }: Versions, pointer: string): Generator<string, void> {
    if (this.writtenPaths.has(pointer)) return;
    const losesExpiry = !this.#ids.isSame(restored, before);
    if (!losesExpiry) return;

    if (hasFields(before) && hasFields(after)) {
      yield* this.#findInObject({ restored, before, after }, pointer);
    } else if (isJsonArray(before) && isJsonArray(after)) {
      yield* this.#findInList({ restored: isJsonArray(restored) ? restored : [], before, after }, pointer);
    } else if (this.#ids.isSame(before, after)) {
      // This is a result: a single value that loses its expiry, although the write leaves it as it is.
      yield pointer;
    } else if (pointer === rootPointer && this.#isTextWithUntouchedLine({ restored, before, after })) {
      // A line has no JSON Pointer, so the whole config is reported.
      yield rootPointer;
    }
  }

  *#findInObject({ restored, before, after }: Versions, pointer: string): Generator<string, void> {
    // A field that only `restored` has was removed temporarily, and that removal can lose its expiry too.
    const names = new Set([...fieldNamesOf(before), ...fieldNamesOf(restored)]);
    for (const name of names) {
      const field = { restored: fieldOf(restored, name), before: fieldOf(before, name), after: fieldOf(after, name) };
      yield* this.find(field, appendToken(pointer, name));
    }
  }

  /** Insertions and removals shift entries, so one entry can have a different index in each version. */
  *#findInList({ restored, before, after }: Versions<List>, pointer: string): Generator<string, void> {
    const afterIndexes = this.#matchIndexes(before, after);
    const restoredIndexes = this.#matchIndexes(before, restored);
    for (const [beforeIndex, afterIndex] of afterIndexes) {
      const restoredIndex = restoredIndexes.get(beforeIndex);
      const restoredEntry = restoredIndex === undefined ? undefined : restored[restoredIndex];
      const entry = { restored: restoredEntry, before: before[beforeIndex], after: after[afterIndex] };
      yield* this.find(entry, appendToken(pointer, afterIndex));
    }
  }

  /** A config that is a text with several lines is searched as a list of lines. */
  #isTextWithUntouchedLine({ restored, before, after }: Versions): boolean {
    if (!mergesByLines(before, after)) return false;
    const lines = { restored: linesOf(restored), before: linesOf(before), after: linesOf(after) };
    const [firstPath] = this.#findInList(lines, rootPointer);
    return firstPath !== undefined;
  }

  /**
   * Maps the index of each entry in `list` to its index in `other`, and omits removed entries.
   * From [a, b, c] to [b, x], a is removed, b moves (1 → 0), and c is edited into x (2 → 1).
   * A block that is replaced by one of the same length is matched by position. Otherwise, it counts as removed.
   */
  #matchIndexes(list: List, other: List): ReadonlyMap<number, number> {
    const indexes = new Map<number, number>();
    const matchRange = (start: number, end: number, otherStart: number): void => {
      for (let offset = 0; start + offset < end; offset++) indexes.set(start + offset, otherStart + offset);
    };
    // A line diff can compare lists if each entry's ID stands for a line.
    const toLines = (entries: List): readonly string[] => this.#ids.idsOf(entries).map(String);

    // Each edit replaces `start..end` of `list` with `newStart..newEnd` of `other`. The entries between edits are
    // equal.
    let previousEdit = { end: 0, newEnd: 0 };
    for (const edit of lineEdits(toLines(list), toLines(other))) {
      matchRange(previousEdit.end, edit.start, previousEdit.newEnd);
      const keepsLength = edit.end - edit.start === edit.newEnd - edit.newStart;
      if (keepsLength) matchRange(edit.start, edit.end, edit.newStart);
      previousEdit = edit;
    }
    matchRange(previousEdit.end, list.length, previousEdit.newEnd);
    return indexes;
  }
}

const fieldNamesOf = (value: MaybeJson): readonly string[] => (hasFields(value) ? Object.keys(value) : []);

const linesOf = (content: MaybeJson): List => splitLines(textOf(content) ?? '');
