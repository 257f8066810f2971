import { Modal } from '@mantine/core';
import type { ModalProps } from '@mantine/core';
import type { FocusEvent, KeyboardEvent } from 'react';
import { useEffect } from 'react';

/** Every open modal listens for Escape on the window, but ignores it on an element with this attribute. */
const hideEscapeFromModals = ({ target }: FocusEvent): void =>
  target.setAttribute('data-mantine-stop-propagation', 'true');

/** The button that has opened the modal may be disabled or gone, so the dialog behind it gets the focus. */
function focusTopDialog(): void {
  if (document.activeElement !== document.body) return;
  [...document.querySelectorAll<HTMLElement>('[role="dialog"]')].at(-1)?.focus();
}

/** A modal that can open on top of another one. Escape and shortcuts such as Ctrl+Z do not reach what is behind it. */
export function StackedModal(props: Omit<ModalProps, 'opened'>) {
  useEffect(() => focusTopDialog, []);
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey) event.stopPropagation();
    if (event.key === 'Escape' && !event.nativeEvent.isComposing) props.onClose();
  };
  return <Modal opened {...props} closeOnEscape={false} onFocus={hideEscapeFromModals} onKeyDown={onKeyDown} />;
}
