import { tokensOf } from '@config-guardian/values';
import { environmentNameOf } from '../../ui/environment';
import type { CellAddress } from './table-context';

export const fieldNameOf = (pointer: string): string => (tokensOf(pointer) ?? []).join(' › ');

export const subjectOf = (key: string, pointer = ''): string =>
  pointer === '' ? key : `${key} › ${fieldNameOf(pointer)}`;

/** The accessible name of a cell's controls, such as `checkout › express in staging`. */
export const labelOf = ({ row, field, column }: CellAddress): string =>
  `${subjectOf(row.key, field?.pointer)} in ${environmentNameOf(column)}`;
