import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import type { EditSession } from '../../document/edit-session';
import { notifyRejection, truncateTitle } from '../../publishing/request-notices';
import { PublishActions } from '../../publishing/publish-actions';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { notifySuccess } from '../../ui/notices';
import { recreateConfig, buildRestoreRequest } from './publish-config';

interface DeleteConfigProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
}

/** Deletes a config, but only if it is still at the version that the user saw. */
export function DeleteConfig({ current, editSession }: DeleteConfigProps) {
  const { projectId, key, version } = current;
  const navigate = useNavigate();
  const [isConfirming, dialog] = useDisclosure();
  const remove = useChange(
    (emergency: string | undefined, header) => {
      const query = { expectedVersion: version, ...(emergency && { emergency }) };
      const params = { path: { projectId, key }, query, header };
      return dataOf(api.DELETE('/v1/projects/{projectId}/configs/{key}', { params }));
    },
    {
      invalidates: [['project', projectId, 'configs']],
      showsErrorsInline: true,
      onDone: () => {
        editSession.discard();
        void navigate({ to: '/projects/$projectId/configs', params: { projectId } });
        const undo = (): void =>
          void recreateConfig(current).then(
            () => notifySuccess(`Restored ${key}.`),
            (error: unknown) => notifyRejection(error, () => buildRestoreRequest(current)),
          );
        notifySuccess(`Deleted ${key}.`, { label: 'Undo delete', run: undo });
      },
    },
  );
  return (
    <>
      <Button variant="default" onClick={dialog.open}>
        Delete
      </Button>
      {isConfirming && (
        <DeletionDialog
          kind="config"
          path={`/v1/projects/${projectId}/configs/${key}`}
          name={key}
          onClose={dialog.close}
          footer={(isConfirmed) => (
            <PublishActions
              projectId={projectId}
              label="Delete"
              color="red"
              onPublish={(emergency) => remove.mutate(emergency)}
              isPublishing={remove.isPending}
              error={remove.error}
              disabled={!isConfirmed}
              buildRequest={() => ({
                title: truncateTitle(`Delete ${key}`),
                items: [{ projectId, key, operation: 'delete', expectedVersion: version }],
              })}
              onRequested={dialog.close}
              onBack={dialog.close}
              backLabel="Cancel"
            >
              {null}
            </PublishActions>
          )}
        />
      )}
    </>
  );
}
