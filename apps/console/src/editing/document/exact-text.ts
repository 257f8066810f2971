import type { TextEdit } from '../../json/json-edits';

const bom = '\ufeff';

/** The text as an editor holds it: without a byte order mark, and with LF in place of CRLF. */
export const toEditorText = (text: string): string =>
  (text.startsWith(bom) ? text.slice(1) : text).replaceAll('\r\n', '\n');

/**
 * Applies edits of the editor's text, in ascending order, to the exact text. Everything outside them keeps its bytes,
 * and an inserted line break gets the ending of the line that it splits.
 */
export function applyEditorEdits(text: string, edits: readonly TextEdit[]): string {
  let shift = text.startsWith(bom) ? 1 : 0;
  let nextCrlf = text.indexOf('\r\n');
  const exactOffset = (offset: number): number => {
    for (; nextCrlf >= 0 && nextCrlf < offset + shift; nextCrlf = text.indexOf('\r\n', nextCrlf + 2)) shift += 1;
    return offset + shift;
  };
  let [result, copiedUpTo] = ['', 0];
  for (const { from, to, insert } of edits) {
    const start = exactOffset(from);
    result += text.slice(copiedUpTo, start) + insert.replaceAll('\n', () => lineBreakAt(text, start));
    copiedUpTo = exactOffset(to);
  }
  return result + text.slice(copiedUpTo);
}

function lineBreakAt(text: string, offset: number): string {
  const next = text.indexOf('\n', offset);
  return text[(next < 0 ? text.lastIndexOf('\n') : next) - 1] === '\r' ? '\r\n' : '\n';
}

/** The smallest single edit that turns one text into another. */
export function editBetween(before: string, after: string): TextEdit {
  const maxCommon = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < maxCommon && before[prefix] === after[prefix]) prefix += 1;
  while (prefix + suffix < maxCommon && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix += 1;
  return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) };
}

/** Describes what an editor does not show, such as `CRLF · BOM`. */
export function describeEncoding(text: string): string {
  const endings = [/(?<!\r)\n/.test(text) && 'LF', text.includes('\r\n') && 'CRLF'].filter(Boolean);
  const lacksNewline = endings.length > 0 && !text.endsWith('\n');
  return [endings.join(' and '), text.startsWith(bom) && 'BOM', lacksNewline && 'no newline at end of file']
    .filter(Boolean)
    .join(' · ');
}
