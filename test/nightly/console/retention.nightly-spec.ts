import type { Locator, Page } from 'playwright-core';
import type { ConsoleUser } from '../../support/console/console-page';
import { describeConsole, setUpConsole } from '../../support/console/console-suite';
import { eventually } from '../../support/common/eventually';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import type { World } from '../../support/node/world';

describeConsole('retention and erasure in the console', () => {
  let world: World;
  let user: ConsoleUser;
  let page: Page;
  let menu: ValueChanges;

  setUpConsole((setup) => ({ world, user, page } = setup));
  beforeEach(async () => {
    menu = new ValueChanges(world, await world.aProject());
    await menu.create({ n: 1 }, (await world.aSchema({})).id);
  });

  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  const projectPath = (): string => `/projects/${menu.project.id}`;
  const statusOf = async (version: number) => (await world.asAdmin('get', `${menu.path}/revisions/${version}`)).status;

  it('sets a policy for a project and its environments, and marks the pruned versions', async () => {
    await menu.put({ n: 2 });
    const environments = `/v1${projectPath()}/environments`;
    const { body: staging } = await world.asAdmin('post', environments).send({ name: 'staging' }).expect(201);
    await user.open(`${projectPath()}/retention`);
    await page.getByText('staging: keeps everything').waitFor();
    await page.getByLabel('Prune old versions').check();
    await page.getByLabel('Versions to keep').fill('1');
    await page.getByLabel('Days to keep').fill('0');
    await page.getByLabel('Also replace the policy').check();
    await button('Update retention').click();
    await page.getByRole('dialog').getByText('pruned immediately and permanently').waitFor();
    expect(await statusOf(1)).toBe(200);
    await button('Prune old versions').click();
    await page.getByText('Retention updated.').waitFor();
    const { body: policy } = await world.asAdmin('get', `/v1/projects/${staging.id}/retention`);
    expect(policy).toEqual({ versions: 1, days: 0 });

    await eventually(async (seen) => seen(await statusOf(1)) === 410);
    await user.open(`${projectPath()}/configs/menu?tab=history&from=1&to=2`);
    await page.getByText('Content pruned by the retention policy').waitFor();
    await page.getByText('Changes unavailable: version 1 was pruned').waitFor();
    await page.getByRole('alert').getByText('It cannot be recovered').waitFor();
    expect(await button('Roll back to version 1').count()).toBe(0);
  });

  it('rolls back around an erased version only after the user chooses to', async () => {
    const other = new ValueChanges(world, menu.project, 'other');
    await other.create({ n: 1 }, (await menu.read()).schemaId);
    const [{ at }] = await menu.activity();
    for (const config of [menu, other]) await config.put({ n: 2 });
    await world
      .asAdmin('post', `${menu.path}/erasures`)
      .send({ versions: [1] })
      .expect(200);
    await user.open(`${projectPath()}/compare?left=${menu.project.id}&right=${menu.project.id}&at=${at}`);
    await page.getByText('Changes unavailable: a version was erased').waitFor();
    await page.getByLabel('0 of 2 selected').click();
    await button('Roll back 2 configs').click();
    await page.getByRole('alert', { name: '1 config cannot be rolled back' }).getByText('menu').waitFor();
    expect(await button('Roll back').count()).toBe(0);
    await page.getByLabel('Roll back only the other configs').press('Space');
    await button('Roll back').click();
    await page.getByText(/Incomplete\. Rolled back other .*1 config was skipped: menu/).waitFor();
    expect([await menu.content(), await other.content()]).toEqual([{ n: 2 }, { n: 1 }]);
  });

  it('erases versions, lists the copies that remain, and marks the changes that it cannot show', async () => {
    await menu.patch([replace('/n', 'leaked-password')]);
    for (const content of [{ a: 'leaked-password' }, { b: 'leaked-password' }, { n: 5 }]) await menu.put(content);
    await user.open(`${projectPath()}/configs/menu?tab=history&from=1&to=2`);
    await button('Erase version 2').click();
    await page.getByText('Copies would remain').waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    expect(await statusOf(2)).toBe(200);
    await button('Erase permanently').click();
    await page.getByRole('alert').filter({ hasText: 'Copies remain' }).getByText('version 3').waitFor();
    await button('Done').click();

    await button('Erase version 3').click();
    await page.getByLabel('Also erase the copies in version 4').check();
    await page.getByText('The search found no copy').waitFor();
    await button('Erase permanently').click();
    await page.getByText('Erased versions 3, 4 of menu').waitFor();
    await button('Done').click();
    await page.getByText('Changes unavailable: version 4 was erased').waitFor();
    expect(await page.getByRole('main').innerText()).not.toContain('leaked-password');
  });
});
