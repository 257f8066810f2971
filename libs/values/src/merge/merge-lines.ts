import { type LineEdit, lineEdits, splitLines } from '../diff/line-diff';
import type { JsonValue } from '../json/json-value';
import { textOf } from '../json/templates';
import { linesPath } from './line-inverse';
import type { MergeSides } from './merge-documents';
import { mergesByLines, pemRange, textLike } from './text-values';

/** Lines that both sides changed in different ways. */
export interface LineConflict {
  /** The one-based number of the first of these lines in the merged text. */
  readonly line: number;
  readonly ours: string;
  readonly theirs: string;
}

export interface MergedLines {
  /** Has our lines wherever there is a conflict. */
  readonly text: string;
  readonly conflicts: readonly LineConflict[];
  /** The paths of the lines in their text that we have changed in the same way. */
  readonly agreedPaths: readonly string[];
}

export interface MergeOptions {
  /**
   * Set if the result is used despite conflicts, so that they must cost as few of their lines as possible. Adjacent lines
   * are then compared one by one, and insertions at one position are both kept, theirs first.
   */
  readonly overwrites?: boolean;
  /** Lines that one side adds next to lines that the other removes conflict, because they may belong to that block. */
  readonly guardsRemovals?: boolean;
}

const growthOf = ({ start, end, newStart, newEnd }: LineEdit): number => newEnd - newStart - (end - start);

/** Whether the edits touch, and one adds lines while the other removes some. */
const addsAtRemoval = (first: LineEdit | undefined, second: LineEdit): boolean =>
  first?.end === second.start && growthOf(first) * growthOf(second) < 0;

/**
 * Three-way merge of texts by lines. Edits conflict if they overlap, or if one inserts lines directly next to the
 * other, because their order is then unclear. Unlike in git, replacements of adjacent lines do not conflict. Edits of
 * PEM blocks always conflict, unless they are the same.
 */
export function mergeLines(base: string, ours: string, theirs: string, options: MergeOptions = {}): MergedLines {
  const { overwrites, guardsRemovals } = options;
  const baseLines = splitLines(base);
  const sides = [splitLines(ours), splitLines(theirs)] as const;
  const edits = ([1, 0] as const)
    .flatMap((side) =>
      lineEdits(baseLines, sides[side])
        .flatMap((edit) => (overwrites ? toSingleLines(edit, baseLines.length) : [edit]))
        .map((edit) => ({ ...edit, side })),
    )
    .sort((a, b) => a.start - b.start || a.end - b.end);
  const pem = pemRange(base);
  const [pemStart = 0, pemEnd = 0] = pem
    ? [pem.start, pem.end].map((end) => splitLines(base.slice(0, end)).length)
    : [];
  const isInPem = ({ start, end }: { start: number; end: number }): boolean => start < pemEnd && end > pemStart;
  const linesOf = ({ side, newStart, newEnd }: (typeof edits)[number]): string =>
    sides[side].slice(newStart, newEnd).join('');
  const groups: { start: number; end: number; endsWithInsertion: boolean; edits: typeof edits }[] = [];
  const lastEditBySide: LineEdit[] = [];
  for (const edit of edits) {
    const isAtRemoval = guardsRemovals === true && addsAtRemoval(lastEditBySide[1 - edit.side], edit);
    lastEditBySide[edit.side] = edit;
    const group = groups.at(-1);
    const isInsertion = edit.start === edit.end;
    const isRepeated = (other: typeof edit): boolean => other.start === edit.end && linesOf(other) === linesOf(edit);
    // Not evaluated inside PEM blocks, whose group can hold an edit for every line.
    const touches = (): boolean =>
      edit.start === group?.end && (overwrites ? group.edits.some(isRepeated) : isInsertion || group.endsWithInsertion);
    if (group && (edit.start < group.end || isAtRemoval || (isInPem(group) && isInPem(edit)) || touches())) {
      if (edit.end >= group.end) [group.end, group.endsWithInsertion] = [edit.end, isInsertion];
      group.edits.push(edit);
    } else groups.push({ start: edit.start, end: edit.end, endsWithInsertion: isInsertion, edits: [edit] });
  }

  const conflicts: LineConflict[] = [];
  const agreedPaths: string[] = [];
  let [text, lineCount, position, theirOffset] = ['', 0, 0, 0];
  for (const group of groups) {
    const [ourLines, theirLines] = sides.map((lines, side) => {
      const own = group.edits.filter((edit) => edit.side === side);
      const [first, last] = [own[0], own.at(-1)];
      return (
        first && last && lines.slice(first.newStart - first.start + group.start, last.newEnd + group.end - last.end)
      );
    });
    const unchanged = baseLines.slice(position, group.start).join('');
    text += unchanged;
    lineCount += group.start - position;
    const keepsPositions = group.edits.every(({ start, end, newStart, newEnd }) => end - start === newEnd - newStart);
    const combined =
      ourLines && theirLines && keepsPositions && !isInPem(group)
        ? combineLines(baseLines.slice(group.start, group.end), ourLines, theirLines)
        : undefined;
    const chosen = combined ?? ourLines ?? theirLines ?? [];
    const [chosenText, theirText] = [chosen.join(''), theirLines?.join('')];
    if (!combined && theirText !== undefined && theirText !== chosenText)
      conflicts.push({ line: lineCount + 1, ours: chosenText, theirs: theirText });
    const start = theirOffset + unchanged.length;
    theirOffset = start + (theirText ?? baseLines.slice(group.start, group.end).join('')).length;
    // In an inverse, a last line without a line feed has one.
    const end = theirOffset + (chosenText === '' || chosenText.endsWith('\n') ? 0 : 1);
    if (ourLines && theirText === chosenText) agreedPaths.push(linesPath({ start, end }));
    text += chosenText;
    lineCount += chosen.length;
    position = group.end;
  }
  return { text: text + baseLines.slice(position).join(''), conflicts, agreedPaths };
}

