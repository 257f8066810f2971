import { alignItems } from './item-alignment';

/** Splits a text after each line feed. The lines keep their endings, so joining them restores the text. */
export const splitLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** The lines `start` to `end` of one text become `newStart` to `newEnd` of another. Zero-based; ends are exclusive. */
export interface LineEdit {
  start: number;
  end: number;
  newStart: number;
  newEnd: number;
}

/** The number of table cells for an exact alignment. Beyond it, the alignment takes nearly linear time. */
const alignmentBudget = 250_000;

/** Returns the runs of lines that differ, in order. */
export function lineEdits(before: readonly string[], after: readonly string[]): readonly LineEdit[] {
  const ids = new Map<string, number>();
  const idOf = (line: string): number => ids.get(line) ?? ids.set(line, ids.size).size - 1;
  const [beforeIds, afterIds] = [before.map(idOf), after.map(idOf)];
  const edits: LineEdit[] = [];
  let [index, newIndex] = [0, 0];
  let edit: LineEdit | undefined;
  for (const step of alignItems(beforeIds, afterIds, alignmentBudget).steps) {
    if (step === 'keep' || (step === 'change' && beforeIds[index] === afterIds[newIndex])) edit = undefined;
    else if (!edit) edits.push((edit = { start: index, end: index, newStart: newIndex, newEnd: newIndex }));
    if (step !== 'add') index += 1;
    if (step !== 'remove') newIndex += 1;
    if (edit) [edit.end, edit.newEnd] = [index, newIndex];
  }
  return edits;
}

/** A hunk of a unified diff. */
export interface LineHunk {
  /** The one-based number of the hunk's first line in the old text. */
  readonly beforeLine: number;
  /** The one-based number of the hunk's first line in the new text. */
  readonly afterLine: number;
  /** Each starts with a space (unchanged), `-` or `+`, and keeps its line ending. Only a text's last line has none. */
  readonly lines: readonly string[];
}

/** Computes a unified diff, with `context` unchanged lines around each change. */
export function diffLines(before: string, after: string, context = 3): readonly LineHunk[] {
  const [beforeLines, afterLines] = [splitLines(before), splitLines(after)];
  const edits = lineEdits(beforeLines, afterLines);
  const hunks: LineHunk[] = [];
  let lines: string[] = [];
  const append = (sign: string, source: readonly string[], start: number, end: number): void => {
    for (const line of source.slice(start, end)) lines.push(sign + line);
  };
  let shownUntil = -1;
  for (const [position, { start, end, newStart, newEnd }] of edits.entries()) {
    const first = Math.max(0, start - context);
    if (first > shownUntil)
      hunks.push({ beforeLine: first + 1, afterLine: newStart - (start - first) + 1, lines: (lines = []) });
    append(' ', beforeLines, Math.max(first, shownUntil), start);
    append('-', beforeLines, start, end);
    append('+', afterLines, newStart, newEnd);
    shownUntil = Math.min(end + context, edits[position + 1]?.start ?? Infinity);
    append(' ', beforeLines, end, shownUntil);
  }
  return hunks;
}
