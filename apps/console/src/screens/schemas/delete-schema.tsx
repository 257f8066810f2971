import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import { notifyDeleted } from '../../shell/restore-deleted';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { toRestorableSchema } from './deleted-schema';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';

/** A button that deletes a schema. If any configs use the schema, the dialog lists them and blocks the deletion. */
export function DeleteSchema({ schema }: { schema: ApiSchemas['SchemaDto'] }) {
  const { id: schemaId, name } = schema;
  const [isConfirming, dialog] = useDisclosure();
  const pin = usePinned(schema, isConfirming);
  const query = { expectedVersion: pin.record.version };
  const navigate = useNavigate();
  const remove = useChange(
    (_input: undefined, header) =>
      dataOf(api.DELETE('/v1/schemas/{schemaId}', { params: { path: { schemaId }, query, header } })),
    {
      showsErrorsInline: true,
      onDone: () => {
        void navigate({ to: '/schemas' });
        notifyDeleted(`Deleted ${name}.`, toRestorableSchema(schema));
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
          kind="other"
          path={`/v1/schemas/${schemaId}`}
          name={name}
          isOutdated={pin.isOutdated}
          onConfirm={() => remove.mutate(undefined)}
          onClose={dialog.close}
        >
          <p>No existing configs or other schemas use it.</p>
          <ChangedElsewhere pin={pin}>
            <LatestVersion {...schema} />
          </ChangedElsewhere>
        </DeletionDialog>
      )}
    </>
  );
}
