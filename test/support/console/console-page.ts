import { readFileSync } from 'node:fs';
import type { Browser, BrowserContext, Locator, Page } from 'playwright-core';
import { launchChromium } from '../docs/documentation-page';
import { eventually, waitTimeoutMs } from '../common/eventually';
import type { World } from '../node/world';

const axe = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

interface AxeViolation {
  readonly id: string;
  readonly nodes: readonly { readonly target: readonly string[]; readonly failureSummary?: string }[];
}

const phone = { width: 390, height: 844 };
/** With the navigation open, a tablet has less room for content than a phone in landscape. */
const tablet = { width: 820, height: 1180 };

/**
 * Animations cost CPU time for every frame, delay clicks, and make axe read fading text as low contrast. The page's
 * content security policy does not apply to a constructed style sheet.
 */
const disableAnimations = `{
  const sheet = new CSSStyleSheet();
  sheet.replaceSync('*, ::before, ::after { animation: none !important; transition: none !important }');
  document.adoptedStyleSheets.push(sheet);
}`;

let browserPromise: Promise<Browser> | undefined;

/** The browser shared by suites that run together. Each user in it has separate cookies and storage. */
export const sharedBrowser = (): Promise<Browser> => (browserPromise ??= launchChromium());
export const closeSharedBrowser = async (): Promise<void> => (await browserPromise)?.close();

/** A console user with an isolated browser context, who finds elements by their visible text. */
export class ConsoleUser {
  /** Warnings, errors and exceptions on the browser console, including content security policy violations. */
  readonly browserErrors: string[] = [];

  private constructor(
    readonly url: string,
    readonly context: BrowserContext,
    readonly page: Page,
  ) {
    this.#listen(page);
  }

  /**
   * A user who stays signed in for a whole suite, because opening a page and signing in costs two seconds of CPU time.
   * A test that revokes sessions, changes the clock or starts signed out needs its own user.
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
    context.setDefaultTimeout(waitTimeoutMs);
    await context.addInitScript(disableAnimations);
    return new ConsoleUser(url, context, await context.newPage());
  }

  /** Opens another tab in the same browser context. */
  async anotherTab(path: string): Promise<Page> {
    const page = await this.context.newPage();
    this.#listen(page);
    await page.goto(`${this.url}/console${path}`);
    return page;
  }

  async signIn({ email, password }: { readonly email: string; readonly password: string }, path = ''): Promise<void> {
    await this.page.goto(`${this.url}/console${path}`);
    await this.page.getByLabel('Email').fill(email);
    await this.page.getByLabel('Password', { exact: true }).fill(password);
    const button = this.page.getByRole('button', { name: 'Sign in', exact: true, disabled: false });
    const account = this.page.getByRole('button', { name: 'Your account' });
    await eventually('the user is signed in', async () => {
      // Click again if a busy node asks for a retry. The button is disabled while the request is pending, and gone
      // after sign-in.
      if (await button.isVisible()) await button.click({ timeout: 1_000 }).catch(() => undefined);
      return await account.isVisible();
    });
  }

  async open(path: string): Promise<void> {
    await this.page.goto(`${this.url}/console${path}`);
  }

  /**
   * Navigates client-side, which is six times faster than a page load. Goes through an unknown page, so that nothing of
   * the previous screen remains.
   */
  async navigate(path: string): Promise<void> {
    const goTo = (next: string) =>
      this.page.evaluate(`history.pushState({}, '', ${JSON.stringify(`/console${next}`)})`);
    await goTo('/nowhere');
    await this.page.getByText('Page not found').waitFor();
    await goTo(path);
  }

  /** Keeps the page from noticing changes made elsewhere, until the returned function is called. */
  async pauseFollowing(): Promise<() => Promise<void>> {
    const poll = '**/v1/auth/me';
    const held = Promise.withResolvers<void>();
    const resumed = Promise.withResolvers<void>();
    await this.page.route(poll, async (route) => {
      held.resolve();
      await resumed.promise;
      // The page may have cancelled the request.
      await route.continue().catch(() => undefined);
    });
    await held.promise;
    return () => {
      resumed.resolve();
      return this.page.unrouteAll({ behavior: 'wait' });
    };
  }

  /** The accessibility violations that axe finds, of any impact. */
  async a11yViolations(page = this.page): Promise<readonly string[]> {
    // Dialogs and menus are transparent for their first two frames.
    await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
    if (!(await page.evaluate<boolean>(`'axe' in window`))) await page.evaluate(axe);
    const violations = (await page.evaluate(
      `axe.run(document, { resultTypes: ['violations'] }).then(({ violations }) => violations)`,
    )) as readonly AxeViolation[];
    return violations.flatMap(({ id, nodes }) => nodes.map(({ target }) => `${id}: ${target.join(' ')}`));
  }

  /**
   * Checks accessibility on a desktop in light mode and on a phone in dark mode, and that nothing overflows a phone or
   * a tablet.
   */
  async a11yViolationsOnAllDevices(): Promise<readonly string[]> {
    const { page } = this;
    const desktop = page.viewportSize() ?? { width: 1280, height: 900 };
    const onDesktop = await this.a11yViolations();
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.setViewportSize(phone);
    const onPhone = await this.a11yViolations();
    const isWider = () => page.evaluate<boolean>('document.documentElement.scrollWidth > innerWidth');
    const overflows = [];
    if (await isWider()) overflows.push('wider than a phone');
    await page.setViewportSize(tablet);
    if (await isWider()) overflows.push('wider than a tablet');
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize(desktop);
    return [...onDesktop, ...onPhone.map((each) => `phone, dark: ${each}`), ...overflows];
  }

  close(): Promise<void> {
    return this.context.close();
  }

  #listen(page: Page): void {
    page.on('console', (message) => {
      const { url } = message.location();
      // Browsers log every failed readiness check. On a busy machine that is not the page's fault.
      if (url.endsWith('/ready')) return;
      // An open deletion dialog refetches its preview, and that request can reach the node after the deletion.
      if (url.endsWith('?dryRun=true') && message.text().includes('404')) return;
      if (message.type() === 'error' || message.type() === 'warning')
        this.browserErrors.push(`${message.text()} at ${url}`);
    });
    page.on('pageerror', (error) => this.browserErrors.push(String(error)));
  }
}

/** Finds a text input by its label. */
export const field = (page: Page, label: string): Locator => page.getByRole('textbox', { name: label, exact: true });

/**
 * Publishes the edited config and waits for the new version's notice, because the previous one may still be visible.
 */
export async function publish(page: Page, note = ''): Promise<void> {
  await page.getByRole('button', { name: 'Review' }).click();
  if (note) await page.getByLabel('Reason', { exact: true }).fill(note);
  const [response] = await Promise.all([
    page.waitForResponse((each) => each.request().method() === 'PUT' && /\/configs\//.test(each.url()) && each.ok()),
    page.getByRole('button', { name: 'Publish', exact: true }).click(),
  ]);
  const { version } = (await response.json()) as { readonly version: number };
  await page.getByText(`Version ${version} published`).waitFor();
}
