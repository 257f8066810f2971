import { Button, Stack, Title } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { queryClient, schemaVersionQuery, schemaVersionsQuery } from '../../api/queries';
import { pretty } from '../../json/json-tree';
import { QueryView } from '../../ui/query-view';
import { LoadMore } from '../../ui/load-more';
import { notifyError } from '../../ui/notices';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';
import { UserText } from '../../ui/user-text';

interface SchemaVersionsProps {
  readonly schemaId: string;
  readonly current: number;
  /** Loads a version's text into the editor. Undefined for read-only users. */
  readonly onRestore: ((text: string) => void) | undefined;
}

/** Lists all versions with their notes, and offers to restore each. */
export function SchemaVersions({ schemaId, current, onRestore }: SchemaVersionsProps) {
  const list = useInfiniteQuery(schemaVersionsQuery(schemaId));
  const restore = async (version: number): Promise<void> => {
    const { content } = await queryClient.fetchQuery(schemaVersionQuery(schemaId, version));
    onRestore?.(pretty(content.text));
  };
  return (
    <Stack gap="xs">
      <Title order={2}>Versions</Title>
      <QueryView query={list} height={80}>
        {(items) => (
          <Table columns={['Version', 'Reason', 'When']} hasActions>
            {items.map(({ version, note, createdAt }) => (
              <tr key={version}>
                <td className="col-narrow" data-label="Version">
                  {version}
                </td>
                <td className="col-wide">{note && <UserText>{note}</UserText>}</td>
                <td className="col-narrow">
                  <RelativeTime time={createdAt} />
                </td>
                <td className="col-narrow">
                  {onRestore && version !== current && (
                    <Button
                      size="compact-sm"
                      variant="default"
                      onClick={() => void restore(version).catch(notifyError)}
                      aria-label={`Restore version ${version}`}
                    >
                      Restore
                    </Button>
                  )}
                </td>
              </tr>
            ))}
          </Table>
        )}
      </QueryView>
      <LoadMore {...list} />
    </Stack>
  );
}
