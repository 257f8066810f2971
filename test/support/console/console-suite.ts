import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, sharedBrowser } from './console-page';
import { withoutChromium } from '../docs/documentation-page';
import { describeUnless } from '../runner/skip-reasons';
import { sharedWorld } from '../runner/shared-node';
import type { World } from '../node/world';

/** `describe` for tests that need a browser. */
export const describeConsole = (name: string, suite: () => void): void => describeUnless(withoutChromium, name, suite);

/** The node and browser shared by all suites that run together. */
interface BrowserFixture {
  readonly world: World;
  readonly browser: Browser;
}

interface ConsoleFixture extends BrowserFixture {
  /** A user who stays signed in for the whole suite. */
  readonly user: ConsoleUser;
  readonly page: Page;
}

/** Sets up a suite whose tests sign in their own users. */
export function setUpBrowser(onReady: (fixture: BrowserFixture) => unknown): void {
  beforeAll(async () => {
    const [world, browser] = await Promise.all([sharedWorld(), sharedBrowser()]);
    await onReady({ world, browser });
  });
}

/** Sets up a suite whose tests share one signed-in administrator. */
export function setUpConsole(onReady: (fixture: ConsoleFixture) => void): void {
  let user: ConsoleUser | undefined;
  setUpBrowser(async ({ world, browser }) => {
    user = await ConsoleUser.signedIn(browser, world);
    onReady({ world, browser, user, page: user.page });
  });
  afterAll(() => user?.close());
}
