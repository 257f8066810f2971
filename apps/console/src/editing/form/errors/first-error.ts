import { flushSync } from 'react-dom';

const errorSelector = '[aria-invalid="true"], [aria-required="true"], .error';
const findFirstErrorIn = (container: Element | null | undefined): HTMLElement | undefined =>
  container?.querySelector<HTMLElement>(errorSelector) ?? undefined;

/** Scrolls to the form's first error and focuses its field. */
export function goToFirstError(): void {
  let errorElement = findFirstErrorIn(document.querySelector('.form'));
  // A table row only flags that its entry has an error, so open the entry to find the field.
  for (let row = rowOf(errorElement); row; row = rowOf(errorElement)) {
    const clicked = row;
    flushSync(() => clicked.click());
    errorElement = findFirstErrorIn(clicked.closest('.entries')?.querySelector('.entry-fields'));
  }
  errorElement?.scrollIntoView({ block: 'center' });
  errorElement?.focus({ preventScroll: true });
}

const rowOf = (element: HTMLElement | undefined) => element?.closest<HTMLElement>('[data-entry]');
