import { Button, Stack, Title } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { deletedConfigsQuery } from '../../api/deletion';
import { QueryView } from '../../ui/query-view';
import { ClampedText } from '../../ui/clamped-text';
import { TextLink } from '../../ui/links';
import { LoadMore } from '../../ui/load-more';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';

interface DeletedConfigsProps {
  readonly projectId: string;
}

/** Lists deleted configs on demand, below the config list. Each links to its own screen, where it can be restored. */
export function DeletedConfigs({ projectId }: DeletedConfigsProps) {
  const [isExpanded, setIsExpanded] = useState(false);
  const list = useInfiniteQuery({ ...deletedConfigsQuery(projectId), enabled: isExpanded });
  if (!isExpanded)
    return (
      <div>
        <Button variant="subtle" color="gray" px="xs" onClick={() => setIsExpanded(true)}>
          Deleted configs
        </Button>
      </div>
    );
  return (
    <Stack gap="xs">
      <Title order={2}>Deleted</Title>
      <QueryView query={list} height={80}>
        {(items) =>
          items.length === 0 ? (
            <p className="aside">No deleted configs.</p>
          ) : (
            <Table columns={['Key', 'Deleted by', 'Deleted']}>
              {items.map(({ key, deletedAt, deletedBy = null, deletedByName = null }) => (
                <tr key={key}>
                  <td>
                    <TextLink to="/projects/$projectId/configs/$key" params={{ projectId, key }} fw={600}>
                      <ClampedText text={key} isCode />
                    </TextLink>
                  </td>
                  <td data-label="Deleted by">
                    <Person id={deletedBy} name={deletedByName} />
                  </td>
                  <td className="col-narrow" data-label="Deleted">
                    {deletedAt && <RelativeTime time={deletedAt} />}
                  </td>
                </tr>
              ))}
            </Table>
          )
        }
      </QueryView>
      <LoadMore {...list} />
    </Stack>
  );
}
