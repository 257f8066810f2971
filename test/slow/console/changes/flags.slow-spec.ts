import type { Browser } from 'playwright-core';
import { connect } from '@config-guardian/client';
import { inferSchema } from '@config-guardian/values';
import { eventually } from '../../../support/common/eventually';
import { ConsoleUser, field, publish } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import type { World } from '../../../support/node/world';

describeConsole('a flag in the console', () => {
  let world: World;
  let browser: Browser;
  const users: ConsoleUser[] = [];
  setUpBrowser((setup) => ({ world, browser } = setup));
  afterAll(() => Promise.all(users.map((user) => user.close())));

  const env = { WORKERS: '2', DEBUG: 'false' };

  it.each([
    ['allows other fields', true],
    ['allows no other fields', false],
  ])('is created without JSON for one customer, and raised to 10%%, if the schema %s', async (_name, isOpen) => {
    const project = await world.aProject();
    const schema = await world.aSchema({ ...inferSchema(env), ...(!isOpen && { additionalProperties: false }) });
    await world.aConfig(project, schema, 'env', env);
    const user = await ConsoleUser.with(browser, world.url);
    users.push(user);
    const { page } = user;
    const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
    await user.signIn(world.admin, `/projects/${project.id}/configs/env`);
    if (isOpen) {
      await press('Add field');
      await field(page, 'Field name').fill('new-checkout');
      await page.getByLabel('Field type').selectOption('Flag');
      await press('Add');
    } else {
      await page.getByText('add it to the schema first').waitFor();
      await page.getByRole('link', { name: schema.name }).click();
      await press('Add field');
      await field(page, 'Name of value').fill('new-checkout');
      await page.getByLabel('Type of new-checkout').selectOption('Flag');
      await press('Publish');
      await eventually(async () => (await world.asAdmin('get', `/v1/schemas/${schema.id}`)).body.version === 2);
      await user.navigate(`/projects/${project.id}/configs/env`);
      await press('Add new-checkout');
      await page.getByRole('switch', { name: /new-checkout/ }).check();
    }
    await field(page, 'Always on for').fill('acme');
    await press('Review');
    await page.locator('.cm-merge-b .cm-changedLine', { hasText: 'new-checkout' }).waitFor();
    expect(await page.locator('.cm-changedLine', { hasText: 'DEBUG' }).count()).toBe(0);
    await page.getByRole('dialog').getByRole('button', { name: 'Back' }).click();
    await publish(page);

    const config = await connect({ urls: [world.url], apiKey: project.apiKey, app: 'shop', signals: false });
    try {
      const ids = Array.from({ length: 2_000 }, (_, n) => `user-${n}`);
      const enabledShare = () => ids.filter((id) => config.isEnabled('env/new-checkout', id)).length / ids.length;
      await eventually(() => config.isEnabled('env/new-checkout', 'acme'));
      expect(enabledShare()).toBe(0);

      await field(page, 'Percent of users').fill('10');
      await press('Review');
      await press('Roll out in stages');
      await page.getByText('No instance of shop counts requests').waitFor();
      await page.getByText('Reverts by itself if instances crash or reject the change.').waitFor();
      await press('Back');
      await page.getByRole('dialog').getByRole('button', { name: 'Back' }).click();
      await publish(page);
      await eventually(() => enabledShare() > 0);
      expect(Math.abs(enabledShare() - 0.1)).toBeLessThan(0.02);
      expect(config.isEnabled('env/new-checkout', 'acme')).toBe(true);
    } finally {
      await config.close();
    }
    expect(user.browserErrors).toEqual([]);
  });

  it('gets a customer and a higher percentage, which a reviewer approves', async () => {
    const project = await world.aProject();
    const flags = { 'new-checkout': { $flag: { enabled: true, allow: ['acme'], percent: 10 } }, banner: true };
    await world.aConfig(project, await world.aSchema(inferSchema(flags)), 'flags', flags);
    await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
    const anEditor = async (screen: string): Promise<ConsoleUser> => {
      const user = await ConsoleUser.with(browser, world.url);
      users.push(user);
      await user.signIn(await world.aMember(project, 'editor'), `/projects/${project.id}/${screen}`);
      return user;
    };

    const manager = await anEditor('configs');
    const { page } = manager;
    await page.getByRole('switch', { name: /new-checkout/, checked: true }).click();
    await page.getByRole('switch', { name: /new-checkout/, checked: false }).click();
    await page.getByRole('switch', { name: /new-checkout/, checked: true }).waitFor();
    await page.getByRole('link', { name: 'for acme and 10% of users' }).click();
    await field(page, 'Test an ID').fill('globex');
    await page.getByText('Off for this ID').waitFor();
    await field(page, 'Always on for').fill('acme\nglobex\n');
    await page.getByText('On for this ID').waitFor();
    await field(page, 'Percent of users').fill('250');
    await page.getByText('Enter 0 to 100').waitFor();
    await field(page, 'Percent of users').fill('25');
    await page.getByText('on for acme, globex and 25% of users').waitFor();
    expect(await manager.a11yViolationsOnAllDevices()).toEqual([]);
    await page.getByRole('button', { name: 'Review' }).click();
    await page.getByLabel('Reason', { exact: true }).fill('Globex asked for it.');
    await page.getByRole('button', { name: 'Request approval' }).click();
    await page.getByText('Your change request is waiting for 1 approval').waitFor();

    const reviewer = await anEditor('requests');
    await reviewer.page.getByRole('link', { name: /^flags/ }).click();
    await reviewer.page.getByText('10 → 25').waitFor();
    await reviewer.page.getByRole('button', { name: 'Approve and publish' }).click();
    await reviewer.page.getByText('Change request approved and published').waitFor();
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/configs/flags`).expect(200);
    expect(body.content['new-checkout']).toEqual({ $flag: { enabled: true, allow: ['acme', 'globex'], percent: 25 } });
    expect(users.flatMap(({ browserErrors }) => browserErrors)).toEqual([]);
  });
});
