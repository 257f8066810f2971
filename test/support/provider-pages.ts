import type { Page } from 'playwright-core';

/** Presses the button of the console, and fills in the forms of the provider. `between`: just before it sends the browser back. */
export async function signInAtProvider(page: Page, login: string, between = (): void => undefined): Promise<void> {
  await page.getByRole('link', { name: 'Sign in with Example' }).click();
  await page.getByPlaceholder('Enter any login').fill(login);
  await page.getByPlaceholder('and password').fill('any');
  await page.getByRole('button', { name: 'Sign-in', exact: true }).click();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
  await allowOfflineAccess(page, between);
}

/** Answers the consent prompt that the node asks for at each sign-in, because it gets no refresh token without one. */
export async function allowOfflineAccess(page: Page, between = (): void => undefined): Promise<void> {
  await page.getByText('offline access').first().waitFor();
  between();
  await page.getByRole('button', { name: 'Continue', exact: true }).click();
}

/** The provider's pages want a font from elsewhere. Nothing leaves this machine. */
export async function stayOnThisMachine(page: Page): Promise<void> {
  const isElsewhere = ({ hostname }: URL): boolean => hostname !== '127.0.0.1';
  await page.context().route(isElsewhere, (route) => route.fulfill({ contentType: 'text/css', body: '' }));
}
