import { useState } from 'react';
import { runActions } from '../api/actions';
import { isConflict } from '../api/problem';
import { wasNotified } from './notices';

/**
 * Runs a confirmed action, and closes its dialog only when the action has succeeded. The dialog shows `error`, unless a
 * notification has reported it, or it is a conflict, which `ChangedElsewhere` explains.
 */
export function useConfirmation(
  onConfirm: (() => void) | undefined,
  onClose: () => void,
  isOpen = true,
): { readonly confirm: () => void; readonly isRunning: boolean; readonly error: unknown } {
  const [isRunning, setIsRunning] = useState(false);
  const [error, setError] = useState<unknown>();
  if (!isOpen && error !== undefined) setError(undefined);
  const confirm = (): void => {
    if (!onConfirm) return;
    setIsRunning(true);
    void runActions(onConfirm).then((errors) => {
      setIsRunning(false);
      setError(errors.find((each) => !wasNotified(each) && !isConflict(each)));
      if (errors.length === 0) onClose();
    });
  };
  return { confirm, isRunning, error };
}
