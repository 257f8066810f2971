import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { useDryRun } from '../../api/dry-run';
import { useChange } from '../../ui/use-change';
import type { EditSession } from '../../editing/document/edit-session';
import { PublishActions } from '../../editing/publishing/publish-actions';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { type PastChange, undoChanges } from '../../editing/publishing/undo-changes';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { reportPublished } from '../../editing/publishing/pending-restarts';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';

interface DeleteConfigProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
}

/** The response to a deletion has no body, so its log index comes from the config's history. */
async function findDeletion({ projectId, key, version }: ApiSchemas['ConfigDto']): Promise<readonly PastChange[]> {
  const params = { path: { projectId, key } };
  const { items } = await dataOf(api.GET('/v1/projects/{projectId}/configs/{key}/revisions', { params }));
  const deletion = items.findLast((revision) => revision.operation === 'delete' && revision.version > version);
  if (!deletion) throw new Error(`${key} has been changed many times since. Undo the deletion under Activity.`);
  return [{ index: deletion.modIndex, title: `Delete ${key}` }];
}

/** Deletes a config, but only if it is still at the version that the user saw. */
export function DeleteConfig({ current, editSession }: DeleteConfigProps) {
  const navigate = useNavigate();
  const [isConfirming, dialog] = useDisclosure();
  const pin = usePinned(current, isConfirming);
  const { projectId, key, version } = pin.record;
  const items = [{ projectId, key, operation: 'delete' as const, expectedVersion: version }];
  const dryRun = useDryRun(isConfirming ? items : []);
  const remove = useChange(
    (emergency: string | undefined, header, accepted) => {
      const query = { ...accepted, expectedVersion: version, ...(emergency && { emergency }) };
      const params = { path: { projectId, key }, query, header };
      return dataOf(api.DELETE('/v1/projects/{projectId}/configs/{key}', { params }));
    },
    {
      showsErrorsInline: true,
      onDone: () => {
        editSession.discard();
        void navigate({ to: '/projects/$projectId/configs', params: { projectId } });
        const undo = (): void => void undoChanges(() => findDeletion(current), { successMessage: `Restored ${key}.` });
        reportPublished(`Deleted ${key}.`, [current], { label: 'Undo delete', run: undo });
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
          isOutdated={pin.isOutdated}
          onClose={dialog.close}
          footer={(isConfirmed) => (
            <PublishActions
              dryRun={dryRun}
              projectId={projectId}
              label="Delete"
              color="red"
              onPublish={({ emergency }) => remove.mutate(emergency)}
              mutation={remove}
              disabled={!isConfirmed}
              changes={items}
              buildRequest={() => ({
                title: truncateTitle(`Delete ${key}`),
                items,
              })}
              onRequested={dialog.close}
              onBack={dialog.close}
              backLabel="Cancel"
            >
              {null}
            </PublishActions>
          )}
        >
          <ChangedElsewhere pin={pin} mutation={remove}>
            <LatestVersion {...current} />
          </ChangedElsewhere>
        </DeletionDialog>
      )}
    </>
  );
}
