import type { Browser, Page } from 'playwright-core';
import { ConsoleUser, sharedBrowser } from './console-page';
import { withoutChromium } from './documentation-page';
import { describeUnless, requiredInCi } from './skip-reasons';
import { sharedWorld } from './shared-node';
import type { World } from './world';

/** `describe` for tests that need a browser. */
export const describeConsole = (name: string, suite: () => void): void =>
  describeUnless(requiredInCi(withoutChromium), name, suite);

interface ConsoleFixture {
  /** The node and browser shared by all suites that run together. */
  readonly world: World;
  readonly browser: Browser;
  /** A user who stays signed in for the whole suite. */
  readonly user: ConsoleUser;
  readonly page: Page;
}

/** Sets up the suite's fixtures before its first test. */
export function setUpConsole(onReady: (fixture: ConsoleFixture) => void): void {
  let user: ConsoleUser | undefined;
  beforeAll(async () => {
    const [world, browser] = await Promise.all([sharedWorld(), sharedBrowser()]);
    user = await ConsoleUser.signedIn(browser, world);
    onReady({ world, browser, user, page: user.page });
  });
  afterAll(() => user?.close());
}
