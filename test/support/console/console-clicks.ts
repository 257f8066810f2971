import { randomUUID } from 'node:crypto';
import type { Page } from 'playwright-core';

/**
 * Counts the clicks that a job takes, as the page sees them. Focusing a field with `fill` and typing are free. Choosing
 * from a native list counts as two clicks, although Playwright needs none.
 */
export async function countClicks(page: Page, job: () => Promise<void>): Promise<number> {
  // The count is kept in the tab's storage, so that it survives page loads.
  const counter = `sessionStorage['clicks-${randomUUID()}']`;
  const listen = `{
    const add = (clicks) => void (${counter} = Number(${counter} ?? 0) + clicks);
    addEventListener('pointerdown', () => add(1), true);
    addEventListener('change', ({ target }) => target instanceof HTMLSelectElement && add(2), true);
  }`;
  await page.addInitScript(listen);
  await page.evaluate(listen);
  await job();
  return await page.evaluate<number>(`Number(${counter} ?? 0)`);
}
