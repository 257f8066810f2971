import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import type { ConfigEditing } from '../../document/config-editing';
import { tellRefusal, shortTitle } from '../../publishing/asked';
import { PublishWays } from '../../publishing/publish-ways';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { tellDone } from '../../ui/notices';
import { createAgain, requestedAgain } from './publication';

interface DeleteConfigProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
}

/** Deletes a config, but only if it is still at the version that the user saw. */
export function DeleteConfig({ current, editing }: DeleteConfigProps) {
  const { projectId, key, version } = current;
  const navigate = useNavigate();
  const [isAsking, dialog] = useDisclosure();
  const remove = useChange(
    (emergency: string | undefined, header) => {
      const query = { expectedVersion: version, ...(emergency && { emergency }) };
      const params = { path: { projectId, key }, query, header };
      return dataOf(api.DELETE('/v1/projects/{projectId}/configs/{key}', { params }));
    },
    {
      changes: [['project', projectId, 'configs']],
      isQuiet: true,
      onDone: () => {
        editing.discard();
        void navigate({ to: '/projects/$projectId/configs', params: { projectId } });
        const undo = (): void =>
          void createAgain(current).then(
            () => tellDone(`Restored ${key}.`),
            (error: unknown) => tellRefusal(error, () => requestedAgain(current)),
          );
        tellDone(`Deleted ${key}.`, { label: 'Undo delete', run: undo });
      },
    },
  );
  return (
    <>
      <Button variant="default" onClick={dialog.open}>
        Delete
      </Button>
      {isAsking && (
        <DeletionDialog
          kind="config"
          path={`/v1/projects/${projectId}/configs/${key}`}
          name={key}
          onClose={dialog.close}
          ways={(isConfirmed) => (
            <PublishWays
              projectId={projectId}
              label="Delete"
              color="red"
              onPublish={(emergency) => remove.mutate(emergency)}
              isPublishing={remove.isPending}
              error={remove.error}
              disabled={!isConfirmed}
              wanted={() => ({
                title: shortTitle(`Delete ${key}`),
                items: [{ projectId, key, operation: 'delete', expectedVersion: version }],
              })}
              onAsked={dialog.close}
              onBack={dialog.close}
              back="Cancel"
            >
              {null}
            </PublishWays>
          )}
        />
      )}
    </>
  );
}
