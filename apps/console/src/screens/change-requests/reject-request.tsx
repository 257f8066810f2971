import { Stack, Textarea } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import type { ReactNode } from 'react';
import { ChangeButton } from '../../ui/change-button';
import { Dialog } from '../../ui/dialog';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { useConfirmation } from '../../ui/use-confirmation';
import { DialogButtons } from '../../ui/dialog-buttons';

interface RejectRequestProps {
  readonly title: string;
  readonly isOutdated?: boolean;
  readonly children?: ReactNode;
  readonly onReject: (reason: string) => void;
  readonly onClose: () => void;
}

/** The dialog that rejects a change request. It requires a reason, so that the author knows what to fix. */
export function RejectRequest({ title, isOutdated, children, onReject, onClose }: RejectRequestProps) {
  const [reason, setReason] = useInputState('');
  const { confirm, isRunning, error } = useConfirmation(() => onReject(reason.trim()), onClose);
  return (
    <Dialog onClose={onClose} title={`Reject ${title}`}>
      <Form onSubmit={confirm}>
        <Stack>
          <Textarea
            label="Reason"
            description="The author will see this and can propose a corrected change."
            autosize
            minRows={2}
            maxLength={500}
            data-autofocus
            value={reason}
            onChange={setReason}
          />
          {children}
          {error !== undefined && <ErrorAlert error={error} />}
          <DialogButtons onCancel={onClose} cancelLabel="Back">
            <ChangeButton
              type="submit"
              color="red"
              loading={isRunning}
              disabled={isOutdated}
              disabledReason={reason.trim() === '' ? 'Enter a reason' : undefined}
            >
              Reject
            </ChangeButton>
          </DialogButtons>
        </Stack>
      </Form>
    </Dialog>
  );
}
