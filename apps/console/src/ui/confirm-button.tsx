import { Button, type ButtonProps } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { type ReactNode, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { ConfirmDialog } from './confirm-dialog';

interface ConfirmButtonProps extends ButtonProps {
  /** The action, as shown on the button and in the dialog. */
  readonly label: string;
  /** The name of the affected item. Screen readers may announce the button without its row. */
  readonly target?: string;
  readonly message: ReactNode;
  /** False while the dialog's content is loading or failed to load, which disables confirming. */
  readonly isReady?: boolean;
  /** Called when the dialog opens or closes. */
  readonly onOpenChange?: (isOpen: boolean) => void;
  readonly onConfirm: () => void;
}

/** A button that asks for confirmation, for actions that are hard to undo. */
export function ConfirmButton({
  label,
  target,
  message,
  isReady = true,
  onOpenChange,
  onConfirm,
  ...props
}: ConfirmButtonProps) {
  const [isOpen, dialog] = useDisclosure(false, {
    onOpen: () => onOpenChange?.(true),
    onClose: () => onOpenChange?.(false),
  });
  const buttonRef = useRef<HTMLButtonElement>(null);
  // The button often disappears with the item it removes. Move the focus to the content, so that keyboard users do not
  // restart at the top of the page.
  const moveFocus = useEffectEvent(() => {
    if (isOpen || document.activeElement === buttonRef.current)
      document.getElementById('content')?.focus({ preventScroll: true });
  });
  useLayoutEffect(() => () => moveFocus(), []);
  return (
    <>
      <Button
        size="compact-sm"
        variant="default"
        {...props}
        ref={buttonRef}
        onClick={dialog.open}
        aria-label={target === undefined ? undefined : `${label} ${target}`}
      >
        {label}
      </Button>
      <ConfirmDialog
        isOpen={isOpen}
        onClose={dialog.close}
        label={label}
        target={target}
        isReady={isReady}
        onConfirm={onConfirm}
      >
        {message}
      </ConfirmDialog>
    </>
  );
}
