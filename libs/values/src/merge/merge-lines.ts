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
  /** The paths of the lines in their text that we have changed in the same way. See `linesPath`. */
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

/** The lines of our text and of theirs. */
type Sides = readonly [ours: readonly string[], theirs: readonly string[]];
const ourSide = 0;
const theirSide = 1;

/** A zero-based range of base lines. The end is exclusive. */
type LineRange = Pick<LineEdit, 'start' | 'end'>;
type RangeTest = (range: LineRange) => boolean;

/** An edit of the base text. `side` is an index into `Sides`. */
interface SideEdit extends LineEdit {
  readonly side: typeof ourSide | typeof theirSide;
}

/** Edits that are merged, or conflict, as one unit. Together they cover the base lines from `start` to `end`. */
interface EditGroup {
  start: number;
  end: number;
  endsWithInsertion: boolean;
  readonly edits: SideEdit[];
}

const growthOf = ({ start, end, newStart, newEnd }: LineEdit): number => newEnd - newStart - (end - start);

const isInsertion = ({ start, end }: LineRange): boolean => start === end;

/** Whether the edits touch, and one adds lines while the other removes some. */
const addsAtRemoval = (first: LineEdit | undefined, second: LineEdit): boolean =>
  first?.end === second.start && growthOf(first) * growthOf(second) < 0;

/**
 * Three-way merge of texts by lines. Edits conflict if they overlap, or if one inserts lines directly next to the
 * other, because their order is then unclear. Unlike in git, replacements of adjacent lines do not conflict. Edits of
 * PEM blocks always conflict, unless they are the same.
 */
export function mergeLines(base: string, ours: string, theirs: string, options: MergeOptions = {}): MergedLines {
  const baseLines = splitLines(base);
  const sides: Sides = [splitLines(ours), splitLines(theirs)];
  const edits = findEdits(baseLines, sides, options);
  const isInPem = createPemTest(base);
  const groups = groupEdits(edits, sides, isInPem, options);
  return mergeGroups(groups, baseLines, sides, isInPem);
}

/** Returns the edits of both sides in order. For the same range, their edit comes first. */
function findEdits(baseLines: readonly string[], sides: Sides, { overwrites }: MergeOptions): readonly SideEdit[] {
  return ([theirSide, ourSide] as const)
    .flatMap((side) =>
      lineEdits(baseLines, sides[side])
        .flatMap((edit) => (overwrites ? toSingleLines(edit, baseLines.length) : [edit]))
        .map((edit): SideEdit => ({ ...edit, side })),
    )
    .sort((a, b) => a.start - b.start || a.end - b.end);
}

/** Returns a function that tells whether a range overlaps the PEM blocks (certificates and keys) of the base text. */
function createPemTest(base: string): RangeTest {
  const pem = pemRange(base);
  const [pemStart = 0, pemEnd = 0] = pem
    ? [pem.start, pem.end].map((offset) => splitLines(base.slice(0, offset)).length)
    : [];
  return ({ start, end }) => start < pemEnd && end > pemStart;
}

/** Groups the edits that may conflict, by the rules of `mergeLines` and `MergeOptions`. */
function groupEdits(
  edits: readonly SideEdit[],
  sides: Sides,
  isInPem: RangeTest,
  { overwrites, guardsRemovals }: MergeOptions,
): readonly EditGroup[] {
  const newTextOf = ({ side, newStart, newEnd }: SideEdit): string => sides[side].slice(newStart, newEnd).join('');
  const joinsAtEnd = (group: EditGroup, edit: SideEdit): boolean => {
    if (edit.start !== group.end) return false;
    if (!overwrites) return isInsertion(edit) || group.endsWithInsertion;
    // Both insertions at one position are kept, unless they are the same.
    return group.edits.some((other) => other.start === edit.end && newTextOf(other) === newTextOf(edit));
  };
  const groups: EditGroup[] = [];
  const lastEditBySide: LineEdit[] = [];
  for (const edit of edits) {
    const otherSide = edit.side === ourSide ? theirSide : ourSide;
    const isAtRemoval = guardsRemovals === true && addsAtRemoval(lastEditBySide[otherSide], edit);
    lastEditBySide[edit.side] = edit;
    const group = groups.at(-1);
    // `joinsAtEnd` comes last, because it scans the group, which in PEM blocks can hold an edit for every line.
    const joinsGroup =
      group !== undefined &&
      (edit.start < group.end || isAtRemoval || (isInPem(group) && isInPem(edit)) || joinsAtEnd(group, edit));
    if (joinsGroup) {
      if (edit.end >= group.end) [group.end, group.endsWithInsertion] = [edit.end, isInsertion(edit)];
      group.edits.push(edit);
    } else groups.push({ start: edit.start, end: edit.end, endsWithInsertion: isInsertion(edit), edits: [edit] });
  }
  return groups;
}

/** Returns one side's version of the base lines that the group covers, or undefined if it has no edit there. */
function linesInGroup(group: EditGroup, sides: Sides, side: SideEdit['side']): readonly string[] | undefined {
  const own = group.edits.filter((edit) => edit.side === side);
  const [first, last] = [own[0], own.at(-1)];
  if (!first || !last) return undefined;
  return sides[side].slice(first.newStart - (first.start - group.start), last.newEnd + (group.end - last.end));
}

/** Builds the merged text from the unchanged base lines and one version of each group. */
function mergeGroups(
  groups: readonly EditGroup[],
  baseLines: readonly string[],
  sides: Sides,
  isInPem: RangeTest,
): MergedLines {
  const conflicts: LineConflict[] = [];
  const agreedPaths: string[] = [];
  let text = '';
  let lineCount = 0;
  // The end of the previous group: as a line of the base text, and as a character offset in their text.
  let [position, theirOffset] = [0, 0];
  for (const group of groups) {
    const ourLines = linesInGroup(group, sides, ourSide);
    const theirLines = linesInGroup(group, sides, theirSide);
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
    // The paths use the offsets of line-inverse.ts, in which the last line always ends with a line feed.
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

/**
 * Splits an edit into one per line if it keeps the number of lines. The replacement of a whole text stays one edit. It
 * need not cover the last line, which can be the empty one that `mergePreferringOurs` adds.
 */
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
