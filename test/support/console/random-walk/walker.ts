import type { Locator, Page, Request } from 'playwright-core';
import { eventually } from '../../common/eventually';
import type { ConsoleUser } from '../console-page';

const isWatch = (request: Request): boolean => request.url().includes('/watch');
const isDryRun = (request: Request): boolean => request.postData()?.includes('"dryRun":true') === true;

const maxDiscardPresses = 20;
const nextFrames = 'new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))';
/** A button that only looks disabled is waiting for the validation of the last edit. */
const busyElements = '[data-loading], [aria-busy="true"], .mantine-Skeleton-root, button[aria-disabled="true"]:enabled';
const visibleText = `[document.body.innerText, ...[...document.querySelectorAll('input, textarea')].map(({ value }) => value)].join(' ')`;

/** Operates one user's tab, and waits after each action until the console has nothing left to do. */
export class Walker {
  readonly page: Page;
  /** The paths of the writes that the server has accepted. */
  readonly acceptedWrites: string[] = [];
  readonly #runningRequests = new Set<Request>();

  constructor(
    readonly name: string,
    readonly user: ConsoleUser,
  ) {
    this.page = user.page;
    this.page.on('dialog', (leavePrompt) => void leavePrompt.accept());
    this.page.on('request', (request) => void (!isWatch(request) && this.#runningRequests.add(request)));
    this.page.on('requestfinished', (request) => this.#runningRequests.delete(request));
    this.page.on('requestfailed', (request) => this.#runningRequests.delete(request));
    this.page.on('response', (response) => {
      const request = response.request();
      if (response.ok() && request.method() !== 'GET' && !isDryRun(request))
        this.acceptedWrites.push(new URL(request.url()).pathname);
    });
  }

  get path(): string {
    return new URL(this.page.url()).pathname.replace(/^\/console/, '');
  }

  /** Navigates as a link does, so that the tab keeps its state and Back returns here. */
  async goTo(path: string): Promise<void> {
    await this.page.evaluate(`history.pushState({}, '', ${JSON.stringify(`/console${path}`)})`);
    await this.settle();
  }

  async goBack(): Promise<void> {
    await this.page.goBack();
    await this.settle();
  }

  async reload(): Promise<void> {
    await this.page.reload({ waitUntil: 'commit' });
    // The requests of the previous document never end.
    this.#runningRequests.clear();
    await this.settle();
  }

  button(name: string | RegExp): Locator {
    return this.page.getByRole('button', { name, exact: true }).last();
  }

  /** Returns false if the button is absent or disabled. */
  async press(name: string | RegExp): Promise<boolean> {
    const button = this.button(name);
    if (!(await button.isVisible()) || (await button.isDisabled())) return false;
    // A colleague's change can disable the button at any moment, and a plain click would then wait for it.
    await button.click({ force: true });
    await this.settle();
    return true;
  }

  /** Merges a colleague's change and keeps this user's input. Returns false if the console offers no such step. */
  async acceptNewerState(onConflicts: () => Promise<void>): Promise<boolean> {
    if (await this.press(/^(Keep my input|Continue with the latest)$/)) return true;
    const review = this.page.getByRole('dialog', { name: /^(Publish|Review)/ });
    const needsEditor = await review.getByText('Merge it in the editor').isVisible();
    if (await review.isVisible()) {
      await review.getByRole('button', { name: 'Close' }).click();
      await this.settle();
    }
    if (!needsEditor) return await this.#merge(onConflicts);
    await this.page.getByRole('link', { name: 'checkout', exact: true }).click();
    await this.button('Merge').waitFor();
    await this.#merge(onConflicts);
    await this.goBack();
    return true;
  }

  async #merge(onConflicts: () => Promise<void>): Promise<boolean> {
    if (!(await this.press('Merge'))) return false;
    const conflicts = this.page.getByRole('dialog', { name: 'Resolve conflicts' });
    if (!(await conflicts.isVisible())) return true;
    await onConflicts();
    for (const choice of await conflicts.getByRole('radio', { name: /^Yours/ }).all()) await choice.check();
    return await this.press('Merge');
  }

  /** Discards the drafts that the console lists, and returns whether it would still ask before the tab closes. */
  async hasHiddenDrafts(): Promise<boolean> {
    await this.goTo('/drafts');
    // Each Discard button opens a confirmation with a button of the same name.
    for (let presses = 0; presses < maxDiscardPresses && (await this.press(/^Discard/)); presses++);
    return !(await this.page.evaluate<boolean>(`dispatchEvent(new Event('beforeunload', { cancelable: true }))`));
  }

  /** Includes the values of inputs. */
  readText(): Promise<string> {
    return this.page.evaluate<string>(visibleText);
  }

  async settle(): Promise<void> {
    await this.page.getByRole('heading', { level: 1, includeHidden: true }).first().waitFor();
    await eventually('the page is idle', async (seen) => {
      const wasIdle = this.#runningRequests.size === 0;
      await this.page.evaluate(nextFrames);
      const busyCount = await this.page.locator(busyElements).count();
      const { urls } = seen({ busyCount, urls: [...this.#runningRequests].map((request) => request.url()) });
      return wasIdle && busyCount === 0 && urls.length === 0;
    });
  }
}
