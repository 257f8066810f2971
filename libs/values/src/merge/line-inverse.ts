// The inverse of a change to a text is a list of edits of the current text, so a temporary change owns only its lines.
import { splitLines } from '../diff/line-diff';
import {
  applyEdits,
  countLines,
  growthOf,
  invertEdits,
  maxEdits,
  moveEdit,
  nextLine,
  textEdits,
} from '../diff/text-edits';
import type { TextEdit } from '../diff/text-edits';
import type { JsonValue } from '../json/json-value';
import { textOf } from '../json/templates';
import type { MaybeJson } from './merge-documents';
import { pemRange, textLike } from './text-values';

/** `value` holds the earlier lines. In a template it is a template too, so the secrets that it names can be found. */
export interface LineInverse {
  readonly lines: readonly { readonly start: number; readonly end: number; readonly value: JsonValue }[];
}

type Edits = readonly TextEdit[];
type Range = Pick<TextEdit, 'start' | 'end'>;

/** Offsets refer to the text with one more line feed, so that appending a line never changes the one before it. */
const terminated = (content: MaybeJson): string => `${textOf(content) ?? ''}\n`;

const editsOf = ({ lines }: LineInverse): Edits =>
  lines.map(({ start, end, value }) => ({ start, end, text: textOf(value) ?? '' }));

const toInverse = (edits: Edits, like: MaybeJson): LineInverse | undefined =>
  edits.length === 0
    ? undefined
    : { lines: edits.map(({ start, end, text }) => ({ start, end, value: textLike(like, text) })) };

/** An empty range overlaps another only strictly inside it. */
const overlaps = (a: Range, b: Range): boolean => a.start < b.end && b.start < a.end;

const byPosition = (a: Range, b: Range): number => a.start - b.start || a.end - b.end;

/** Returns the index of the first range that ends after the offset. */
function indexAfter(ranges: readonly Range[], offset: number): number {
  let [low, high] = [0, ranges.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[middle]?.end ?? 0) > offset) high = middle;
    else low = middle + 1;
  }
  return low;
}

function findOverlap<Found extends Range>(ranges: readonly Found[], range: Range): Found | undefined {
  const found = ranges[indexAfter(ranges, range.start)];
  return found && overlaps(found, range) ? found : undefined;
}

export const applyLineInverse = (inverse: LineInverse, current: MaybeJson): JsonValue =>
  textLike(inverse.lines[0]?.value, applyEdits(terminated(current), editsOf(inverse)).slice(0, -1));

/** Combines inverses of the same text. Where they overlap, the first one wins. */
export const combineLineInverses = (inverses: readonly LineInverse[]): LineInverse => ({
  lines: inverses.reduce<LineInverse['lines']>(
    (combined, { lines }) => [...combined, ...lines.filter((edit) => !findOverlap(combined, edit))].sort(byPosition),
    [],
  ),
});

/** The number of lines that one write may try to slide its edits by, and that it may search for moved lines. */
const maxExaminedLines = 10_000;

/** A write to a text. It is compared once, however many inverses are carried across it. */
export class TextWrite {
  readonly #before: string;
  readonly #edits: Edits;
  /** The offset that each edit, and the text after the last one, moves by. */
  readonly #shifts = [0];
  /** The PEM blocks, if the write changes them. */
  readonly #pem: Range | undefined;
  #movedLines: ReadonlyMap<string, number> | undefined;

