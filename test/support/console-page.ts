import { readFileSync } from 'node:fs';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import { launchChromium } from './documentation-page';
import { eventually, patienceMs } from './eventually';
import type { World } from './world';

const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

interface Finding {
  readonly id: string;
  readonly impact: string | null;
  readonly nodes: readonly { readonly target: readonly string[]; readonly failureSummary?: string }[];
}

const phone = { width: 390, height: 844 };
/** Beside the navigation, the screen is narrower there than on a phone that lies. */
const tablet = { width: 820, height: 1180 };

let launching: Promise<Browser> | undefined;

/** The browser of the suites that run together. Each user in it has separate cookies and storage. */
export const sharedBrowser = (): Promise<Browser> => (launching ??= launchChromium());
export const closeSharedBrowser = async (): Promise<void> => (await launching)?.close();

/** A user of the web console with a separate browser, who finds things by the visible text. */
export class ConsoleUser {
  /**
   * Warnings and errors on the browser's console, including violations of the content security policy, and exceptions.
   */
  readonly complaints: string[] = [];

  private constructor(
    readonly url: string,
    readonly context: BrowserContext,
    readonly page: Page,
  ) {
    this.#listen(page);
  }

  /**
   * A user who stays signed in for all tests of a suite, because a new page with its sign-in takes two seconds of a
   * core. A test that ends logins, changes clocks or starts signed out needs its own browser.
   */
  static async signedIn(browser: Browser, { url, admin }: Pick<World, 'url' | 'admin'>): Promise<ConsoleUser> {
    const user = await ConsoleUser.with(browser, url);
    await user.signIn(admin);
    return user;
  }

  static async with(
    browser: Browser,
    url: string,
    { width = 1280, ...options }: { readonly width?: number; readonly timezoneId?: string } = {},
  ): Promise<ConsoleUser> {
    const context = await browser.newContext({ viewport: { width, height: 900 }, ...options });
    context.setDefaultTimeout(patienceMs);
    return new ConsoleUser(url, context, await context.newPage());
  }

  /** Opens another tab of the same browser. */
  async anotherTab(path: string): Promise<Page> {
    const page = await this.context.newPage();
    this.#listen(page);
    await page.goto(`${this.url}/console${path}`);
    return page;
  }

  async signIn({ email, password }: { readonly email: string; readonly password: string }, path = ''): Promise<void> {
    await this.page.goto(`${this.url}/console${path}`);
    await this.page.getByLabel('E-mail').fill(email);
    await this.page.getByLabel('Password', { exact: true }).fill(password);
    const button = this.page.getByRole('button', { name: 'Sign in', exact: true, disabled: false });
    const account = this.page.getByRole('button', { name: 'Your account' });
    await eventually('the user is signed in', async () => {
      // Again if a busy node asks for it. The button is disabled before the answer, and gone after the sign-in.
      if (await button.isVisible()) await button.click({ timeout: 1_000 }).catch(() => undefined);
      return await account.isVisible();
    });
  }

  async open(path: string): Promise<void> {
    await this.page.goto(`${this.url}/console${path}`);
  }

  /**
   * Opens a page as a link does, which takes a sixth of the time of loading it. Nothing of the former page is left
   * then.
   */
  async follow(path: string): Promise<void> {
    const goTo = (next: string) =>
      this.page.evaluate(`history.pushState({}, '', ${JSON.stringify(`/console${next}`)})`);
    await goTo('/nowhere');
    await this.page.getByText('There is no such page').waitFor();
    await goTo(path);
  }

  /** Accessibility problems that axe finds. */
  async hindrances(page = this.page): Promise<readonly string[]> {
    // Waits for transitions, because axe takes half transparent text for weak colours. The page itself must not
    // evaluate code, so this comes from outside. The blinking cursor of an editor never ends, so it does not count.
    const isMoving = `document.getAnimations().some(
      ({ playState, animationName = '' }) => playState === 'running' && !animationName.startsWith('cm-blink'))`;
    await eventually('the page has come to rest', async () => !(await page.evaluate<boolean>(isMoving)));
    if (!(await page.evaluate<boolean>(`'axe' in window`))) await page.evaluate(axe);
    const violations = (await page.evaluate(
      `axe.run(document, { resultTypes: ['violations'] }).then(({ violations }) => violations)`,
    )) as readonly Finding[];
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target.join(' ')}`));
  }

  /**
   * Checks the page on a desktop in light colours and on a phone in dark ones. There and on a tablet, nothing may be wider
   * than the screen.
   */
  async hindrancesEverywhere(): Promise<readonly string[]> {
    const { page } = this;
    const desk = page.viewportSize() ?? { width: 1280, height: 900 };
    const onDesk = await this.hindrances();
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.setViewportSize(phone);
    const onPhone = await this.hindrances();
    const isWider = () => page.evaluate<boolean>('document.documentElement.scrollWidth > innerWidth');
    const standsOut = [];
    if (await isWider()) standsOut.push('wider than a phone');
    await page.setViewportSize(tablet);
    if (await isWider()) standsOut.push('wider than a tablet');
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize(desk);
    return [...onDesk, ...onPhone.map((each) => `phone, dark: ${each}`), ...standsOut];
  }

  close(): Promise<void> {
    return this.context.close();
  }

  #listen(page: Page): void {
    page.on('console', (message) => {
      // Browsers log each answer of a node that is not ready. On a busy machine that is no fault of the page.
      if (message.location().url.endsWith('/ready')) return;
      if (message.type() === 'error' || message.type() === 'warning') this.complaints.push(message.text());
    });
    page.on('pageerror', (error) => this.complaints.push(String(error)));
  }
}

/** Finds a field of a form by its label. */
export const field = (page: Page, label: string): Locator => page.getByRole('textbox', { name: label, exact: true });

/**
 * Publishes the edited config, and waits for the message of the new version, because that of the last one may still be
 * visible.
 */
export async function publish(page: Page, note = ''): Promise<void> {
  await page.getByRole('button', { name: 'Review' }).click();
  if (note) await page.getByLabel('Why?').fill(note);
  const [answer] = await Promise.all([
    page.waitForResponse((each) => each.request().method() === 'PUT' && /\/configs\//.test(each.url()) && each.ok()),
    page.getByRole('button', { name: 'Publish', exact: true }).click(),
  ]);
  const { version } = (await answer.json()) as { readonly version: number };
  await page.getByText(`Version ${version} published`).waitFor();
}
