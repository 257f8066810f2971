import { escapeControls } from './terminal-text';

/** Separates columns with two spaces. The last column is not padded, so that lines can be copied cleanly. */
export function formatTable(input: readonly (readonly string[])[]): readonly string[] {
  // Escape before measuring the columns, because escaping changes a cell's length.
  const rows = input.map((row) => row.map((cell) => escapeControls(cell.replace(/\s+/g, ' '))));
  const widths = (rows[0] ?? []).map((_, column) =>
    rows.reduce((width, row) => Math.max(width, (row[column] ?? '').length), 0),
  );
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}
