import { createContext, use } from 'react';
import type { Path } from '../../json/json-tree';

export interface TableContextValue {
  /** The schema's shared definitions, each with its `$ref`. */
  readonly sharedDefinitions: readonly { readonly name: string; readonly reference: string }[];
  /** Whether all rows start expanded. False for a long schema. */
  readonly startsExpanded: boolean;
  /** Shows this path in the JSON editor. */
  readonly showJson: (path: Path) => void;
}

export const TableContext = createContext<TableContextValue>({
  sharedDefinitions: [],
  startsExpanded: true,
  showJson: () => undefined,
});

export const useTable = (): TableContextValue => use(TableContext);
