import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { logIn } from '../../../apps/server/src/node/demo/api-session';
import { eventually } from '../../support/common/eventually';
import { ConsoleUser, publish } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { launchChromium } from '../../support/docs/documentation-page';

describeConsole("the demo's second act", () => {
  const cleanups: (() => unknown)[] = [];
  let output = '';
  const waitForOutput = (pattern: RegExp) =>
    eventually(`the demo prints ${pattern}`, (seen) => pattern.exec(seen(output)) ?? undefined);

  beforeAll(() => {
    const demo = spawn(process.execPath, ['dist/apps/server/src/node/operator/cli.js', 'demo']);
    const exited = once(demo, 'exit');
    for (const stream of [demo.stdout, demo.stderr]) stream.on('data', (text) => (output += String(text)));
    cleanups.push(() => demo.kill() && exited);
  });
  afterAll(async () => {
    for (const cleanUp of cleanups.toReversed()) await cleanUp();
  });

  /** Rolls out the corrected locale, which ends the first act. */
  async function finishFirstAct(url: string, email: string, password: string): Promise<void> {
    const visitor = await logIn(url, email, password);
    const { items: requests } = await visitor<{ items: [{ projectIds: [string] }] }>('GET', '/requests');
    const patch = [{ op: 'replace', path: '/locale', value: 'en-GB' }];
    const items = [{ projectId: requests[0].projectIds[0], key: 'checkout', operation: 'patch', patch }];
    const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 15 }));
    await visitor('POST', '/requests', { title: 'Use British dates', items, stages, publishOnApproval: true });
  }

  it('names a bad change without a reload, undoes it in two clicks and shows the recovery', async () => {
    const [, url = '', email = '', password = ''] = await waitForOutput(
      /Open +(\S+)\s+Email +(\S+)\s+Password +(\S+)\n/,
    );
    await finishFirstAct(url, email, password);
    const browser = await launchChromium();
    cleanups.push(() => browser.close());
    const user = await ConsoleUser.with(browser, url);
    const { page } = user;
    await user.signIn({ email, password });

    const [, configPath = ''] = await waitForOutput(/names your change\.\s+\S+\/console(\S+)\n/);
    await user.navigate(configPath);
    await page.getByRole('textbox', { name: /^locale/i }).fill('en_GB');
    await publish(page);
    await page.getByText('Watching', { exact: true }).waitFor();

    await user.navigate('/');
    const banner = page.getByRole('alert', { name: 'storefront is worse after a change in bookshop/staging' });
    expect(await banner.innerText()).toMatch(/responses failed after the change, 0 of \d+ before.*en_GB/s);
    await page.getByText(/^Your change “checkout”: .* responses failed/).waitFor();
    await waitForOutput(/worse after the change to checkout/);
    expect(await page.locator('.service-health[data-state="failing"]').innerText()).toMatch(
      /^staging: storefront failing/,
    );
    for (const path of [`${configPath}?tab=history`, '/activity']) {
      await user.navigate(path);
      await page.getByRole('table').getByText('Worse after', { exact: true }).waitFor();
    }
    const violations = await user.a11yViolationsOnAllDevices();

    await banner.getByRole('button', { name: 'Undo this change' }).click();
    await page.getByRole('dialog').getByRole('button', { name: /^Undo/ }).click();
    await page.getByText(/^Your change “checkout”: .* has recovered/).waitFor();
    await banner.waitFor({ state: 'hidden' });
    await page.getByText('Worse, then recovered').waitFor();
    await waitForOutput(/The storefront has recovered/);
    expect([...violations, ...user.browserErrors]).toEqual([]);
  }, 600_000);
});
