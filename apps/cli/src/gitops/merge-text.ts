import { lineEdits, mergeLines, splitLines, textOf } from '@config-guardian/values';
import type { JsonValue, LineConflict } from '@config-guardian/values';

export interface MergedText {
  readonly content: JsonValue;
  /** `line` is the line in the local file. */
  readonly conflicts: readonly LineConflict[];
}

/**
 * Merges a text file and the server's text by lines. Returns undefined unless all three values are strings, or all are
 * templates: a merge must not turn lines into a template that their author wrote as plain text.
 */
export function mergeText(base: JsonValue, local: JsonValue, stored: JsonValue): MergedText | undefined {
  const [baseText, localText, storedText] = [base, local, stored].map(textOf);
  if (baseText === undefined || localText === undefined || storedText === undefined) return undefined;
  if (typeof base !== typeof local || typeof base !== typeof stored) return undefined;
  const { text, conflicts } = mergeLines(baseText, localText, storedText);
  // The merged text includes the server's other changes, which shift its line numbers against the file's.
  const edits = conflicts.length === 0 ? [] : lineEdits(splitLines(text), splitLines(localText));
  const toLocalLine = (line: number): number => {
    const edit = edits.findLast(({ end }) => end < line);
    return edit ? line + edit.newEnd - edit.end : line;
  };
  return {
    content: typeof local === 'string' ? text : { $template: text },
    conflicts: conflicts.map((conflict) => ({ ...conflict, line: toLocalLine(conflict.line) })),
  };
}
