import type { Locator, Page, Request } from 'playwright-core';
import { eventually } from '../../common/eventually';

interface Point {
  readonly x: number;
  readonly y: number;
}

/** The console's page, with the means to find its controls and dialogs without knowing them. */
export class CrawledPage {
  readonly #pendingReads = new Set<Request>();
  #startedCount = 0;

  /** `isHeld` names the requests whose response the test holds back. */
  constructor(
    readonly page: Page,
    private readonly isHeld: (request: Request) => boolean,
  ) {
    page.on('request', (request) => {
      this.#startedCount += 1;
      this.#pendingReads.add(request);
    });
    page.on('response', (response) => {
      if (response.headers()['content-type']?.startsWith('text/event-stream'))
        this.#pendingReads.delete(response.request());
    });
    page.on('requestfinished', (request) => this.#pendingReads.delete(request));
    page.on('requestfailed', (request) => this.#pendingReads.delete(request));
  }

  get topDialog(): Locator {
    return this.page.getByRole('dialog').last();
  }

  get closeButton(): Locator {
    return this.topDialog.locator('.mantine-Modal-close');
  }

  /** The patterns of all routes, such as `/projects/$projectId/secrets`. */
  routePatterns(): Promise<readonly string[]> {
    return this.page.evaluate('Object.keys(__TSR_ROUTER__.routesByPath)');
  }

  /** Waits until no request or short timer is pending, so that nothing more happens without input. */
  async settle(): Promise<void> {
    const pendingUrls = (): readonly string[] =>
      [...this.#pendingReads].filter((request) => !this.isHeld(request)).map((request) => request.url());
    await eventually('the page is idle', async (seen) => {
      const startedCount = this.#startedCount;
      if (seen(pendingUrls()).length > 0) return false;
      return (await this.page.evaluate<boolean>('crawl.isIdle()')) && startedCount === this.#startedCount;
    });
  }

  /** Mounts the screen afresh. It goes through the router, which can block Back only between its own entries. */
  async open(path: string): Promise<void> {
    const goTo = (next: string) =>
      this.page.evaluate(`__TSR_ROUTER__.history.push(${JSON.stringify(`/console${next}`)})`);
    await goTo('/nowhere');
    await this.page.getByText('Page not found').waitFor();
    await goTo(path);
    await this.settle();
  }

  async goBack(): Promise<void> {
    await this.page.evaluate(
      `new Promise((resolve) => { addEventListener('popstate', () => resolve()); history.back() })`,
    );
    await this.settle();
  }

  /** The buttons, tabs and links within the screen. While a menu is open, its items. */
  controlLabels(): Promise<readonly string[]> {
    return this.page.evaluate('crawl.controlLabels()');
  }

  /** Returns false if the control is gone, as a button of a draft is once that has been discarded. */
  async press(label: string): Promise<boolean> {
    await this.dismissNotices();
    const center = await this.page.evaluate<Point | undefined>(`crawl.press(${JSON.stringify(label)})`);
    if (!center) return false;
    await this.page.mouse.move(center.x, center.y);
    await this.settle();
    return true;
  }

  /** The second click of a double click, at the pointer's position. */
  async clickAgain(): Promise<void> {
    await this.page.mouse.down({ clickCount: 2 });
    await this.page.mouse.up({ clickCount: 2 });
    await this.settle();
  }

  async dismissNotices(): Promise<void> {
    await this.page.evaluate(
      `document.querySelectorAll('.notice [aria-label=Dismiss]').forEach((each) => each.click())`,
    );
  }

  /** For each open dialog, the places in the source that render it, from the innermost wrapper outwards. */
  sitesOfOpenDialogs(): Promise<readonly (readonly string[])[]> {
    return this.page.evaluate('crawl.sitesOfOpenDialogs()');
  }
}
