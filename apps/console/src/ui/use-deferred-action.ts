import { useEffect, useState } from 'react';

/**
 * For a button that depends on validating the latest edit. A click during validation is not lost: `action` runs once
 * validation finishes, and can check its result.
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
 * The attributes for such a button. While validation is running, its last result may be stale, so the button keeps its
 * look but accepts clicks.
 */
export const disabledAttributes = (isBlocked: boolean, isValidated: boolean) => ({
  disabled: isBlocked && isValidated,
  ...(isBlocked && !isValidated && { 'aria-disabled': true, 'data-disabled': true }),
});
