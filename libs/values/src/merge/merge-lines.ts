import { lineEdits, splitLines } from '../diff/line-diff';
import type { JsonValue } from '../json/json-value';
import { textOf } from '../json/templates';
import type { MaybeJson } from './merge-documents';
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
}

/**
 * Three-way merge of texts by lines. Edits conflict if they overlap, or if one inserts lines directly next to the
 * other, because their order is then unclear. Unlike in git, replacements of adjacent lines do not conflict. Edits of
 * PEM blocks always conflict, unless they are the same.
 */
export function mergeLines(base: string, ours: string, theirs: string): MergedLines {
  const baseLines = splitLines(base);
  const sides = [splitLines(ours), splitLines(theirs)] as const;
  const edits = ([0, 1] as const)
    .flatMap((side) => lineEdits(baseLines, sides[side]).map((edit) => ({ ...edit, side })))
    .sort((a, b) => a.start - b.start || a.end - b.end);
  const pem = pemRange(base);
  const [pemStart = 0, pemEnd = 0] = pem
    ? [pem.start, pem.end].map((end) => splitLines(base.slice(0, end)).length)
    : [];
  const isInPem = ({ start, end }: { start: number; end: number }): boolean => start < pemEnd && end > pemStart;
  const groups: { start: number; end: number; endsWithInsertion: boolean; edits: typeof edits }[] = [];
  for (const edit of edits) {
    const group = groups.at(-1);
    const isInsertion = edit.start === edit.end;
    const touches = edit.start === group?.end && (isInsertion || group.endsWithInsertion);
    if (group && (edit.start < group.end || touches || (isInPem(group) && isInPem(edit)))) {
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

/** Merges whole contents by lines. Returns undefined unless they are all strings or all templates, with a line feed. */
export function mergeTextContents(
  base: MaybeJson,
  ours: MaybeJson,
  theirs: MaybeJson,
): { readonly content: JsonValue; readonly conflicts: readonly LineConflict[] } | undefined {
  if (!mergesByLines(base, ours, theirs)) return undefined;
  const { text, conflicts } = mergeLines(textOf(base) ?? '', textOf(ours) ?? '', textOf(theirs) ?? '');
  return { content: textLike(base, text), conflicts };
}
