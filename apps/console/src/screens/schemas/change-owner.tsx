import { Button, Stack } from '@mantine/core';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { Dialog } from '../../ui/dialog';
import { useChange } from '../../ui/use-change';
import { JsonText } from '../../json/json-text';
import { ErrorAlert } from '../../ui/error-alert';
import { OwnerChoice } from './owner-choice';
import { type Owner, useSchemaPermissions } from './owners';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';
import { OwnerName } from './owner-name';
import { OpenButton, DialogButtons } from '../../ui/dialog-buttons';
import { updateSchema } from '../../api/schemas';

interface ChangeOwnerProps {
  readonly schema: ApiSchemas['SchemaDto'];
  /** Called with the schema's new version, whose content is unchanged. */
  readonly onDone: (updated: ApiSchemas['SchemaDto']) => void;
}

/**
 * A button that transfers a schema to another owner. It is shown only to system administrators and admins of several
 * projects.
 */
export function ChangeOwner(props: ChangeOwnerProps) {
  const { isAdmin, adminProjects } = useSchemaPermissions();
  if (!isAdmin && adminProjects.length < 2) return null;
  return (
    <OpenButton label="Change owner">{(onClose) => <ChangeOwnerDialog {...props} onClose={onClose} />}</OpenButton>
  );
}

function ChangeOwnerDialog({ schema, onDone, onClose }: ChangeOwnerProps & { readonly onClose: () => void }) {
  const pin = usePinned(schema);
  const { id: schemaId, name, content, projectId, version: expectedVersion } = pin.record;
  const [owner, setOwner] = useState<Owner | undefined>(projectId);
  const changeOwner = useChange(
    (next: Owner, header) => {
      const body = { content: new JsonText(content.text), projectId: next, expectedVersion };
      return updateSchema(schemaId, body, header);
    },
    {
      successMessage: () => `Changed the owner of ${name}.`,
      onDone: (updated) => {
        onDone(updated);
        onClose();
      },
      showsErrorsInline: true,
    },
  );
  return (
    <Dialog onClose={onClose} title={`Change the owner of ${name}`}>
      <Stack>
        <div>
          <OwnerChoice value={owner} onChange={setOwner} />
        </div>
        <ChangedElsewhere pin={pin} mutation={changeOwner}>
          <LatestVersion {...schema} /> It is editable by <OwnerName owner={schema.projectId} />.
        </ChangedElsewhere>
        {changeOwner.error && <ErrorAlert error={changeOwner.error} />}
        <DialogButtons onCancel={onClose}>
          <Button
            onClick={() => owner !== undefined && changeOwner.mutate(owner)}
            loading={changeOwner.isPending}
            disabled={owner === undefined || owner === projectId || pin.isOutdated}
          >
            Save
          </Button>
        </DialogButtons>
      </Stack>
    </Dialog>
  );
}
