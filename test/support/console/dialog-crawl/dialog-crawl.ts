import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { ConsoleUser } from '../console-page';
import { CrawledPage } from './crawled-page';
import { closingLabel, fillDialog, submitButtonOf } from './fill-dialog';
import { InterceptedWrites, rejectionMessage } from './intercepted-writes';

/** A screen, and optionally the input that makes it offer a dialog, or that opens one. */
export interface Scene {
  readonly path: string;
  readonly prepare?: (page: Page) => Promise<void>;
}

/** Such as a tab, a menu on it, and an item of that. */
const maxPresses = 3;
/** Such as a form, its preview, and a confirmation. */
const maxDialogSteps = 3;

/** Presses every control of a screen, and submits each dialog that opens as an impatient user would. */
export class DialogCrawl {
  readonly faults: string[] = [];
  /** The sites of the dialogs that have sent a write, or have shown its credentials. */
  readonly provenSites = new Set<string>();
  readonly provenOperations = new Set<string>();
  readonly #inspectedSites = new Set<string>();
  readonly #crawledUrls = new Set<string>();
  readonly #writes = new InterceptedWrites();
  readonly #crawled: CrawledPage;

  /** `inspect` returns any other faults of the open dialog. It is called once for each. */
  constructor(
    private readonly user: ConsoleUser,
    private readonly inspect: () => Promise<readonly string[]>,
  ) {
    this.#crawled = new CrawledPage(user.page, (request) => this.#writes.isHeld(request));
  }

  get credentialOperations(): readonly string[] {
    return this.#writes.operations.filter(({ returnsCredential }) => returnsCredential).map(({ id }) => id);
  }

  /** Loads the console, and returns the patterns of its routes. */
  async start(): Promise<readonly string[]> {
    const { page } = this.user;
    await page.addInitScript({ path: join(__dirname, 'in-page.js') });
    await this.#writes.intercept(page);
    await this.user.open('/nowhere');
    await page.getByText('Page not found').waitFor();
    return this.#crawled.routePatterns();
  }

