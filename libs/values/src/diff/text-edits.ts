// Compares texts by lines in a time that is bounded for any input, because the state machine does so for writes to a
// text that holds temporary lines. All texts here end with a line feed, and all offsets are at the start of a line.
import { lineEdits, splitLines } from './line-diff';

/** Replaces the characters from `start` up to `end` by `text`. The edits of a list are sorted and do not overlap. */
export interface TextEdit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Up to this number of lines in both texts, from the first difference to the last, all of them are aligned. */
const maxAlignedLines = 6_000;
/** In a longer range, the number of added and removed lines that `search` can find. */
const maxDistance = 150;
/** Bounds the time of `search` if many lines are equal. */
const maxComparedCharacters = 32 * 1024 ** 2;
export const maxEdits = 1_000;

/** Returns the edits that turn one text into another. Beyond the limits above, one edit spans all differences. */
export function textEdits(before: string, after: string): readonly TextEdit[] {
  if (before === after) return [];
  const start = equalLinesLength(before, 0, after, 0);
  const suffix = equalSuffixLength(before.slice(start), after.slice(start));
  const [removed, added] = [before.slice(start, before.length - suffix), after.slice(start, after.length - suffix)];
  const whole = [{ start: 0, end: removed.length, text: added }];
  const isSmall = countLines(removed, maxAlignedLines) + countLines(added, maxAlignedLines) <= maxAlignedLines;
  // A pure insertion or removal is one edit. Otherwise a short range is aligned by lines, and a long one is searched.
  const edits = removed === '' || added === '' ? whole : isSmall ? alignLines(removed, added) : search(removed, added);
  return (edits && edits.length <= maxEdits ? edits : whole).map((edit) => moveEdit(edit, start));
}

export const moveEdit = ({ start, end, text }: TextEdit, by: number): TextEdit => ({
  start: start + by,
  end: end + by,
  text,
});

export const growthOf = ({ start, end, text }: TextEdit): number => text.length - (end - start);

export function applyEdits(before: string, edits: readonly TextEdit[]): string {
  const parts = edits.flatMap(({ start, text }, index) => [before.slice(edits[index - 1]?.end ?? 0, start), text]);
  return parts.join('') + before.slice(edits.at(-1)?.end ?? 0);
}

/** Returns the edits that turn the edited text back into `before`. */
export function invertEdits(before: string, edits: readonly TextEdit[]): readonly TextEdit[] {
  let shift = 0;
  return edits.map((edit) => {
    const start = edit.start + shift;
    shift += growthOf(edit);
    return { start, end: start + edit.text.length, text: before.slice(edit.start, edit.end) };
  });
}

/** Stops counting above `limit`. */
export function countLines(text: string, limit = Infinity): number {
  let count = 0;
  for (let offset = 0; offset < text.length && count <= limit; count++) offset = nextLine(text, offset);
  return count;
}

export const nextLine = (text: string, offset: number): number => text.indexOf('\n', offset) + 1 || text.length;

/**
 * Returns for how many characters, up to `limit`, two texts are equal. Compares slices of doubling and then halving
 * size, which is far faster than comparing characters.
 */
function matchLength(limit: number, isEqual: (from: number, to: number) => boolean): number {
  let [length, size] = [0, 1];
  for (; length + size <= limit && isEqual(length, length + size); size *= 2) length += size;
  for (size >>= 1; size > 0; size >>= 1) if (length + size <= limit && isEqual(length, length + size)) length += size;
  return length;
}

/** The length of the equal lines from these offsets on. */
function equalLinesLength(a: string, aStart: number, b: string, bStart: number): number {
  const length = matchLength(
    Math.min(a.length - aStart, b.length - bStart),
    (from, to) => a.slice(aStart + from, aStart + to) === b.slice(bStart + from, bStart + to),
  );
  return a.slice(aStart, aStart + length).lastIndexOf('\n') + 1;
}

function equalSuffixLength(a: string, b: string): number {
  const length = matchLength(
    Math.min(a.length, b.length),
    (from, to) => a.slice(a.length - to, a.length - from) === b.slice(b.length - to, b.length - from),
  );
  const isWholeLines = [a, b].every((text) => (text[text.length - length - 1] ?? '\n') === '\n');
  return isWholeLines ? length : a.length - nextLine(a, a.length - length);
}

function alignLines(before: string, after: string): readonly TextEdit[] {
  const [beforeLines, afterLines] = [splitLines(before), splitLines(after)];
  const offsets = [0];
  for (const line of beforeLines) offsets.push((offsets.at(-1) ?? 0) + line.length);
  return lineEdits(beforeLines, afterLines).map(({ start, end, newStart, newEnd }) => ({
    start: offsets[start] ?? 0,
    end: offsets[end] ?? 0,
    text: afterLines.slice(newStart, newEnd).join(''),
  }));
}

/**
 * The last step of a path through both texts: one added or removed line, followed by equal lines. Those run from `from`
 * to `to` in the old text, and from `newFrom` to `newTo` in the new one.
 */
interface Path {
  readonly previous: Path | undefined;
  readonly from: number;
  readonly newFrom: number;
  readonly to: number;
  readonly newTo: number;
}

/** Myers' algorithm on offsets, which never splits the texts into lines. Returns undefined if they differ too much. */
function search(before: string, after: string): readonly TextEdit[] | undefined {
  let compared = 0;
  // `paths[n]` is the path that gets furthest with the current number of steps, of which `n` are removals.
  let paths: readonly (Path | undefined)[] = [{ previous: undefined, from: 0, newFrom: 0, to: 0, newTo: 0 }];
  for (let distance = 1; distance <= maxDistance; distance++) {
    const longer: (Path | undefined)[] = [];
    for (let step = 0; step <= distance; step++) {
      // Extend `left` by a removal or `right` by an addition, whichever gets further in `before`. -1 means impossible.
      const [left, right] = [paths[step - 1], paths[step]];
      const byRemoval = left && left.to < before.length ? nextLine(before, left.to) : -1;
      const byAddition = right && right.newTo < after.length ? right.to : -1;
      const [from, previous] = byRemoval > byAddition ? [byRemoval, left] : [byAddition, right];
      if (from < 0 || !previous) continue;
      const newFrom = previous === left ? previous.newTo : nextLine(after, previous.newTo);
      const [line, newLine] = [nextLine(before, from) - from, nextLine(after, newFrom) - newFrom];
      const isEqual = line === newLine && before.slice(from, from + line) === after.slice(newFrom, newFrom + line);
      const length = isEqual ? equalLinesLength(before, from, after, newFrom) : 0;
      const path = (longer[step] = { previous, from, newFrom, to: from + length, newTo: newFrom + length });
      if (path.to === before.length && path.newTo === after.length) return editsAlong(path, after);
      compared += line + newLine + length;
      if (compared > maxComparedCharacters) return undefined;
    }
    paths = longer;
  }
  return undefined;
}

/** Walks a path backwards. Steps without equal lines between them become one edit. */
function editsAlong(last: Path, after: string): readonly TextEdit[] {
  const edits: TextEdit[] = [];
  for (let [path, end] = [last.previous, last]; path; path = path.previous) {
    if (path.previous && path.from === path.to) continue;
    edits.push({ start: path.to, end: end.from, text: after.slice(path.newTo, end.newFrom) });
    end = path;
  }
  return edits.reverse();
}
