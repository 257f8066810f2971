import { Stack } from '@mantine/core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { deletedConfigsQuery } from '../../api/deletion';
import { Dialog } from '../../ui/dialog';
import type { ProjectFamily } from '../../ui/project-family';
import { EnvironmentBadge } from '../../ui/environment';
import { ClampedText } from '../../ui/clamped-text';
import { TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Person } from '../../ui/people';
import { RelativeTime } from '../../ui/relative-time';
import { Table } from '../../ui/table';

/** Lists the deleted configs of each environment. Each links to its own screen, where it can be restored. */
export const DeletedConfigsDialog = ({ family, onClose }: { family: ProjectFamily; onClose: () => void }) => (
  <Dialog onClose={onClose} size="lg" title="Deleted configs">
    <Stack>
      {family.accessible.map((project) => (
        <Stack key={project.id} gap="xs" component="section">
          {family.hasEnvironments && (
            <div>
              <EnvironmentBadge project={project} />
            </div>
          )}
          <DeletedConfigs projectId={project.id} />
        </Stack>
      ))}
    </Stack>
  </Dialog>
);

function DeletedConfigs({ projectId }: { projectId: string }) {
  const list = useInfiniteQuery(deletedConfigsQuery(projectId));
  return (
    <Stack gap="xs">
      <PagedView query={list} height={80}>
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
      </PagedView>
    </Stack>
  );
}
