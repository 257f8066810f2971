import { useState } from 'react';
import { runActions } from '../api/actions';
import { isConflict } from '../api/problem';

/** Runs a confirmed action, and closes its dialog only when the action has ended. After a conflict, it asks again. */
export function useConfirmation(
  onConfirm: (() => void) | undefined,
  onClose: () => void,
): { readonly confirm: () => void; readonly isRunning: boolean } {
  const [isRunning, setIsRunning] = useState(false);
  const confirm = (): void => {
    if (!onConfirm) return;
    setIsRunning(true);
    void runActions(onConfirm).then((errors) => {
      setIsRunning(false);
      if (!errors.some(isConflict)) onClose();
    });
  };
  return { confirm, isRunning };
}
