import { Button, Stack, Title } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { queries, schemaVersion, schemaVersions } from '../../api/queries';
import { pretty } from '../../json/json-tree';
import { Awaited } from '../../ui/awaited';
import { More } from '../../ui/more';
import { tellTrouble } from '../../ui/notices';
import { When } from '../../ui/when';
import { Written } from '../../ui/written-text';

interface SchemaVersionsProps {
  readonly schemaId: string;
  readonly current: number;
  /** Loads a version's text into the editor. Undefined for read-only users. */
  readonly onBringBack: ((text: string) => void) | undefined;
}

/** Lists all versions with their notes, and offers to restore each. */
export function SchemaVersions({ schemaId, current, onBringBack }: SchemaVersionsProps) {
  const list = useInfiniteQuery(schemaVersions(schemaId));
  const bringBack = async (version: number): Promise<void> => {
    const { content } = await queries.fetchQuery(schemaVersion(schemaId, version));
    onBringBack?.(pretty(content.text));
  };
  return (
    <Stack gap="xs">
      <Title order={2}>Versions</Title>
      <Awaited answer={list} height={80}>
        {(found) => (
          <table className="rows">
            <thead>
              <tr>
                <th>Version</th>
                <th>Reason</th>
                <th>When</th>
                <th>
                  <span className="sr-only">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              {found.map(({ version, note, createdAt }) => (
                <tr key={version}>
                  <td className="col-narrow" data-label="Version">
                    {version}
                  </td>
                  <td className="col-wide">{note && <Written>{note}</Written>}</td>
                  <td className="col-narrow">
                    <When time={createdAt} />
                  </td>
                  <td className="col-narrow">
                    {onBringBack && version !== current && (
                      <Button
                        size="compact-sm"
                        variant="default"
                        onClick={() => void bringBack(version).catch(tellTrouble)}
                        aria-label={`Restore version ${version}`}
                      >
                        Restore
                      </Button>
                    )}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
      </Awaited>
      <More {...list} />
    </Stack>
  );
}
