import { useEffect, useState } from 'react';

/**
 * Defers a button's action until the latest edit has been validated, so that a click during validation is not lost.
 * `action` runs once validation finishes, and can check the result.
 */
export function useDeferredAction(isValidated: boolean, action: () => void) {
  const [isRequested, setIsRequested] = useState(false);
  useEffect(() => {
    if (!isRequested || !isValidated) return;
    setIsRequested(false);
    action();
    // oxlint-disable-next-line react/exhaustive-deps -- The click and the validation trigger the action, not a new callback.
  }, [isRequested, isValidated]);
  return { trigger: () => setIsRequested(true), isWaiting: isRequested && !isValidated };
}

/**
 * Returns the `disabled` attributes for a button that uses `useDeferredAction`. While validation is running, the last
 * result may be stale, so a blocked button looks disabled but still accepts clicks.
 */
export const disabledAttributes = (isBlocked: boolean, isValidated: boolean) => ({
  disabled: isBlocked && isValidated,
  ...(isBlocked && !isValidated && { 'aria-disabled': true, 'data-disabled': true }),
});
