import { flushSync } from 'react-dom';

const wrong = '[aria-invalid="true"], [aria-required="true"], .error';
const firstIn = (part: Element | null | undefined): HTMLElement | undefined =>
  part?.querySelector<HTMLElement>(wrong) ?? undefined;

/** Scrolls to the form's first error and focuses its field. */
export function goToFirstError(): void {
  let found = firstIn(document.querySelector('.form'));
  // A table row only flags that its entry has an error, so open the entry to find the field.
  for (let line = lineOf(found); line; line = lineOf(found)) {
    const pressed = line;
    flushSync(() => pressed.click());
    found = firstIn(pressed.closest('.entries')?.querySelector('.entry-fields'));
  }
  found?.scrollIntoView({ block: 'center' });
  found?.focus({ preventScroll: true });
}

const lineOf = (found: HTMLElement | undefined) => found?.closest<HTMLElement>('[data-entry]');
