import { escapeControls } from './terminal-text';

/**
 * Spreadsheets run a cell that starts with one of these characters, or its full-width form, as a formula. A cell can
 * also start after a semicolon: where that is the list separator, Excel honors only the quotes of the first column.
 */
const formulaStart = /(?<=^|;)(?=[\s"]*[=+\-@＝＋－＠])/g;

/** Numbers stay numbers. Text is always quoted, because some spreadsheets also split at semicolons and tabs. */
function formatCell(value: string | number | null): string {
  if (value === null || value === '') return '';
  if (typeof value === 'number') return String(value);
  const text = escapeControls(value).replaceAll(formulaStart, "'");
  return `"${text.replaceAll('"', '""')}"`;
}

/** Without it, Excel decodes a file in the system's legacy code page instead of UTF-8. */
const byteOrderMark = '\uFEFF';

/** Formats a whole file as in RFC 4180, with one line for each. A spreadsheet never takes a cell for a formula. */
export const formatCsv = (rows: readonly (readonly (string | number | null)[])[]): string =>
  byteOrderMark + rows.map((row) => `${row.map(formatCell).join()}\r\n`).join('');
