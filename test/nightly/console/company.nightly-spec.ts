import { join } from 'node:path';
import type { Browser, Locator } from 'playwright-core';
import { ChangeRequests } from '../../support/changes/change-requests';
import { eventually } from '../../support/common/eventually';
import { countClicks } from '../../support/console/console-clicks';
import { ConsoleUser, sharedBrowser } from '../../support/console/console-page';
import { describeConsole } from '../../support/console/console-suite';
import { RunningCompany } from '../../support/console/running-company';
import { aWorld, type Session, type TestProject, type World } from '../../support/node/world';

const laptop = { width: 1280, height: 800 };
const phone = { width: 390, height: 844 };
const setUpTimeoutMs = 900_000;
const haltTimeoutMs = 600_000;

describeConsole('the console of a company with 25 services', () => {
  // Home lists every project, so the company needs its own node.
  let world: World;
  let browser: Browser;
  let company: RunningCompany;
  let requests: ChangeRequests;
  let haltedId: string;
  let user: ConsoleUser;

  async function request(author: string, { id }: TestProject, key: string, title: string, field: object) {
    const patch = Object.entries(field).map(([name, value]) => ({ op: 'replace', path: `/${name}`, value }));
    const { defaultStages: stages } = (await world.asAdmin('get', `/v1/projects/${id}/safeguards`)).body;
    const items = [{ projectId: id, key, operation: 'patch', patch }];
    const body = { title, items, stages, publishOnApproval: true };
    return (await world.as(company.person(author), 'post', '/v1/requests').send(body).expect(201)).body.id as string;
  }

  async function approve(reviewer: string, id: string): Promise<void> {
    expect(await requests.decide(id, 'approve', company.person(reviewer))).toMatchObject({ status: 200 });
  }

  beforeAll(async () => {
    [world, browser] = await Promise.all([aWorld(), sharedBrowser()]);
    company = new RunningCompany(world);
    await company.setUp();
    requests = new ChangeRequests(world, await world.aSchema(true));
    const productionOf = (name: string): TestProject => company.service(name).production;
    haltedId = await request('ada', productionOf('messaging'), 'kafka', 'Compress with zstd', { compression: 'zstd' });
    await approve('grace', haltedId);
    await eventually(
      'the rollout has halted, and its holders work again',
      async (seen) => {
        const { state, reason, recovery } = (await world.asAdmin('get', `/v1/rollouts/${haltedId}`)).body;
        return seen({ state, reason, recovery }).recovery?.state === 'recovered';
      },
      haltTimeoutMs,
    );
    const express = { expressCheckout: true };
    await approve('margaret', await request('linus', productionOf('invoices'), 'features', 'Try express', express));
    await request('alan', productionOf('prices'), 'features', 'Turn on express checkout', express);
  }, setUpTimeoutMs);
  afterEach(() => user.close());
  afterAll(async () => {
    await company.close();
    await world.close();
  });

  async function signIn(session: Session, path: string) {
    user = await ConsoleUser.with(browser, world.url);
    await user.page.setViewportSize(laptop);
    await user.signIn(session, path);
    return user.page;
  }

  /** Whether the element is in the window and above any bar at its bottom, without scrolling. */
  async function isInView(locator: Locator): Promise<boolean> {
    const [bar] = await user.page.locator('.below').all();
    const limit = (await bar?.boundingBox())?.y ?? laptop.height;
    const box = await locator.boundingBox();
    return box !== null && box.y >= 0 && box.y + box.height <= limit;
  }

  /** Checks both themes and the small screens. With `SCREENSHOTS=DIRECTORY`, it also saves them for a person to judge. */
  async function inspect(name: string): Promise<void> {
    expect([...(await user.a11yViolationsOnAllDevices()), ...user.browserErrors]).toEqual([]);
    const directory = process.env['SCREENSHOTS'];
    if (!directory) return;
    for (const size of [phone, laptop])
      for (const colorScheme of ['dark', 'light'] as const) {
        await user.page.setViewportSize(size);
        await user.page.emulateMedia({ colorScheme });
        await user.page.screenshot({ path: join(directory, `${name}-${size.width}-${colorScheme}.png`) });
      }
  }

  it('shows the cause of a halt and the failing app without scrolling, and all 25 apps in two screens', async () => {
    const page = await signIn(company.person('ada'), `/requests/${haltedId}/rollout`);
    const cause = page.getByRole('alert').getByText(/^fraud in production: .* failed with the change/);
    const worstApp = page.getByRole('region', { name: 'Evidence for fraud in production' });
    const otherApps = page.getByRole('region', { name: 'Other apps' }).getByRole('button');
    await page.getByText('50 instances in 25 linked projects').waitFor();
    await page.getByText('compression', { exact: true }).waitFor();
    for (const part of [cause, worstApp.getByRole('heading'), worstApp.getByRole('img')])
      expect(await isInView(part)).toBe(true);
    expect(await otherApps.count()).toBe(24);
    const height = await page.evaluate<number>('document.documentElement.scrollHeight');
    process.stdout.write(`The page of the halted rollout is ${height} px high.\n`);
    expect(height).toBeLessThanOrEqual(2 * laptop.height);
    expect(await page.getByRole('main').innerText()).not.toMatch(/production:\w|--ignore|no connected|Failed: /);
    await inspect('rollout');

    await otherApps.filter({ hasText: 'cart in production' }).click();
    await page.getByRole('group', { name: 'Instances of cart in production' }).waitFor();
  });

  it('shows twelve services on Home without scrolling, with templates last and nothing red that works', async () => {
    const page = await signIn(world.admin, '/');
    const table = page.getByRole('region', { name: 'Projects' });
    const rowOf = (name: string) =>
      table.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) });
    await rowOf('invoices').getByText('Rolling out, 10%').waitFor();
    await rowOf('prices').getByText('In review').waitFor();
    await rowOf('prices')
      .getByText(/^(2 connected|Working)$/)
      .waitFor();
    await rowOf('prices').getByText('kafka').waitFor();
    const names = table.locator('th[scope="row"]');
    const visibility = await Promise.all((await names.all()).map(isInView));
    expect(visibility.filter(Boolean).length).toBeGreaterThanOrEqual(12);
    expect((await names.allInnerTexts()).slice(-5)).toEqual(Array(5).fill(expect.stringMatching(/-template$/)));
    expect(await table.locator('[data-state="failing"]').count()).toBe(0);
    const rollouts = page.getByRole('region', { name: 'Rollouts' }).getByRole('link');
    expect(await rollouts.allInnerTexts()).toEqual(['Try express', 'Compress with zstd']);
    await inspect('home');
  });

  it('flips a switch in protected production in three clicks, without scrolling or a word about stages', async () => {
    const { production } = company.service('cart');
    const page = await signIn(company.person('linus'), `/projects/${production.id}/configs`);
    const dialog = page.getByRole('dialog');
    const flag = page.getByRole('switch', { name: 'features › expressCheckout in production' });
    await flag.waitFor();
    await inspect('configs');
    const clicks = await countClicks(page, async () => {
      await flag.click();
      await page.getByRole('button', { name: 'Review drafts' }).click();
      await dialog.getByText('Reaches 10% of the instances, then 50%, then all, in 20 minutes.').waitFor();
      await dialog.getByText(/^Requires 1 approval/).waitFor();
      expect(await dialog.innerText()).not.toMatch(/stage|Prometheus|Require work|Everyone now/i);
      const heightOf = (name: string) => page.evaluate<number>(`document.querySelector('[role="dialog"]').${name}`);
      expect(await heightOf('scrollHeight')).toBe(await heightOf('clientHeight'));
      await inspect('publish');
      await dialog.getByRole('button', { name: 'Request approval' }).click();
      await page.getByText('Your change request is waiting for 1 approval').waitFor();
    });
    expect(clicks).toBe(3);
  });

  it('links the shared configs that wait on Home together, and names the one that is refused', async () => {
    const { staging } = company.service('messaging');
    const consumers = ['orders', 'returns', 'shipping'].map((name) => company.service(name).staging);
    for (const consumer of consumers) await company.share('kafka', staging, consumer);
    await world.aConfig(consumers[1]!, await world.aSchema(true), 'kafka', { brokers: 'elsewhere' });
    const page = await signIn(company.person('edsger'), '/');
    await page.getByRole('button', { name: 'Link… kafka from messaging' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByRole('button', { name: 'Link in 3 environments' }).click();
    await dialog.getByText('2 linked, 1 refused.').waitFor();
    await dialog.getByText(/differs from the shared one/).waitFor();
    await page.getByText('Shared with 1 environment').waitFor();
    const isLinked = async ({ id }: TestProject) =>
      (await world.asAdmin('get', `/v1/projects/${id}/links`)).body.items[0].isLinked;
    expect(await Promise.all(consumers.map(isLinked))).toEqual([true, false, true]);
    // The browser logs the refused request.
    user.browserErrors.length = 0;
    await inspect('links');
  });
});
