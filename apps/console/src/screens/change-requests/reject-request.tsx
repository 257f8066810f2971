import { Button, Group, Modal, Stack, Textarea } from '@mantine/core';
import type { FormEvent } from 'react';
import { useState } from 'react';
import { ChangeButton } from '../../ui/change-button';

interface RejectRequestProps {
  readonly title: string;
  readonly onReject: (reason: string) => void;
  readonly onClose: () => void;
}

/** The dialog that rejects a change request. It requires a reason, so that the author knows what to fix. */
export function RejectRequest({ title, onReject, onClose }: RejectRequestProps) {
  const [reason, setReason] = useState('');
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    onClose();
    onReject(reason.trim());
  };
  return (
    <Modal opened onClose={onClose} title={`Reject ${title}`}>
      <form onSubmit={submit}>
        <Stack>
          <Textarea
            label="Reason"
            description="The author will see this and can edit the change request."
            autosize
            minRows={2}
            maxLength={500}
            data-autofocus
            value={reason}
            onChange={(event) => setReason(event.currentTarget.value)}
          />
          <Group justify="flex-end">
            <Button variant="default" onClick={onClose}>
              Back
            </Button>
            <ChangeButton
              type="submit"
              color="red"
              disabledReason={reason.trim() === '' ? 'Enter a reason' : undefined}
            >
              Reject
            </ChangeButton>
          </Group>
        </Stack>
      </form>
    </Modal>
  );
}
