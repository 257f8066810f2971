// oxlint-disable-next-line no-restricted-imports -- This is the wrapper that everything else uses.
import { Modal, type ModalProps } from '@mantine/core';
import {
  type FocusEvent,
  type KeyboardEvent,
  type MouseEvent,
  type SyntheticEvent,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react';
import { type Action, runningActions } from '../api/actions';
import { useSubject } from '../api/subject';
import { dialogLocks } from './open-dialogs';

interface DialogProps extends Omit<ModalProps, 'opened'> {
  readonly opened?: boolean;
  /** A credential is shown only once, so only the content's own button closes the dialog while it is visible. */
  readonly showsCredential?: boolean;
  /** Whether it can open on top of another dialog. Escape and shortcuts such as Ctrl+Z then do not reach that one. */
  readonly isStacked?: boolean;
}

/**
 * Every dialog of the console. While an action runs that started after it opened, it cannot be closed or submitted
 * again. Earlier actions do not count, because one of them may be waiting for this dialog, as when it asks about a risk.
 */
export function Dialog({ opened = true, showsCredential = false, isStacked = false, onClose, ...props }: DialogProps) {
  const earlierActions = useMemo(() => (opened ? runningActions.get() : undefined), [opened]);
  const isRunning = hasStartedSince(earlierActions, useSubject(runningActions));
  const isRunningNow = (): boolean => hasStartedSince(earlierActions, runningActions.get());
  const isLocked = (): boolean => isRunningNow() || (opened && showsCredential);
  useEffect(() => {
    dialogLocks.add(isLocked);
    return () => void dialogLocks.delete(isLocked);
  });
  useEffect(() => (isStacked ? focusTopDialog : undefined), [isStacked, isRunning]);
  // A double click can open the dialog or reveal its credential, and then land on whatever has appeared there.
  const hasBeenClicked = useRef(false);
  useLayoutEffect(() => {
    hasBeenClicked.current = false;
  }, [opened, showsCredential]);

  const close = (): void => void (!isLocked() && onClose());
  const guardClick = (event: MouseEvent): void => {
    if (event.detail === 1) hasBeenClicked.current = true;
    const endsEarlierDoubleClick = event.detail > 1 && !hasBeenClicked.current;
    if (isRunningNow() || endsEarlierDoubleClick) ignore(event);
  };
  const keepKeysInside = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey) event.stopPropagation();
    if (event.key === 'Escape' && !event.nativeEvent.isComposing) close();
  };
  return (
    <Modal
      opened={opened}
      onClose={close}
      withCloseButton={!showsCredential}
      aria-busy={isRunning}
      onClickCapture={guardClick}
      onSubmitCapture={(event) => void (isRunningNow() && ignore(event))}
      {...(isStacked && { closeOnEscape: false, onFocus: hideEscapeFromModals, onKeyDown: keepKeysInside })}
      {...props}
    />
  );
}

const hasStartedSince = (earlier: readonly Action[] | undefined, running: readonly Action[]): boolean =>
  earlier !== undefined && running.some((action) => !earlier.includes(action));

function ignore(event: SyntheticEvent): void {
  event.preventDefault();
  event.stopPropagation();
}

/** Every open modal listens for Escape on the window, but ignores it on an element with this attribute. */
const hideEscapeFromModals = ({ target }: FocusEvent): void =>
  target.setAttribute('data-mantine-stop-propagation', 'true');

/** A button loses the focus when it is disabled or removed, but a stacked dialog gets its keys only through the focus. */
function focusTopDialog(): void {
  if (document.activeElement !== document.body) return;
  [...document.querySelectorAll<HTMLElement>('[role="dialog"]')].at(-1)?.focus();
}
