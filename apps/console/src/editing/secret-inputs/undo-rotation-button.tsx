import { type ButtonProps, Stack, TextInput } from '@mantine/core';
import { useInputState, useDisclosure } from '@mantine/hooks';
import { useReducer, useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import { useUndoSecret } from './secrets';
import { PublishTarget } from '../publishing/connected-instances';
import { useProtection } from '../publishing/use-protection';
import { ConfirmButton } from '../../ui/confirm-button';
import { FormDialog } from '../../ui/form-dialog';
import { notifyError } from '../../ui/notices';
import { ChangedElsewhere, LatestVersion } from '../../ui/changed-elsewhere';
import { usePinned } from '../../ui/use-pinned';

export function UndoRotationButton({ secret, ...props }: ButtonProps & { secret: ApiSchemas['RotatedSecretDto'] }) {
  const { canMakeEmergency } = useProtection(secret.projectId);
  const [isEmergency, emergencyDialog] = useDisclosure();
  const [isConfirming, setIsConfirming] = useState(false);
  const pin = usePinned(secret, isConfirming || isEmergency);
  const undo = useUndoSecret(pin.record);
  const [reason, setReason] = useInputState('');
  const [confirmationKey, closeConfirmation] = useReducer((key: number) => key + 1, 0);
  const onError = (error: Error): void => {
    undo.reset();
    if (!hasCode(error, 'approval-required')) return;
    closeConfirmation();
    setIsConfirming(false);
    if (canMakeEmergency) emergencyDialog.open();
    else notifyError(new Error('The undo window has closed. Rotate to the previous value, and request approval.'));
  };
  const notice = (
    <ChangedElsewhere pin={pin} mutation={undo}>
      <LatestVersion {...secret} /> An undo now reverses that rotation.
    </ChangedElsewhere>
  );
  return (
    <>
      <ConfirmButton
        key={confirmationKey}
        {...props}
        label="Undo"
        target={`the rotation of ${secret.name}`}
        message={
          <Stack>
            <p>Services get the previous value immediately, without approval. The current value is not kept.</p>
            <PublishTarget projectId={secret.projectId} />
            {notice}
          </Stack>
        }
        loading={undo.isPending}
        isReady={!pin.isOutdated}
        onOpenChange={setIsConfirming}
        onConfirm={() => undo.mutate({}, { onError })}
      />
      {isEmergency && (
        <FormDialog
          title={`Undo the rotation of ${secret.name}`}
          submitLabel="Undo without approval"
          canSubmit={reason.trim() !== '' && !pin.isOutdated}
          mutation={undo}
          onSubmit={() => undo.mutate({ emergency: reason.trim() }, { onSuccess: emergencyDialog.close })}
          onClose={emergencyDialog.close}
        >
          <TextInput
            label="Reason for bypassing approval"
            description="The undo window has closed, so this is an emergency change. It stays flagged until it is acknowledged."
            maxLength={500}
            data-autofocus
            value={reason}
            onChange={setReason}
          />
          {notice}
        </FormDialog>
      )}
    </>
  );
}
