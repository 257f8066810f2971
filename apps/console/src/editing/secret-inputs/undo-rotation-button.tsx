import { type ButtonProps, Stack, TextInput } from '@mantine/core';
import { useInputState, useDisclosure } from '@mantine/hooks';
import type { ApiSchemas } from '../../api/client';
import { hasCode } from '../../api/problem';
import { useUndoSecret } from './secrets';
import { PublishTarget } from '../publishing/connected-instances';
import { useProtection } from '../publishing/use-protection';
import { ConfirmButton } from '../../ui/confirm-button';
import { FormDialog } from '../../ui/form-dialog';
import { notifyError } from '../../ui/notices';

export function UndoRotationButton({ secret, ...props }: ButtonProps & { secret: ApiSchemas['RotatedSecretDto'] }) {
  const undo = useUndoSecret(secret);
  const { canMakeEmergency } = useProtection(secret.projectId);
  const [isEmergency, emergencyDialog] = useDisclosure();
  const [reason, setReason] = useInputState('');
  const onError = (error: Error): void => {
    undo.reset();
    if (!hasCode(error, 'approval-required')) notifyError(error);
    else if (canMakeEmergency) emergencyDialog.open();
    else notifyError(new Error('The undo window has closed. Rotate to the previous value, and request approval.'));
  };
  return (
    <>
      <ConfirmButton
        {...props}
        label="Undo"
        target={`the rotation of ${secret.name}`}
        message={
          <Stack>
            <p>Services get the previous value immediately, without approval. The current value is not kept.</p>
            <PublishTarget projectId={secret.projectId} />
          </Stack>
        }
        loading={undo.isPending}
        onConfirm={() => undo.mutate({}, { onError })}
      />
      {isEmergency && (
        <FormDialog
          title={`Undo the rotation of ${secret.name}`}
          submitLabel="Undo without approval"
          canSubmit={reason.trim() !== ''}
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
        </FormDialog>
      )}
    </>
  );
}
