import type { Page } from 'playwright-core';

/**
 * Clicks the console's SSO button and fills in the identity provider's forms. `beforeRedirect` runs just before the
 * provider redirects back.
 */
export async function signInAtProvider(
  page: Page,
  login: string,
  beforeRedirect = (): void => undefined,
): Promise<void> {
  await page.getByRole('link', { name: 'Sign in with Example' }).click();
  await page.getByPlaceholder('Enter any login').fill(login);
  await page.getByPlaceholder('and password').fill('any');
  await page.getByRole('button', { name: 'Sign-in', exact: true }).click();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await allowOfflineAccess(page, beforeRedirect);
}

/** Accepts the consent prompt. The node requests it at every sign-in because it gets no refresh token otherwise. */
export async function allowOfflineAccess(page: Page, beforeRedirect = (): void => undefined): Promise<void> {
  await page.getByText('offline access').first().waitFor();
  beforeRedirect();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
}

/** Stubs external requests, because the provider's pages load a web font. */
export async function blockExternalRequests(page: Page): Promise<void> {
  const isExternal = ({ hostname }: URL): boolean => hostname !== '127.0.0.1';
  await page.context().route(isExternal, (route) => route.fulfill({ contentType: 'text/css', body: '' }));
}
