import { useRef } from 'react';

/**
 * Keeps the content above a row of buttons from shrinking while the pointer is over them. Otherwise a message that
 * disappears after the last keystroke would move a button out from under the mouse, and the click would be lost.
 */
export function useSteadyHeight() {
  const above = useRef<HTMLDivElement>(null);
  const hold = (isHeld: boolean): void => {
    const content = above.current;
    if (content) content.style.minHeight = isHeld ? `${content.offsetHeight}px` : '';
  };
  return { above, buttons: { onPointerEnter: () => hold(true), onPointerLeave: () => hold(false) } };
}
