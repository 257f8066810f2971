import { createLink } from '@tanstack/react-router';
import {
  type ComponentProps,
  type KeyboardEvent,
  type ReactNode,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';

interface MenuButtonProps extends ComponentProps<'button'> {
  /** The `MenuItem`s and `MenuLink`s, which are mounted only while the menu is open. */
  readonly menu: ReactNode;
}

const gapPx = 6;

/** Places the menu below its button, or above it if there is no room, and within the window. */
function placeMenu(menu: HTMLElement, button: HTMLElement): void {
  const { left, top, bottom } = button.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = menu;
  const fitsBelow = bottom + gapPx + height <= innerHeight;
  menu.style.left = `${Math.max(gapPx, Math.min(left, document.documentElement.clientWidth - width - gapPx))}px`;
  menu.style.top = `${fitsBelow ? bottom + gapPx : Math.max(gapPx, top - gapPx - height)}px`;
}

/**
 * A button that opens a menu. Unlike Mantine's, it adds no positioning library to the entry bundle, and is cheap enough
 * for every cell of a table.
 */
export function MenuButton({ menu, ...props }: MenuButtonProps) {
  const id = useId();
  const [isOpen, setIsOpen] = useState(false);
  const buttonRef = useRef<HTMLButtonElement>(null);
  const menuRef = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [element, button] = [menuRef.current, buttonRef.current];
    if (!element || !button) return undefined;
    const place = (): void => placeMenu(element, button);
    const closeIfOutside = (event: Event): void =>
      setIsOpen(event.composedPath().some((target) => target === element || target === button));
    place();
    element.focus({ preventScroll: true });
    const listeners = new AbortController();
    const options = { capture: true, signal: listeners.signal };
    for (const type of ['scroll', 'resize']) addEventListener(type, place, options);
    for (const type of ['pointerdown', 'focusin']) addEventListener(type, closeIfOutside, options);
    return () => listeners.abort();
  }, [isOpen]);
  const close = (): void => {
    buttonRef.current?.focus();
    setIsOpen(false);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') close();
    const items = [...event.currentTarget.querySelectorAll<HTMLElement>('[role^=menuitem]')];
    const index = items.findIndex((item) => item === event.target);
    const next = { ArrowDown: (index + 1) % items.length, ArrowUp: Math.max(index, 0) - 1, Home: 0, End: -1 }[
      event.key
    ];
    if (next === undefined) return;
    event.preventDefault();
    items.at(next)?.focus();
  };
  return (
    <>
      <button
        {...props}
        id={id}
        ref={buttonRef}
        type="button"
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      />
      {isOpen && (
        <div
          ref={menuRef}
          role="menu"
          aria-labelledby={id}
          tabIndex={-1}
          className="menu"
          onKeyDown={onKeyDown}
          onClick={close}
        >
          {menu}
        </div>
      )}
    </>
  );
}

export const MenuItem = (props: ComponentProps<'button'>) => <button type="button" role="menuitem" {...props} />;
export const MenuLink = createLink((props: ComponentProps<'a'>) => <a {...props} role="menuitem" />);
