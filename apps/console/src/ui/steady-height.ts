import { useRef } from 'react';

/**
 * Keeps the content above a row of buttons from shrinking while the pointer is over the buttons. Otherwise a message
 * that disappears after the last keystroke would move a button out from under the mouse, and the click would be lost.
 */
export function useSteadyHeight() {
  const contentRef = useRef<HTMLDivElement>(null);
  const lockHeight = (isLocked: boolean): void => {
    const content = contentRef.current;
    if (content) content.style.minHeight = isLocked ? `${content.offsetHeight}px` : '';
  };
  return {
    contentRef,
    buttonRowProps: { onPointerEnter: () => lockHeight(true), onPointerLeave: () => lockHeight(false) },
  };
}