/** Merges runs of the same length line by line. Returns undefined if both sides changed a line in different ways. */
function combineLines(
  base: readonly string[],
  ours: readonly string[],
  theirs: readonly string[],
): readonly string[] | undefined {
  const merged = ours.map((line, n) => (line === base[n] ? (theirs[n] ?? line) : line));
  return theirs.every((line, n) => line === base[n] || line === merged[n]) ? merged : undefined;
}

/** The replacement of a whole text, whose last line is the empty one that `mergePreferringOurs` adds, stays one edit. */
function toSingleLines(edit: LineEdit, lineCount: number): readonly LineEdit[] {
  const { start, end, newStart, newEnd } = edit;
  if (end - start !== newEnd - newStart || (start === 0 && end >= lineCount - 1)) return [edit];
  return Array.from({ length: end - start }, (_, n) => ({
    start: start + n,
    end: start + n + 1,
    newStart: newStart + n,
    newEnd: newStart + n + 1,
  }));
}

/** Merges texts despite conflicts. Our side wins each conflicting line, and their other lines are still applied. */
export function mergePreferringOurs(
  base: string,
  ours: string,
  theirs: string,
  options: MergeOptions = {},
): MergedLines {
  // Without a last line feed, a line that one side appends could be joined to the other side's last line.
  const merged = mergeLines(`${base}\n`, `${ours}\n`, `${theirs}\n`, { ...options, overwrites: true });
  return { ...merged, text: merged.text.slice(0, -1) };
}

/** Merges whole contents by lines. Returns undefined unless they are all strings or all templates, with a line feed. */
export function mergeTextContents(
  { base, ours, theirs }: MergeSides,
  options: MergeOptions = {},
): ({ readonly content: JsonValue } & Omit<MergedLines, 'text'>) | undefined {
  if (!mergesByLines(base, ours, theirs)) return undefined;
  const merge = options.overwrites ? mergePreferringOurs : mergeLines;
  const { text, ...merged } = merge(textOf(base) ?? '', textOf(ours) ?? '', textOf(theirs) ?? '', options);
  return { content: textLike(base, text), ...merged };
}
