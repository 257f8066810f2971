import { lineEdits, splitLines } from '../diff/line-diff';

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
}

/**
 * Three-way merge of texts by lines. Edits conflict if they overlap, or if one inserts lines directly next to the
 * other, because their order is then unclear. Unlike in git, replacements of adjacent lines do not conflict.
 */
export function mergeLines(base: string, ours: string, theirs: string): MergedLines {
  const baseLines = splitLines(base);
  const sides = [splitLines(ours), splitLines(theirs)] as const;
  const edits = ([0, 1] as const)
    .flatMap((side) => lineEdits(baseLines, sides[side]).map((edit) => ({ ...edit, side })))
    .sort((a, b) => a.start - b.start || a.end - b.end);
  const groups: { start: number; end: number; endsWithInsertion: boolean; edits: typeof edits }[] = [];
  for (const edit of edits) {
    const group = groups.at(-1);
    const isInsertion = edit.start === edit.end;
    if (group && (edit.start < group.end || (edit.start === group.end && (isInsertion || group.endsWithInsertion)))) {
      if (edit.end >= group.end) [group.end, group.endsWithInsertion] = [edit.end, isInsertion];
      group.edits.push(edit);
    } else groups.push({ start: edit.start, end: edit.end, endsWithInsertion: isInsertion, edits: [edit] });
  }

  const conflicts: LineConflict[] = [];
  let [text, lineCount, position] = ['', 0, 0];
  for (const group of groups) {
    const [ourLines, theirLines] = sides.map((lines, side) => {
      const own = group.edits.filter((edit) => edit.side === side);
      const [first, last] = [own[0], own.at(-1)];
      return (
        first && last && lines.slice(first.newStart - first.start + group.start, last.newEnd + group.end - last.end)
      );
    });
    text += baseLines.slice(position, group.start).join('');
    lineCount += group.start - position;
    const chosen = ourLines ?? theirLines ?? [];
    const [chosenText, theirText] = [chosen.join(''), theirLines?.join('')];
    if (theirText !== undefined && theirText !== chosenText)
      conflicts.push({ line: lineCount + 1, ours: chosenText, theirs: theirText });
    text += chosenText;
    lineCount += chosen.length;
    position = group.end;
  }
  return { text: text + baseLines.slice(position).join(''), conflicts };
}
