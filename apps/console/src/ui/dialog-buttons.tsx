import { Button, type ButtonProps, Group, type GroupProps } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { ReactNode } from 'react';

interface OpenButtonProps extends Omit<ButtonProps, 'children'> {
  readonly label: string;
  /** Renders the dialog. It is mounted only while it is open, so it always starts with a fresh state. */
  readonly children: (onClose: () => void) => ReactNode;
}

/** A button that opens a dialog. */
export function OpenButton({ label, children: renderDialog, ...props }: OpenButtonProps) {
  const [isOpen, dialog] = useDisclosure();
  return (
    <>
      <Button variant="default" {...props} onClick={dialog.open}>
        {label}
      </Button>
      {isOpen && renderDialog(dialog.close)}
    </>
  );
}

interface DialogButtonsProps extends GroupProps {
  readonly onCancel: () => void;
  readonly cancelLabel?: string;
  /** Set this if a stray Enter must not run the main action. */
  readonly isCancelFocused?: boolean;
}

/** The last row of a dialog: a button that cancels, followed by the main action. */
export const DialogButtons = ({ onCancel, cancelLabel, isCancelFocused, children, ...props }: DialogButtonsProps) => (
  <Group justify="flex-end" {...props}>
    <Button variant="default" onClick={onCancel} data-autofocus={isCancelFocused || undefined}>
      {cancelLabel ?? 'Cancel'}
    </Button>
    {children}
  </Group>
);
