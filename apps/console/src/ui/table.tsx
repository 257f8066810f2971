import { Button } from '@mantine/core';
import type { ReactNode } from 'react';
import { RelativeTime } from './relative-time';

interface TableProps {
  /** The column headings. `false` omits a column, so that a heading can be conditional. */
  readonly columns: readonly ReactNode[];
  /** Adds a last column for row actions, with a heading that only screen readers announce. */
  readonly hasActions?: boolean;
  /** The `<tr>` elements of the table body. */
  readonly children: ReactNode;
}

/** The table that screens use to list items, one per row. */
export const Table = ({ columns, hasActions = false, children }: TableProps) => (
  <table className="rows">
    <thead>
      <tr>
        {columns.map((heading, index) => heading !== false && <th key={index}>{heading}</th>)}
        {hasActions && (
          <th>
            <span className="sr-only">Actions</span>
          </th>
        )}
      </tr>
    </thead>
    <tbody>{children}</tbody>
  </table>
);

interface RowButtonProps {
  readonly label: string;
  /** The name of the row's item. Screen readers may announce the button without its row. */
  readonly target?: string;
  readonly onClick: () => void;
}

export const RowButton = ({ label, target, onClick }: RowButtonProps) => (
  <Button size="compact-sm" variant="default" aria-label={target && `${label} ${target}`} onClick={onClick}>
    {label}
  </Button>
);

interface TimeCellProps {
  readonly time: string;
  /** Precedes the time on a phone, where a row becomes a card without headings. */
  readonly label?: string;
  /** Whether a phone omits the cell. */
  readonly isOptional?: boolean;
}

export const TimeCell = ({ time, label, isOptional = false }: TimeCellProps) => (
  <td className={isOptional ? 'col-narrow col-optional' : 'col-narrow'} data-label={label}>
    <RelativeTime time={time} />
  </td>
);
