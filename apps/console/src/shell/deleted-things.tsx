import { Button, Stack, Title } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Shapes } from '../api/client';
import type { pages } from '../api/queries';
import { More } from '../ui/more';
import { Person } from '../ui/people';
import { ClockTime, When } from '../ui/when';
import { Written } from '../ui/written-text';
import type { Deleted } from './bring-back';
import { bringBack } from './bring-back';

type Deletion = Pick<Shapes['ProjectDto'], 'deletedAt' | 'deletedBy' | 'deletedByName' | 'restorableUntil'>;

interface DeletedThingsProps<Item extends Deletion> {
  readonly query: ReturnType<typeof pages<Item>>;
  readonly deletedOf: (item: Item) => Deleted;
  /** Renders an item whose name alone is ambiguous. */
  readonly present?: (item: Item) => ReactNode;
}

/** Lists the deleted items that can still be restored, below the main list. */
export function DeletedThings<Item extends Deletion>({ query, deletedOf, present }: DeletedThingsProps<Item>) {
  const list = useInfiniteQuery(query);
  if (!list.data?.length) return null;
  return (
    <Stack gap="xs">
      <Title order={2}>Deleted</Title>
      <table className="rows">
        <thead>
          <tr>
            <th>Name</th>
            <th>Deleted</th>
            <th>Restorable until</th>
            <th>
              <span className="sr-only">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {list.data.map((item) => {
            const { deletedAt, deletedBy = null, deletedByName = null, restorableUntil } = item;
            const deleted = deletedOf(item);
            return (
              <tr key={deleted.id}>
                <td>{present?.(item) || <Written>{deleted.name}</Written>}</td>
                <td data-label="Deleted">
                  {deletedAt && <When time={deletedAt} />} by <Person id={deletedBy} name={deletedByName} />
                </td>
                <td className="col-narrow" data-label="Restorable until">
                  {restorableUntil && <ClockTime time={restorableUntil} />}
                </td>
                <td className="col-narrow">
                  <Button
                    size="compact-sm"
                    variant="default"
                    aria-label={`Restore ${deleted.name}`}
                    onClick={() => void bringBack(deleted)}
                  >
                    Restore
                  </Button>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <More {...list} />
    </Stack>
  );
}
