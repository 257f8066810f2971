import { useEffect, useState } from 'react';

const pauseMs = 2_000;

/**
 * True once the user has stopped typing for a moment. A dialog that opened mid-typing would swallow the next
 * keystrokes.
 */
export function useTypingPause(isEnabled: boolean): boolean {
  const [isPaused, setIsPaused] = useState(false);
  useEffect(() => {
    if (!isEnabled) return undefined;
    const markPaused = (): void => setIsPaused(true);
    let timer = setTimeout(markPaused, pauseMs);
    const restartTimer = (): void => {
      clearTimeout(timer);
      timer = setTimeout(markPaused, pauseMs);
    };
    addEventListener('keydown', restartTimer, { capture: true });
    return () => {
      removeEventListener('keydown', restartTimer, { capture: true });
      clearTimeout(timer);
      setIsPaused(false);
    };
  }, [isEnabled]);
  return isPaused;
}
