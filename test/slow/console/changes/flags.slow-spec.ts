import type { Browser } from 'playwright-core';
import { inferSchema } from '@config-guardian/values';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import type { World } from '../../../support/node/world';

describeConsole('a flag in the console', () => {
  let world: World;
  let browser: Browser;
  const users: ConsoleUser[] = [];
  setUpBrowser((setup) => ({ world, browser } = setup));
  afterAll(() => Promise.all(users.map((user) => user.close())));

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
