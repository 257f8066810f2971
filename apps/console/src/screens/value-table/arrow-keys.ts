import type { KeyboardEvent } from 'react';

const controlsIn = (element: Element | undefined): readonly HTMLElement[] => [
  ...(element?.querySelectorAll<HTMLElement>('a, button:enabled') ?? []),
];

/** Moves the focus along a row with ← and →, and along a column with ↑ and ↓. */
export function moveFocus(event: KeyboardEvent<HTMLTableElement>): void {
  const { key, target, currentTarget: table } = event;
  if (!key.startsWith('Arrow') || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (!(target instanceof HTMLElement) || target instanceof HTMLInputElement || target.closest('[role=menu]')) return;
  const [row, cell] = [target.closest('tr'), target.closest<HTMLTableCellElement>('td, th')];
  if (!row || !cell) return;
  const step = key === 'ArrowLeft' || key === 'ArrowUp' ? -1 : 1;
  let next: HTMLElement | undefined;
  if (key === 'ArrowLeft' || key === 'ArrowRight') next = controlsIn(row)[controlsIn(row).indexOf(target) + step];
  else
    for (let index = row.rowIndex + step; !next && table.rows[index]; index += step)
      [next] = controlsIn(table.rows[index]?.cells[cell.cellIndex]);
  if (!next) return;
  event.preventDefault();
  next.focus();
}
