import type { Browser } from 'playwright-core';
import { consoleBundleSize, gzippedSize, maxBundleSize } from '../../support/console/console-files';
import { ConsoleUser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { launchChromium } from '../../support/docs/documentation-page';
import { eventually } from '../../support/common/eventually';
import { World } from '../../support/node/world';

describeConsole('the download size of the console', () => {
  // The empty home page needs a node of its own.
  let world: World;
  let browser: Browser;
  beforeAll(async () => {
    [world, browser] = await Promise.all([World.create(), launchChromium()]);
  });
  afterAll(async () => {
    await browser.close();
    await world.close();
  });

  /** The gzipped size of the scripts and styles that a new tab requests until it has shown the text and is idle. */
  async function measure({ context }: ConsoleUser, path: string, text: string): Promise<number> {
    const page = await context.newPage();
    const assets = new Set<string>();
    let pending = 0;
    page.on('request', (request) => {
      const [, name] = /\/assets\/(.+\.(?:js|css))$/.exec(request.url()) ?? [];
      if (name) assets.add(name);
      pending++;
      const settle = (): void => void pending--;
      void request.response().then(settle, settle);
    });
    await page.goto(`${world.url}/console${path}`);
    await page.getByRole('main').getByText(text).first().waitFor();
    await eventually('all requests have a response', async () => {
      await page.evaluate('new Promise((resolve) => requestIdleCallback(() => resolve()))');
      return pending === 0;
    });
    await page.close();
    return gzippedSize([...assets]);
  }

  it('stays within the budget for each first screen', async () => {
    const user = await ConsoleUser.with(browser, world.url);
    const signIn = await measure(user, '/', 'Password');
    await user.signIn(world.admin);
    const emptyHome = await measure(user, '/', 'Create project');
    const project = await world.aProject();
    await world.aConfig(project, await world.aSchema(), 'checkout');
    await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' }).expect(201);
    const home = await measure(user, '/', project.name);
    const table = await measure(user, `/projects/${project.id}/configs`, 'checkout');

    const sizes = { signIn, emptyHome, home, table };
    const { firstScreen: entry, everything } = consoleBundleSize();
    process.stdout.write(`Gzipped bytes: ${JSON.stringify({ entry, ...sizes, everything })}\n`);
    expect(Object.entries(sizes).filter(([, size]) => size > maxBundleSize.firstScreen)).toEqual([]);
    expect(Math.min(emptyHome, home, table)).toBeGreaterThan(entry);
  });
});
