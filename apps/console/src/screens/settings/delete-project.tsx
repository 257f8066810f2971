import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import { notifyDeleted } from '../../shell/restore-deleted';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { type Project, useProjectFamily } from '../../ui/project-family';
import { toRestorableProject } from '../projects/deleted-project';
import { usePermission } from '../../api/use-permission';

/** Deletes an environment, or the base project together with its environments. */
export function DeleteProject({ project }: { project: Project }) {
  const { id: projectId, name, parentId } = project;
  const canDelete = usePermission(projectId, 'project.delete');
  const remaining = useProjectFamily(projectId)?.accessible.find(({ id }) => id !== projectId);
  const navigate = useNavigate();
  const [isConfirming, dialog] = useDisclosure();
  const remove = useChange(
    (_input: undefined, header, accepted) =>
      dataOf(
        api.DELETE('/v1/projects/{projectId}', {
          params: { path: { projectId }, query: { ...accepted, include: 'environments' }, header },
        }),
      ),
    {
      onDone: () => {
        if (parentId === null || !remaining) void navigate({ to: '/' });
        else void navigate({ to: '/projects/$projectId/settings/environments', params: { projectId: remaining.id } });
        notifyDeleted(`Deleted ${name}.`, toRestorableProject(project));
      },
    },
  );
  if (!canDelete) return null;
  return (
    <>
      {parentId === null ? (
        <Button color="red" onClick={dialog.open}>
          Delete project
        </Button>
      ) : (
        <Button size="compact-sm" variant="default" aria-label={`Delete ${name}`} onClick={dialog.open}>
          Delete
        </Button>
      )}
      {isConfirming && (
        <DeletionDialog
          kind="project"
          path={`/v1/projects/${projectId}`}
          name={name}
          onConfirm={() => remove.mutate(undefined)}
          onClose={dialog.close}
        >
          <p>
            Its history, with all config values, stays in the database and in backups. Once the project can no longer be
            restored, a system administrator can erase that history on the home page.
          </p>
        </DeletionDialog>
      )}
    </>
  );
}
