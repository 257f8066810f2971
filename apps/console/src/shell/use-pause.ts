import { useEffect, useState } from 'react';

const pauseMs = 2_000;

/**
 * True once the user has stopped typing for a moment. A dialog that opened mid-typing would swallow the next
 * keystrokes.
 */
export function usePause(isAwaited: boolean): boolean {
  const [isPaused, setIsPaused] = useState(false);
  useEffect(() => {
    if (!isAwaited) return undefined;
    const markPaused = (): void => setIsPaused(true);
    let timer = setTimeout(markPaused, pauseMs);
    const waitAgain = (): void => {
      clearTimeout(timer);
      timer = setTimeout(markPaused, pauseMs);
    };
    addEventListener('keydown', waitAgain, { capture: true });
    return () => {
      removeEventListener('keydown', waitAgain, { capture: true });
      clearTimeout(timer);
      setIsPaused(false);
    };
  }, [isAwaited]);
  return isPaused;
}
