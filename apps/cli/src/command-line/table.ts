import { escapeControls } from './terminal-text';

/** Columns are two spaces apart. The last one is not padded, so lines can be copied. */
export function tableLines(given: readonly (readonly string[])[]): readonly string[] {
  // Escaping changes the length of a cell, so it comes before the columns are measured.
  const rows = given.map((row) => row.map((cell) => escapeControls(cell.replace(/\s+/g, ' '))));
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => (row[column] ?? '').length)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
