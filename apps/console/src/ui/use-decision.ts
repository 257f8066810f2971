import { useEffect, useState } from 'react';

/**
 * For a button that depends on validating the latest edit. A click during validation is not lost: `action` runs once
 * validation finishes, and can check its result.
 */
export function useDecision(isChecked: boolean, go: () => void) {
  const [isDecided, setIsDecided] = useState(false);
  useEffect(() => {
    if (!isDecided || !isChecked) return;
    setIsDecided(false);
    go();
  }, [isDecided, isChecked]);
  return { decide: () => setIsDecided(true), isWaiting: isDecided && !isChecked };
}

/**
 * The attributes for such a button. While validation is running, its last result may be stale, so the button keeps its
 * look but accepts clicks.
 */
export const disabledAttributes = (isHindered: boolean, isChecked: boolean) => ({
  disabled: isHindered && isChecked,
  ...(isHindered && !isChecked && { 'aria-disabled': true, 'data-disabled': true }),
});
