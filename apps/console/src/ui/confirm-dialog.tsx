import { Button, Group, Modal, Stack, Text } from '@mantine/core';
import type { ReactNode } from 'react';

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
export const ConfirmDialog = ({
  isOpen,
  onClose,
  label,
  target,
  isReady = true,
  onConfirm,
  children,
}: ConfirmDialogProps) => (
  <Modal opened={isOpen} onClose={onClose} title={`${[label, target].filter(Boolean).join(' ')}?`}>
    <Stack>
      <Text component="div">{children}</Text>
      <Group justify="flex-end">
        <Button variant="default" onClick={onClose} data-autofocus>
          Cancel
        </Button>
        <Button
          color="red"
          disabled={!isReady}
          onClick={() => {
            onClose();
            onConfirm();
          }}
        >
          {label}
        </Button>
      </Group>
    </Stack>
  </Modal>
);
