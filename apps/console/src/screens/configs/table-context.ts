import { createContext, use } from 'react';
import type { ValueColumn, ValueField, ValueRow, ValuesFilter } from '../../api/values';
import type { TableDialog } from './table-dialogs';

/** A config in one environment, or one of its fields. */
export interface CellAddress {
  readonly row: ValueRow;
  readonly column: ValueColumn;
  /** The column's position in the row. */
  readonly position: number;
  readonly field?: ValueField | undefined;
}

export interface TableScope {
  readonly projectId: string;
  readonly filter: ValuesFilter;
  readonly columns: readonly ValueColumn[];
  /** All columns that the user can read, including hidden ones, in promotion order. */
  readonly readable: readonly ValueColumn[];
  readonly openDialog: (dialog: TableDialog) => void;
}

export const TableContext = createContext<TableScope | undefined>(undefined);

export function useTable(): TableScope {
  const scope = use(TableContext);
  if (!scope) throw new Error('A row must be rendered inside the value table.');
  return scope;
}
