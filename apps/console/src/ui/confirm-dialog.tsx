import { Button, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';
import { Dialog } from './dialog';
import { ErrorAlert } from './error-alert';
import { useConfirmation } from './use-confirmation';
import { DialogButtons } from './dialog-buttons';

interface ConfirmDialogProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** The action, as shown in the title and on the button. */
  readonly label: string;
  /** The name of the affected item. */
  readonly target?: string | undefined;
  readonly isReady?: boolean;
  readonly onConfirm: () => void;
  readonly children: ReactNode;
}

/** Asks the user to confirm an action that is hard to undo. */
export function ConfirmDialog({
  isOpen,
  onClose,
  label,
  target,
  isReady = true,
  onConfirm,
  children,
}: ConfirmDialogProps) {
  const { confirm, isRunning, error } = useConfirmation(onConfirm, onClose, isOpen);
  return (
    <Dialog opened={isOpen} onClose={onClose} title={`${[label, target].filter(Boolean).join(' ')}?`}>
      <Stack>
        <Text component="div">{children}</Text>
        {error !== undefined && <ErrorAlert error={error} />}
        <DialogButtons onCancel={onClose} isCancelFocused>
          <Button color="red" disabled={!isReady} loading={isRunning} onClick={confirm}>
            {label}
          </Button>
        </DialogButtons>
      </Stack>
    </Dialog>
  );
}
