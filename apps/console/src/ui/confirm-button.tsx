import type { ButtonProps } from '@mantine/core';
import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import type { ReactNode } from 'react';
import { useLayoutEffect, useRef } from 'react';
import { Question } from './question';

interface ConfirmButtonProps extends ButtonProps {
  /** The action, as shown on the button and in the dialog. */
  readonly label: string;
  /** What the action applies to. Screen readers may announce the button without its row. */
  readonly of?: string;
  readonly question: ReactNode;
  /** False while the dialog's content is loading or failed to load, which disables confirming. */
  readonly isReady?: boolean;
  /** Called when the dialog opens or closes. */
  readonly onAsk?: (isAsking: boolean) => void;
  readonly onConfirm: () => void;
}

/** A button that asks for confirmation, for actions that are hard to undo. */
export function ConfirmButton({ label, of, question, isReady = true, onAsk, onConfirm, ...props }: ConfirmButtonProps) {
  const [isAsking, asking] = useDisclosure(false, { onOpen: () => onAsk?.(true), onClose: () => onAsk?.(false) });
  const button = useRef<HTMLButtonElement>(null);
  // The button often disappears with the item it removes. Move the focus to the content, so that keyboard users do not
  // restart at the top of the page.
  useLayoutEffect(
    () => () => {
      if (document.activeElement === button.current) document.getElementById('content')?.focus({ preventScroll: true });
    },
    [],
  );
  return (
    <>
      <Button
        size="compact-sm"
        variant="default"
        {...props}
        ref={button}
        onClick={asking.open}
        aria-label={of === undefined ? undefined : `${label} ${of}`}
      >
        {label}
      </Button>
      <Question isOpen={isAsking} onClose={asking.close} label={label} of={of} isReady={isReady} onConfirm={onConfirm}>
        {question}
      </Question>
    </>
  );
}
