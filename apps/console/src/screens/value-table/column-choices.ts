// Both functions take the columns in promotion order.
import type { ValueColumn } from '../../api/values';
import { isProduction } from '../../ui/environment';

type Column = Pick<ValueColumn, 'id' | 'environment'>;

/** The last stage before production and the production environments. Without either, the last two columns. */
export function lastStagesOf<Item extends Column>(columns: readonly Item[]): readonly Item[] {
  const firstProduction = columns.findIndex(isProduction);
  return columns.slice(firstProduction > 0 ? firstProduction - 1 : -2);
}

/** The current column and `count` others: production, the stage before it, and then the latest stages. */
export function defaultColumns<Item extends Column>(
  columns: readonly Item[],
  currentId: string,
  count: number,
): readonly Item[] {
  const preferred = new Set([columns.at(-1), lastStagesOf(columns)[0], ...columns.toReversed()]);
  const others = [...preferred].filter((column) => column?.id !== currentId).slice(0, count);
  return columns.filter((column) => column.id === currentId || others.includes(column));
}
