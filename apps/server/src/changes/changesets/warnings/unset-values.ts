// A temporary change owns some values as a unit, such as an object that it added. A write to one part takes over the
// whole unit, so the other parts lose their expiry although the write does not set them.
import {
  appendToken,
  applyInverse,
  fieldOf,
  hasFields,
  isJsonArray,
  lineEdits,
  maxQuotedLength,
  mergesByLines,
  parseContent,
  parseInverse,
  rebaseInverse,
  shorten,
  splitLines,
  StructuralIds,
  textOf,
} from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import type { TakeoverInput } from '../temporary-paths';

/** A value without the temporary change, with it, and after the write. */
type Versions<Value = MaybeJson> = readonly [original: Value, before: Value, after: Value];

/** Returns the path of the first temporary value that the write takes over without changing or naming it, or null. */
export function findUnsetPath({ inverse, writtenPaths, ...contents }: TakeoverInput): string | null {
  const before = parseContent(contents.before);
  const after = parseContent(contents.after);
  const { overwritten } = rebaseInverse(parseInverse(inverse), before, after, writtenPaths);
  const original = applyInverse(overwritten, before);
  const [path] = new UnsetValues(new Set(writtenPaths)).find([original, before, after], '');
  return path === undefined ? null : shorten(path, maxQuotedLength);
}

class UnsetValues {
  readonly #ids = new StructuralIds();

  constructor(private readonly writtenPaths: ReadonlySet<string>) {}

  *find([original, before, after]: Versions, pointer: string): Generator<string, void> {
    if (this.writtenPaths.has(pointer) || this.#ids.isSame(original, before)) return;
    if (hasFields(before) && hasFields(after)) {
      const names = new Set([...Object.keys(before), ...(hasFields(original) ? Object.keys(original) : [])]);
      for (const name of names)
        yield* this.find(
          [fieldOf(original, name), fieldOf(before, name), fieldOf(after, name)],
          appendToken(pointer, name),
        );
    } else if (isJsonArray(before) && isJsonArray(after)) {
      yield* this.#findInList([isJsonArray(original) ? original : [], before, after], pointer);
    } else if (this.#ids.isSame(before, after)) {
      yield pointer;
    } else if (pointer === '' && mergesByLines(before, after)) {
      const unsetLines = this.#findInList([linesOf(original), linesOf(before), linesOf(after)], pointer);
      if (!unsetLines.next().done) yield pointer;
    }
  }

  *#findInList([original, before, after]: Versions<List>, pointer: string): Generator<string, void> {
    const afterIndexes = this.#align(before, after);
    const originalIndexes = this.#align(before, original);
    for (const [index, afterIndex] of afterIndexes) {
      const originalIndex = originalIndexes.get(index);
      const originalEntry = originalIndex === undefined ? undefined : original[originalIndex];
      yield* this.find([originalEntry, before[index], after[afterIndex]], appendToken(pointer, afterIndex));
    }
  }

  /** Maps the index of each entry that the other list keeps, or edits in place, to its index there. */
  #align(list: List, other: List): ReadonlyMap<number, number> {
    const edits = lineEdits(this.#ids.idsOf(list).map(String), this.#ids.idsOf(other).map(String));
    const indexes = new Map<number, number>();
    let index = 0;
    let shift = 0;
    for (const { start, end, newStart, newEnd } of edits) {
      const isInPlace = end - start === newEnd - newStart;
      for (; index < (isInPlace ? end : start); index++) indexes.set(index, index + shift);
      index = end;
      shift = newEnd - end;
    }
    for (; index < list.length; index++) indexes.set(index, index + shift);
    return indexes;
  }
}

type List = readonly JsonValue[];

const linesOf = (content: MaybeJson): List => splitLines(textOf(content) ?? '');
