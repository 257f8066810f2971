import { Stack, Title } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { ApiSchemas } from '../api/client';
import type { pagedQuery } from '../api/queries';
import { LoadMore } from '../ui/load-more';
import { Person } from '../ui/people';
import { ClockTime, RelativeTime } from '../ui/relative-time';
import { Table, RowButton } from '../ui/table';
import { UserText } from '../ui/user-text';
import { type Restorable, restoreDeleted } from './restore-deleted';

type Deletion = Pick<ApiSchemas['ProjectDto'], 'deletedAt' | 'deletedBy' | 'deletedByName' | 'restorableUntil'>;

interface DeletedListProps<Item extends Deletion> {
  readonly query: ReturnType<typeof pagedQuery<Item>>;
  /** Provides the name of an item and the request that restores it. */
  readonly toRestorable: (item: Item) => Restorable;
  /** Renders an item whose name alone is ambiguous. */
  readonly renderName?: (item: Item) => ReactNode;
}

/** Lists the deleted items that can still be restored, below the main list. */
export function DeletedList<Item extends Deletion>({ query, toRestorable, renderName }: DeletedListProps<Item>) {
  const list = useInfiniteQuery(query);
  if (!list.data?.length) return null;
  return (
    <Stack gap="xs">
      <Title order={2}>Deleted</Title>
      <Table columns={['Name', 'Deleted', 'Restorable until']} hasActions>
        {list.data.map((item) => {
          const { deletedAt, deletedBy = null, deletedByName = null, restorableUntil } = item;
          const deleted = toRestorable(item);
          return (
            <tr key={deleted.id}>
              <td>{renderName?.(item) || <UserText>{deleted.name}</UserText>}</td>
              <td data-label="Deleted">
                {deletedAt && <RelativeTime time={deletedAt} />} by <Person id={deletedBy} name={deletedByName} />
              </td>
              <td className="col-narrow" data-label="Restorable until">
                {restorableUntil && <ClockTime time={restorableUntil} />}
              </td>
              <td className="col-narrow">
                <RowButton label="Restore" target={deleted.name} onClick={() => void restoreDeleted(deleted)} />
              </td>
            </tr>
          );
        })}
      </Table>
      <LoadMore {...list} />
    </Stack>
  );
}
