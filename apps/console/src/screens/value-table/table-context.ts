import { createContext, use } from 'react';
import type { ValueColumn, ValueField, ValueRow, ValuesFilter } from '../../api/values';

/** A config in one environment, or one of its fields. */
export interface CellAddress {
  readonly row: ValueRow;
  readonly column: ValueColumn;
  /** The column's position in the row. */
  readonly position: number;
  readonly field?: ValueField | undefined;
}

export type TableDialog =
  | { readonly type: 'drafts' | 'deleted' | 'environment' | 'import' | 'export' }
  | { readonly type: 'promote'; readonly targetId?: string; readonly sourceId?: string; readonly key?: string }
  | { readonly type: 'diff'; readonly key: string; readonly sides: readonly ValueColumn[] };

export interface TableScope {
  readonly projectId: string;
  readonly isDiffering: boolean;
  readonly columns: readonly ValueColumn[];
  /** All columns that the user can read, including hidden ones, in promotion order. */
  readonly readable: readonly ValueColumn[];
  readonly openDialog: (dialog: TableDialog) => void;
}

export const TableContext = createContext<TableScope | undefined>(undefined);

/** Separate from the scope, so that a new search does not render the rows that it leaves unchanged. */
export const FilterContext = createContext<ValuesFilter>({ environments: '' });

export function useTable(): TableScope {
  const scope = use(TableContext);
  if (!scope) throw new Error('A row must be rendered inside the value table.');
  return scope;
}
