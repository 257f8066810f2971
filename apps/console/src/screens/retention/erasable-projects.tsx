import { Button, Group, Stack } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { erasableProjectsQuery } from '../../api/deletion';
import { ConfirmButton } from '../../ui/confirm-button';
import { LoadMore } from '../../ui/load-more';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';
import { useChange } from '../../ui/use-change';
import { UserText } from '../../ui/user-text';

/** Lists the projects that can no longer be restored. The list only grows until they are erased, so it starts closed. */
export function ErasableProjects() {
  const list = useInfiniteQuery(erasableProjectsQuery());
  const [isOpen, { toggle }] = useDisclosure();
  if (!list.data?.length) return null;
  return (
    <Stack gap="xs">
      <Group>
        <Button variant="default" size="compact-sm" aria-expanded={isOpen} onClick={toggle}>
          History of deleted projects
        </Button>
      </Group>
      {isOpen && (
        <>
          <p className="hint">These projects can no longer be restored, but their config values are still stored.</p>
          <Table columns={['Audit record', 'Removed']} hasActions>
            {list.data.map((project) => (
              <ErasableProject key={project.id} project={project} />
            ))}
          </Table>
          <LoadMore {...list} />
        </>
      )}
    </Stack>
  );
}

async function eraseAllParts(projectId: string): Promise<void> {
  const params = { path: { projectId } };
  for (;;) {
    const { isComplete } = await dataOf(api.POST('/v1/deleted-projects/{projectId}/erasures', { params }));
    if (isComplete) return;
  }
}

function ErasableProject({ project }: { project: ApiSchemas['DeletedProjectDto'] }) {
  const { summary, parentName } = project;
  const label = parentName === null ? summary : `${summary} (in ${parentName})`;
  const erase = useChange(eraseAllParts, { successMessage: () => 'History erased.' });
  return (
    <tr>
      <td>
        <UserText>{label}</UserText>
      </td>
      <td data-label="Removed">
        <RelativeTime time={project.removedAt} />
      </td>
      <td className="col-narrow">
        <ConfirmButton
          label="Erase history"
          loading={erase.isPending}
          message={
            <>
              <p>
                Audit record: <UserText>{label}</UserText>
              </p>
              <p>
                This permanently erases all config values and comments in that project's history, and in that of its
                environments. Existing backups still contain them.
              </p>
            </>
          }
          onConfirm={() => erase.mutate(project.id)}
        />
      </td>
    </tr>
  );
}