  /**
   * `owners` are the inverses that will be carried across the write. `applied` is an inverse that the write may have
   * applied. Both tell which of several equal lines the write has added or removed.
   */
  constructor(
    private readonly content: MaybeJson,
    after: MaybeJson,
    owners: readonly LineInverse[] = [],
    applied?: LineInverse,
  ) {
    const before = (this.#before = terminated(content));
    const owned = editsOf(combineLineInverses(owners));
    this.#edits =
      applied && textOf(applyLineInverse(applied, content)) === textOf(after)
        ? editsOf(applied)
        : toSingleLines(before, slideEdits(before, textEdits(before, terminated(after)), owned));
    for (const edit of this.#edits) this.#shifts.push((this.#shifts.at(-1) ?? 0) + growthOf(edit));
    const pem = pemRange(before);
    this.#pem = pem && findOverlap(this.#edits, pem) && pem;
  }

  get inverse(): LineInverse | undefined {
    return toInverse(invertEdits(this.#before, this.#edits), this.content);
  }

  /** Splits an inverse of the text before the write. `conflicts` are offsets in the text after it. */
  split(inverse: LineInverse, after: MaybeJson) {
    const [remaining, overwritten, conflicts]: [TextEdit[], TextEdit[], number[]] = [[], [], []];
    const text = terminated(after);
    const hasText = (offset: number, lines: string): boolean => text.slice(offset, offset + lines.length) === lines;
    for (const edit of editsOf(inverse)) {
      const index = indexAfter(this.#edits, edit.start);
      const [previous, next, shift = 0] = [this.#edits[index - 1], this.#edits[index], this.#shifts[index]];
      const isInPem = this.#pem !== undefined && overlaps(this.#pem, edit);
      const hit = next && overlaps(next, edit) ? next : undefined;
      // A write that adds removed lines again is next to their position, and so does not overlap it.
      const isAddedAgain =
        edit.start === edit.end &&
        ((previous?.end === edit.start &&
          previous.text !== '' &&
          hasText(edit.start + shift - edit.text.length, edit.text)) ||
          (next?.start === edit.start && next.text !== '' && hasText(edit.start + shift, edit.text)));
      const lines = this.#before.slice(edit.start, edit.end);
      const movedTo = hit && !isInPem ? this.#findMoved(lines.slice(0, nextLine(lines, 0))) : undefined;
      if (!hit && !isInPem && !isAddedAgain) remaining.push(moveEdit(edit, shift));
      else if (movedTo !== undefined && hasText(movedTo, lines)) remaining.push(moveEdit(edit, movedTo - edit.start));
      else {
        overwritten.push(edit);
        const isRemoved = hit?.text === '' && hit.start <= edit.start && hit.end >= edit.end;
        const isReplaced = hit?.start === edit.start && hit.end === edit.end && hit.text === edit.text;
        if (!isAddedAgain && !isReplaced && !(isRemoved && edit.text === ''))
          conflicts.push(Math.min(hit?.start ?? Infinity, edit.start) + shift);
      }
    }
    return {
      remaining: toInverse(remaining.sort(byPosition), after),
      overwritten: toInverse(overwritten, this.content),
      conflicts,
    };
  }

  /** Returns the new offset of a line that the write removed once and added once. */
  #findMoved(line: string): number | undefined {
    if (!this.#movedLines) {
      const added = uniqueLines(this.#edits.map((edit, index) => moveEdit(edit, this.#shifts[index] ?? 0)));
      const removed = uniqueLines(invertEdits(this.#before, this.#edits));
      this.#movedLines = new Map([...added].filter(([text, offset]) => offset >= 0 && (removed.get(text) ?? -1) >= 0));
    }
    return this.#movedLines.get(line);
  }
}

/** Maps the lines of edits to their offsets, or to -1 if they occur twice. Empty if there are too many. */
function uniqueLines(edits: Edits): ReadonlyMap<string, number> {
  const offsets = new Map<string, number>();
  let count = 0;
  for (const { start, text } of edits)
    for (let [from, to] = [0, nextLine(text, 0)]; from < text.length; [from, to] = [to, nextLine(text, to)]) {
      if (++count > maxExaminedLines) return new Map();
      const line = text.slice(from, to);
      offsets.set(line, offsets.has(line) ? -1 : start + from);
    }
  return offsets;
}

/**
 * Splits edits into one per line, unless they replace some lines by a different number of others. The replacement of a
 * whole text stays one edit, because its old and new lines are unrelated.
 */
function toSingleLines(before: string, edits: Edits): Edits {
  let budget = maxEdits - edits.length;
  return edits.flatMap((edit) => {
    const removed = before.slice(edit.start, edit.end);
    const [count, newCount] = [countLines(removed, budget), countLines(edit.text, budget)];
    const isWhole = edit.start === 0 && edit.end >= before.length - 1 && count > 0;
    if (newCount === 0 || newCount > budget || (count > 0 && count !== newCount) || isWhole) return [edit];
    budget -= newCount;
    let end = edit.start;
    return splitLines(edit.text).map((text) => ({
      start: end,
      end: (end = count > 0 ? nextLine(before, end) : end),
      text,
    }));
  });
}

/**
 * A block that starts or ends like its neighbor can be added or removed at several positions with the same result. This
 * picks one that does not cut into owned lines, or else removing those later would leave halves of two blocks.
 */
function slideEdits(before: string, edits: Edits, owned: Edits): Edits {
  const runs: Range[] = [];
  for (const { start, end } of owned)
    runs.push({ start: runs.at(-1)?.end === start ? (runs.pop()?.start ?? start) : start, end });
  let budget = maxExaminedLines;
  const slid: TextEdit[] = [];
  for (const [index, edit] of edits.entries()) {
    const [min, max] = [slid.at(-1)?.end ?? 0, edits[index + 1]?.start ?? before.length];
    const candidates = [edit];
    if (runs.length > 0 && (edit.text === '' || edit.start === edit.end))
      for (const slide of [slideUp, slideDown])
        for (
          let next = slide(before, edit);
          next && next.start >= min && next.end <= max && budget > 0;
          next = slide(before, next)
        ) {
          budget -= 1 + (next.text.length >> 8);
          candidates.push(next);
        }
    const removesRun = ({ start, end }: Range): boolean => {
      const run = findOverlap(runs, { start, end });
      return run?.start === start && run.end === end;
    };
    slid.push(candidates.find(removesRun) ?? candidates.find((candidate) => !findOverlap(runs, candidate)) ?? edit);
  }
  return slid;
}

function slideUp(before: string, { start, end, text }: TextEdit): TextEdit | undefined {
  const line = before.slice(start < 2 ? 0 : before.lastIndexOf('\n', start - 2) + 1, start);
  const block = text || before.slice(start, end);
  if (line === '' || !block.endsWith(line) || (block.at(-line.length - 1) ?? '\n') !== '\n') return undefined;
  return { start: start - line.length, end: end - line.length, text: text && line + text.slice(0, -line.length) };
}

function slideDown(before: string, { start, end, text }: TextEdit): TextEdit | undefined {
  const line = before.slice(end, nextLine(before, end));
  if (line === '' || !(text || before.slice(start, end)).startsWith(line)) return undefined;
  return { start: start + line.length, end: end + line.length, text: text && text.slice(line.length) + line };
}
