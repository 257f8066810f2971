import { useState } from 'react';
import { runActions } from '../api/actions';

/** Runs a confirmed action, and closes its dialog only when the action has ended. */
export function useConfirmation(
  onConfirm: (() => void) | undefined,
  onClose: () => void,
): { readonly confirm: () => void; readonly isRunning: boolean } {
  const [isRunning, setIsRunning] = useState(false);
  const confirm = (): void => {
    if (!onConfirm) return;
    setIsRunning(true);
    void runActions(onConfirm).then(() => {
      setIsRunning(false);
      onClose();
    });
  };
  return { confirm, isRunning };
}
