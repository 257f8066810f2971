import {
  type JsonValue,
  type LineConflict,
  lineEdits,
  type MergeSides,
  mergeTextContents,
  splitLines,
  textOf,
} from '@config-guardian/values';

interface MergedText {
  readonly content: JsonValue;
  /** `line` is the line in the local file. */
  readonly conflicts: readonly LineConflict[];
}

/** Merges a file (`ours`) and the server's content by lines. Returns undefined if the values cannot be merged as text. */
export function mergeText(sides: MergeSides<JsonValue>): MergedText | undefined {
  const merged = mergeTextContents(sides);
  if (!merged) return undefined;
  const { content, conflicts } = merged;
  const linesOf = (value: JsonValue): readonly string[] => splitLines(textOf(value) ?? '');
  // The merged text includes the server's other changes, which shift its line numbers against the file's.
  const edits = conflicts.length === 0 ? [] : lineEdits(linesOf(content), linesOf(sides.ours));
  const toLocalLine = (line: number): number => {
    const precedingEdit = edits.findLast(({ end }) => end < line);
    return precedingEdit ? line + precedingEdit.newEnd - precedingEdit.end : line;
  };
  return { content, conflicts: conflicts.map((conflict) => ({ ...conflict, line: toLocalLine(conflict.line) })) };
}
