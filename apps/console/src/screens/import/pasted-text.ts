import type { ImportFormat } from './read-file';

export const pastedName = 'Pasted text';

/** Pasted text becomes a file, so that it is read exactly as one. */
export const toPastedFile = (text: string): File => new File([text], pastedName);

const blankOrComment = /^\s*(?:[#!]|\/\/|$)/;
const tomlTable = /^\s*\[\[?[a-z_][\w.-]*\]\]?\s*$/i;
const yamlStart = /^\s*(?:---|- |[\w.-]+:(?:\s|$))/;
const assignment = /^\s*(?:export\s+)?[\w.[\]-]+\s*=/;
const envAssignment = /^\s*(?:export\s|[A-Z_][A-Z\d_]*\s*=)/;
/** Properties differ from .env or TOML on quotes, lists, backslashes, and comments or spaces after a value. */
const ambiguousValue = /=\s*["'`[]|\\|\s#|[^=\s]\s+$/;

/** Returns the format that the text's syntax implies. Undefined if it has none, or fits formats that disagree. */
export function suggestFormat(text: string): ImportFormat | undefined {
  const lines = text.split(/\r\n?|\n/).filter((line) => !blankOrComment.test(line));
  const [first = ''] = lines;
  if (yamlStart.test(first)) return 'yaml';
  if (/^\s*[{[]/.test(first) && !tomlTable.test(first)) return 'json';
  if (lines.some((line) => tomlTable.test(line))) return 'toml';
  if (!assignment.test(first)) return undefined;
  if (lines.every((line) => envAssignment.test(line) || !assignment.test(line))) return 'env';
  // Java reads any line as a property, so a stray line would become a field.
  return lines.every((line) => assignment.test(line) && !ambiguousValue.test(line)) ? 'properties' : undefined;
}

/** Whether the text is a config in another format. A single line may be part of a JSON string, so it never is. */
export function isOtherThanJson(text: string): boolean {
  const [first = '', second] = text.split('\n').filter((line) => !blankOrComment.test(line));
  return second !== undefined && [yamlStart, assignment, tomlTable].some((pattern) => pattern.test(first));
}
