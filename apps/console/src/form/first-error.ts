import { flushSync } from 'react-dom';

const errorSelector = '[aria-invalid="true"], [aria-required="true"], .error';
const firstIn = (container: Element | null | undefined): HTMLElement | undefined =>
  container?.querySelector<HTMLElement>(errorSelector) ?? undefined;

/** Scrolls to the form's first error and focuses its field. */
export function goToFirstError(): void {
  let found = firstIn(document.querySelector('.form'));
  // A table row only flags that its entry has an error, so open the entry to find the field.
  for (let row = rowOf(found); row; row = rowOf(found)) {
    const clicked = row;
    flushSync(() => clicked.click());
    found = firstIn(clicked.closest('.entries')?.querySelector('.entry-fields'));
  }
  found?.scrollIntoView({ block: 'center' });
  found?.focus({ preventScroll: true });
}

const rowOf = (found: HTMLElement | undefined) => found?.closest<HTMLElement>('[data-entry]');
