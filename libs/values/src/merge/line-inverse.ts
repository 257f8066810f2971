// The inverse of a change to a text is a list of edits of the current text, so a temporary change owns only its lines.
//
// Two kinds of edits meet here, both with character offsets into the text before a write. The owned edits are those of
// an inverse: they would undo an earlier change. The write's edits (`TextWrite.#edits`) lead to the text after it.
// `TextWrite.split` decides which owned edits remain after the write, and which the write has overwritten.
import { splitLines } from '../diff/line-diff';
import {
  applyEdits,
  countLines,
  growthOf,
  invertEdits,
  maxEdits,
  moveEdit,
  nextLine,
  type TextEdit,
  textEdits,
} from '../diff/text-edits';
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

/** An empty range at the edge of another one is next to it, not in it. */
function containsRange(ranges: readonly Range[], { start, end }: Range): boolean {
  const found = ranges[indexAfter(ranges, end - 1)];
  return found !== undefined && found.start <= start && (found.start === found.end || overlaps(found, { start, end }));
}

/** The path by which a write names the lines between two offsets of the text before it. */
export const linesPath = ({ start, end }: Range): string => `/${start}-${end}`;

/** Returns undefined if a path names the whole text. */
export function rangesOf(paths: readonly string[]): readonly Range[] | undefined {
  const matches = paths.map((path) => /^\/(\d+)-(\d+)$/.exec(path));
  if (matches.includes(null)) return undefined;
  return matches.map((match) => ({ start: Number(match?.[1]), end: Number(match?.[2]) }));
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
const maxExaminedLines = 2_000;

/** A write to a text. It is compared once, however many inverses are carried across it. */
export class TextWrite {
  readonly #before: string;
  readonly #edits: Edits;
  /** The offset that each edit, and the text after the last one, moves by. */
  readonly #shifts = [0];
  /** The range of the PEM blocks (certificates and keys), if the write changes them. They count as one value. */
  readonly #pem: Range | undefined;
  #changedLines: { readonly added: LineOffsets; readonly removed: LineOffsets } | undefined;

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

  /**
   * Splits an inverse of the text before the write. `written` are ranges of that text which the write has explicitly
   * set without changing them, and which count as overwritten too. `conflicts` are offsets in the text after the write.
   */
  split(inverse: LineInverse, after: MaybeJson, written: readonly Range[] = []) {
    const [remaining, overwritten, conflicts]: [TextEdit[], TextEdit[], number[]] = [[], [], []];
    const text = terminated(after);
    const owned = editsOf(inverse);
    const moves = new Map(toRuns(owned).flatMap((run) => this.#findMoves(run, text)));
    const addedAgain = new Map(owned.map((edit) => [edit, this.#findAddedAgain(edit, text)]));
    const restored = [...addedAgain.values()].filter((range) => range !== undefined);
    for (const edit of owned) {
      const index = indexAfter(this.#edits, edit.start);
      // `hit` is the write's edit that overlaps this one. `shift` is how far the write's earlier edits push it along.
      // `move` replaces `shift` if the write has moved the owned lines elsewhere.
      const [hit, shift = 0] = [findOverlap(this.#edits, edit), this.#shifts[index]];
      const isInPem = this.#pem !== undefined && overlaps(this.#pem, edit);
      const move = isInPem ? undefined : moves.get(edit);
      const moved = moveEdit(edit, move ?? shift);
      // A line that the change had moved is back in its place.
      const isMovedBack = move !== undefined && findOverlap(restored, moved) !== undefined;
      const isWritten = containsRange(written, edit);
      // The edit remains if the write has only moved its lines, or has left them alone.
      if (!isWritten && !isMovedBack && (move !== undefined || !(hit || isInPem || addedAgain.get(edit))))
        remaining.push(moved);
      else {
        overwritten.push(edit);
        const isRemoved = hit?.text === '' && hit.start <= edit.start && hit.end >= edit.end && !this.#mayBeAdded(edit);
        const isReplaced = hit?.start === edit.start && hit.end === edit.end && hit.text === edit.text;
        // There is no conflict if the write has done what the edit would do: added the removed lines again, moved the
        // lines back, replaced them by the earlier ones, or removed the added ones.
        if (!addedAgain.get(edit) && !isMovedBack && !isReplaced && !(isRemoved && edit.text === ''))
          conflicts.push(Math.min(hit?.start ?? Infinity, edit.start) + shift);
      }
    }
    // A block may seem to have moved onto an equal line that is owned already.
    const distinct: TextEdit[] = [];
    for (const edit of remaining.sort(byPosition))
      if (edit.start >= (distinct.at(-1)?.end ?? 0)) distinct.push(edit);
      else conflicts.push(edit.start);
    return { remaining: toInverse(distinct, after), overwritten: toInverse(overwritten, this.content), conflicts };
  }

  /** Returns where the write has added removed lines again. That is next to their position, and so does not overlap it. */
  #findAddedAgain({ start, end, text }: TextEdit, after: string): Range | undefined {
    if (start !== end) return undefined;
    const index = indexAfter(this.#edits, start);
    const [previous, next, offset] = [this.#edits[index - 1], this.#edits[index], start + (this.#shifts[index] ?? 0)];
    return [
      ...(previous?.end === start && previous.text !== '' ? [{ start: offset - text.length, end: offset }] : []),
      ...(next?.start === start && next.text !== '' ? [{ start: offset, end: offset + text.length }] : []),
    ].find((range) => after.slice(range.start, range.end) === text);
  }

  /**
   * Returns how far the write has moved adjacent owned lines, either as a block or each on its own. It follows all of
   * them or none, because a `}` that the write adds elsewhere does not belong to a block that it removes.
   */
  #findMoves(run: Edits, after: string): readonly (readonly [TextEdit, number])[] {
    const hits = run.filter((edit) => edit.start < edit.end && findOverlap(this.#edits, edit));
    const isAt = ({ start, end }: Range, move: number): boolean =>
      (start + move === 0 || after[start + move - 1] === '\n') &&
      after.slice(start + move, end + move) === this.#before.slice(start, end);
    const moves = hits.flatMap((edit) => {
      const { added, removed } = this.#lines;
      const line = this.#firstLineOf(edit);
      // A line has moved only if the write removes it exactly once and adds it exactly once.
      const offset = (removed?.get(line) ?? -1) < 0 ? -1 : (added?.get(line) ?? -1);
      return offset >= 0 && isAt(edit, offset - edit.start) ? [[edit, offset - edit.start] as const] : [];
    });
    const blockMove = moves[0]?.[1];
    if (blockMove !== undefined && isAt(rangeOf(run), blockMove)) return run.map((edit) => [edit, blockMove]);
    return moves.length === hits.length ? moves : [];
  }

  /** Whether the write may have added a removed line again, at a position that `#findMoves` cannot determine. */
  #mayBeAdded(range: Range): boolean {
    return this.#lines.added?.has(this.#firstLineOf(range)) ?? true;
  }

  #firstLineOf({ start }: Range): string {
    return this.#before.slice(start, nextLine(this.#before, start));
  }

  get #lines() {
    return (this.#changedLines ??= {
      added: offsetsOfLines(this.#edits.map((edit, index) => moveEdit(edit, this.#shifts[index] ?? 0))),
      removed: offsetsOfLines(invertEdits(this.#before, this.#edits)),
    });
  }
}

/** Groups edits that touch each other. */
function toRuns(edits: Edits): readonly Edits[] {
  const runs: TextEdit[][] = [];
  for (const edit of edits) {
    const run = runs.at(-1);
    if (run?.at(-1)?.end === edit.start) run.push(edit);
    else runs.push([edit]);
  }
  return runs;
}

const rangeOf = (run: Edits): Range => ({ start: run[0]?.start ?? 0, end: run.at(-1)?.end ?? 0 });

/** Maps lines to their offsets, or to -1 if they occur twice. Undefined if there are too many. */
type LineOffsets = ReadonlyMap<string, number> | undefined;

function offsetsOfLines(edits: Edits): LineOffsets {
  const offsets = new Map<string, number>();
  let count = 0;
  for (const { start, text } of edits)
    for (let [from, to] = [0, nextLine(text, 0)]; from < text.length; [from, to] = [to, nextLine(text, to)]) {
      if (++count > maxExaminedLines) return undefined;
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
  const runs = toRuns(owned).map(rangeOf);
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
          // Each slide copies the text, so every 256 characters cost as much as one more line.
          budget -= 1 + (next.text.length >> 8);
          candidates.push(next);
        }
    const removesRun = ({ start, end }: Range): boolean => {
      const run = findOverlap(runs, { start, end });
      return run?.start === start && run.end === end;
    };
    // Prefer a position that removes exactly one run of owned lines, and then one that overlaps none.
    slid.push(candidates.find(removesRun) ?? candidates.find((candidate) => !findOverlap(runs, candidate)) ?? edit);
  }
  return slid;
}

/** Returns the same insertion or removal one line higher, if the line above equals the last line of its block. */
function slideUp(before: string, { start, end, text }: TextEdit): TextEdit | undefined {
  const line = before.slice(start < 2 ? 0 : before.lastIndexOf('\n', start - 2) + 1, start);
  const block = text || before.slice(start, end);
  if (line === '' || !block.endsWith(line) || (block.at(-line.length - 1) ?? '\n') !== '\n') return undefined;
  return { start: start - line.length, end: end - line.length, text: text && line + text.slice(0, -line.length) };
}

/** Returns the same insertion or removal one line lower, if the line below equals the first line of its block. */
function slideDown(before: string, { start, end, text }: TextEdit): TextEdit | undefined {
  const line = before.slice(end, nextLine(before, end));
  if (line === '' || !(text || before.slice(start, end)).startsWith(line)) return undefined;
  return { start: start + line.length, end: end + line.length, text: text && text.slice(line.length) + line };
}
