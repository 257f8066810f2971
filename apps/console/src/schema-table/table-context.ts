import { createContext, use } from 'react';
import type { Path } from '../json/json-tree';

export interface TableTools {
  /** The schema's shared definitions, each with its `$ref`. */
  readonly shared: readonly { readonly name: string; readonly reference: string }[];
  /** Whether all rows start expanded. False for a long schema. */
  readonly isShort: boolean;
  /** Shows this path in the JSON editor. */
  readonly showJson: (path: Path) => void;
}

export const TableContext = createContext<TableTools>({
  shared: [],
  isShort: true,
  showJson: () => undefined,
});

export const useTable = (): TableTools => use(TableContext);