  async crawl(scene: Scene): Promise<void> {
    const crawled = this.#crawled;
    const describeState = async (): Promise<string> =>
      JSON.stringify([crawled.page.url(), await crawled.controlLabels()]);
    const seenLabels = new Set<string>();
    const explore = async (trail: readonly string[]): Promise<void> => {
      const state = await describeState();
      const { pathname } = new URL(crawled.page.url());
      const labels = (await crawled.controlLabels()).filter((label) => !seenLabels.has(label));
      for (const label of labels) seenLabels.add(label);
      for (const label of labels) {
        if ((await this.#topSites()) || state !== (await describeState())) await this.#enter(scene, trail);
        if (!(await crawled.press(label))) continue;
        const isSameScreen = new URL(crawled.page.url()).pathname === pathname;
        if (await this.#topSites()) await this.#examine();
        else if (isSameScreen && trail.length + 1 < maxPresses) await explore([...trail, label]);
      }
    };
    await this.#enter(scene, []);
    // A route may only redirect to another.
    if (!scene.prepare && this.#crawledUrls.has(crawled.page.url())) return;
    this.#crawledUrls.add(crawled.page.url());
    await ((await this.#topSites()) ? this.#examine() : explore([]));
  }

  async #enter({ path, prepare }: Scene, trail: readonly string[]): Promise<void> {
    await this.#crawled.open(path);
    await prepare?.(this.#crawled.page);
    await this.#crawled.settle();
    for (const label of trail) await this.#crawled.press(label);
  }

  async #topSites(): Promise<readonly string[] | undefined> {
    return (await this.#crawled.sitesOfOpenDialogs()).at(-1);
  }

  async #isOpen(sites: readonly string[]): Promise<boolean> {
    return (await this.#crawled.sitesOfOpenDialogs()).some((open) => open.join() === sites.join());
  }

  #report(sites: readonly string[], fault: string): void {
    this.faults.push(`${sites.at(-1)}: ${fault}`);
  }

  /** Examines the dialog that the last click has opened, and closes it. */
  async #examine(): Promise<void> {
    const crawled = this.#crawled;
    const sites = (await this.#topSites()) ?? [];
    if (!sites.every((site) => this.provenSites.has(site))) {
      this.#writes.hold();
      await crawled.clickAgain();
      if (!(await this.#isOpen(sites))) this.#report(sites, 'is closed by the double click that opens it');
      await this.#inspectOnce(sites, 'form');
      await this.#submit();
      this.#writes.release();
    }
    for (let step = 0; step < maxDialogSteps && (await this.#topSites()); step++) await this.#close();
    if (await this.#topSites()) this.#report(sites, 'does not close on Escape');
  }

  async #inspectOnce(sites: readonly string[], state: 'form' | 'credential'): Promise<void> {
    const key = `${state} ${sites.join()}`;
    if (this.#inspectedSites.has(key)) return;
    this.#inspectedSites.add(key);
    for (const fault of await this.inspect()) this.#report(sites, fault);
  }

  async #submit(): Promise<void> {
    const crawled = this.#crawled;
    for (let step = 0; step < maxDialogSteps; step++) {
      const sites = await this.#topSites();
      if (!sites || !(await fillDialog(crawled))) return;
      await submitButtonOf(crawled.topDialog).dblclick();
      await crawled.settle();
      if (this.#writes.writes.length > 0) return this.#interruptWrite(sites);
    }
  }

  async #interruptWrite(sites: readonly string[]): Promise<void> {
    const { page } = this.#crawled;
    const { operation, credentials } = this.#writes.writes[0]!;
    const expectedTexts = await credentials;
    const wayOut = await this.#findWayOut(sites);
    if (wayOut) this.#report(sites, `is closed by ${wayOut} while its request runs`);
    this.#writes.release();
    await this.#crawled.settle();

    const requests = this.#writes.writes.map(({ request }) => `${request.method()} ${request.url()}`);
    if (new Set(requests).size < requests.length) this.#report(sites, `repeats a request: ${requests.join(', ')}`);
    if (operation.returnsCredential) await this.#confirmCredentials(sites, expectedTexts);
    else if (!(await page.innerText('body')).includes(rejectionMessage)) this.#report(sites, 'hides a rejection');
    for (const site of sites) this.provenSites.add(site);
    this.provenOperations.add(operation.id);
  }

  /** Tries every way to leave or resubmit a dialog, and returns the first that has closed it. */
  async #findWayOut(sites: readonly string[]): Promise<string | undefined> {
    const crawled = this.#crawled;
    const { page, topDialog } = crawled;
    const clickIfPresent = async (button: typeof topDialog): Promise<void> => {
      if ((await button.count()) > 0) await button.last().click({ force: true });
    };
    const attempts: Readonly<Record<string, () => Promise<void>>> = {
      'its submission': () => Promise.resolve(),
      Cancel: () => clickIfPresent(topDialog.locator('button').filter({ hasText: closingLabel })),
      'its close button': () => clickIfPresent(crawled.closeButton),
      Escape: () => page.keyboard.press('Escape'),
      'a click outside': () => page.mouse.click(1, 1),
      Back: () => crawled.goBack(),
    };
    for (const [name, attempt] of Object.entries(attempts)) {
      await attempt();
      await crawled.settle();
      if (!(await this.#isOpen(sites))) return name;
    }
    return undefined;
  }

  async #confirmCredentials(formSites: readonly string[], credentials: readonly string[]): Promise<void> {
    const crawled = this.#crawled;
    const sites = await this.#topSites();
    if (credentials.length === 0) return this.#report(formSites, 'was filled with input that the server rejects');
    const confirmation = crawled.topDialog.getByRole('button', { name: /^I have copied/ });
    if (!sites || (await confirmation.count()) === 0) return this.#report(formSites, 'loses its credential');
    await confirmation.hover();
    await crawled.clickAgain();
    const wayOut = await this.#findWayOut(sites);
    if (wayOut) return this.#report(sites, `loses its credential through ${wayOut}`);
    const text = await crawled.topDialog.innerText();
    if (!credentials.every((credential) => text.includes(credential))) this.#report(sites, 'omits a credential');
    await this.#inspectOnce(sites, 'credential');
    await crawled.dismissNotices();
    await confirmation.click();
    await crawled.settle();
    for (const site of sites) this.provenSites.add(site);
  }

  /** A result has no close button, and only its own button closes it. */
  async #close(): Promise<void> {
    const { page, topDialog, closeButton } = this.#crawled;
    const isResult = (await closeButton.count()) === 0;
    await (isResult ? topDialog.getByRole('button').last().click() : page.keyboard.press('Escape'));
    await this.#crawled.settle();
  }
}
