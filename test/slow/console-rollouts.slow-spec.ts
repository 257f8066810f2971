import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Browser } from 'playwright-core';
import { countClicks } from '../support/console-clicks';
import { ConsoleUser, field } from '../support/console-page';
import { describeConsole } from '../support/console-suite';
import { launchChromium } from '../support/documentation-page';
import { eventually } from '../support/eventually';
import { longStages, Rollouts } from '../support/rollouts';
import { aWorld } from '../support/world';
import type { TestProject, World } from '../support/world';

const key = 'checkout';
const hosts = Array.from({ length: 12 }, (_, n) => `host-${n}`);
const schema = {
  type: 'object',
  properties: { port: { type: 'integer' }, hosts: { type: 'array', items: { type: 'string' } } },
};

describeConsole('rollouts in the console', () => {
  const prometheus = createServer((_request, response) => {
    const data = { resultType: 'vector', result: [{ metric: {}, value: [0, '0.01'] }] };
    response.setHeader('Content-Type', 'application/json').end(JSON.stringify({ status: 'success', data }));
  });
  let world: World;
  let browser: Browser;
  let project: TestProject;
  let rollouts: Rollouts;
  let user: ConsoleUser;

  beforeAll(async () => {
    await once(prometheus.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}`;
    [world, browser] = await Promise.all([aWorld({ PROMETHEUS_URL: url }), launchChromium()]);
  });
  afterAll(async () => {
    await browser.close();
    await world.close();
    prometheus.close();
  });
  beforeEach(async () => {
    project = await world.aProject();
    await world.aConfig(project, await world.aSchema(schema), key, { port: 8080, hosts });
    rollouts = new Rollouts(world, project);
  });
  afterEach(async () => {
    await user.close();
    await rollouts.close();
  });

  const configPath = () => `/projects/${project.id}/configs/${key}`;
  const published = async () => (await world.asAdmin('get', `/v1${configPath()}`).expect(200)).body.content;
  const signInAsEditor = async (path: string, width = 1400) => {
    user = await ConsoleUser.with(browser, world.url, { width });
    await user.signIn(await world.aMember(project, 'editor'), path);
    return user.page;
  };
  const press = async (name: string): Promise<void> => {
    try {
      await user.page.getByRole('button', { name, exact: true, disabled: false }).click();
    } catch (cause) {
      throw new Error(`Could not press "${name}" on this page:\n${await user.page.innerText('body')}`, { cause });
    }
  };
  const see = (text: string | RegExp) => user.page.getByText(text).first().waitFor();
  const review = async (port: number): Promise<void> => {
    await field(user.page, 'port').fill(String(port));
    await press('Review');
  };
  const rolloutId = async (): Promise<string> => {
    await user.page.waitForURL(/\/rollout$/);
    return user.page.url().split('/').at(-2) ?? '';
  };
  const expectAccessible = async () => expect(await user.a11yViolationsOnAllDevices()).toEqual([]);

  it.each([1400, 390])('halts by itself, is fixed, and finishes, at a width of %i pixels', async (width) => {
    await rollouts.connectMany(4, { status: 'starting' });
    await rollouts.connect({ app: 'billing', instance: 'old-0', supportsRollouts: false });
    const page = await signInAsEditor(configPath(), width);
    await review(1);
    await press('Roll out in stages');
    expect(await field(page, 'Stage 2 percentage').inputValue()).toBe('50');
    await press('Remove stage 2');
    for (const stage of [1, 2]) {
      await field(page, `Stage ${stage} duration`).fill('1');
      await page.getByLabel(`Stage ${stage} unit`).first().click();
      await page.getByRole('option', { name: 'seconds' }).click();
      await page.getByRole('option', { name: 'seconds' }).waitFor({ state: 'hidden' });
    }
    await press('Start rollout');
    const id = await rolloutId();
    await see('1 of 4 picked');
    await see('1 instance cannot take part');
    await see('have not proved healthy yet');

    const [holder] = await rollouts.holdersOf(id);
    await holder?.reject('<b>Port 1</b> is reserved.');
    await page.getByRole('alert').getByText('<b>Port 1</b> is reserved.').waitFor();
    await page
      .getByRole('region', { name: 'Instances of shop' })
      .getByText(`${holder?.identity.instance} rejected`)
      .waitFor();
    await see('Restart those that read these configs only at startup');
    expect((await published()).port).toBe(8080);
    if (width > 390) await expectAccessible();

    await page.getByRole('link', { name: 'Fix the change' }).press('Enter');
    await field(page, 'port').fill('8081');
    await press('Save');
    await see('Its last rollout was halted');
    await page.getByRole('list', { name: 'Timeline' }).getByText('Halted in stage 1').waitFor();
    await see('10% for 1 second, then 100% for 1 second');
    if (width > 390) await expectAccessible();
    for (const instance of rollouts.instances) instance.status = 'healthy';
    await press('Start rollout');
    await see('All stages passed.');
    expect((await published()).port).toBe(8081);

    await page.getByRole('link', { name: 'Rollouts' }).click();
    await page
      .getByRole('listitem')
      .filter({ hasText: `${key}: port` })
      .getByText('Published')
      .waitFor();
    await user.navigate(configPath());
    await see('No changes');
    expect(user.browserErrors).toEqual([]);
  });

  it('shows checks, blocks other changes, and can be paused, halted, started again and finished', async () => {
    await rollouts.connectMany(2);
    const page = await signInAsEditor(configPath());
    await review(8081);
    await press('Roll out in stages');
    await field(page, 'Stage 1 percentage').fill('60');
    await press('Add check');
    await field(page, 'Name').fill('error rate');
    await field(page, 'Query').fill('errors{pod=~"$holders"}');
    await field(page, 'Maximum').fill('0.05');
    await press('Start rollout');
    await see('The percentage must be higher than in the stage before.');
    await expectAccessible();
    await field(page, 'Stage 1 percentage').fill('10');
    await press('Start rollout');
    await rolloutId();
    await see(/errors\{pod=~"\(\?:pod-\d\)"\}/);
    await page.getByRole('img', { name: /^Results of error rate: \d+ good, 0 bad/ }).waitFor();
    expect(user.browserErrors.filter((error) => !error.includes('status of 400'))).toEqual([]);
    await press('Pause');
    await see('The rollout is paused.');
    await page.keyboard.press('Enter');
    await see(/\d min left/);
    await expectAccessible();

    await user.navigate(configPath());
    await see('This config is in a rollout');
    await review(8082);
    await press('Publish');
    await see('A rollout is in progress');
    await page.getByRole('button', { name: 'Emergency…' }).waitFor();
    await expectAccessible();
    await page
      .getByRole('dialog')
      .getByRole('link', { name: `${key}: port` })
      .click();
    await press('Halt…');
    await field(page, 'Reason').fill('Not before lunch.');
    await page.keyboard.press('Enter');
    await page.getByRole('alert').getByText('Not before lunch.').waitFor();
    await press('Start again');
    await see('The previous attempt was halted: Not before lunch.');
    await press('Finish now…');
    await press('Publish to all instances');
    await see('The remaining stages were skipped');
    expect((await published()).port).toBe(8081);
  });

  it('does not reopen a dialog that a halt closed when the rollout is started again', async () => {
    await rollouts.connectMany(1);
    const page = await signInAsEditor(configPath());
    await review(8081);
    await press('Roll out in stages');
    await press('Start rollout');
    const id = await rolloutId();
    await press('Finish now…');
    await see('Finish the rollout now?');
    await world.asAdmin('post', `/v1/rollouts/${id}/halt`).send({ note: 'Errors are rising.' }).expect(200);
    await press('Start again');
    await see('The previous attempt was halted: Errors are rising.');
    await see('1 of 1 picked');
    expect(await page.getByRole('dialog').count()).toBe(0);
  });

  it('enforces the safeguards that an admin sets, with a remedy for each', async () => {
    await world.asAdmin('post', `/v1/projects/${project.id}/environments`).send({ name: 'production' }).expect(201);
    user = await ConsoleUser.signedIn(browser, world);
    const { page } = user;
    await user.navigate(`/projects/${project.id}/protection`);
    await see('production: no safeguards');
    await page.getByLabel('Size guard').check();
    await press('Update safeguards');
    await see('Safeguards updated.');

    await user.navigate(`${configPath()}?tab=json`);
    // The editor keeps its own selection, and may restore it between the two steps of `fill`.
    const [editor, emptied] = [page.getByRole('textbox', { name: `${key} as JSON` }), '{"port":8080,"hosts":[]}'];
    await eventually('the editor holds only the new text', async (seen) => {
      await editor.press('Control+a');
      await page.keyboard.insertText(emptied);
      return seen(await editor.textContent()) === emptied;
    });
    await press('Review');
    await press('Publish');
    await see(/would go from 12 to 0 entries\.$/);
    expect((await published()).hosts).toEqual(hosts);
    await expectAccessible();
    await page.getByLabel('This is intended').check();
    await press('Publish');
    await see('Version 2 published');

    await user.navigate(`/projects/${project.id}/protection`);
    await page.getByLabel('Require rollouts').check();
    await expectAccessible();
    await press('Update safeguards');
    await see('Nothing to update');
    await user.navigate(configPath());
    await review(8081);
    await see('This project requires a rollout for updates.');
    await page.getByRole('button', { name: 'Emergency…' }).waitFor();
    expect(await page.getByRole('button', { name: 'Publish' }).count()).toBe(0);
    await field(page, 'Stage 1 duration').fill('1');
    await press('Start rollout');
    await page.getByRole('alert').getByText('at least as cautious as 10% for 10 minutes').waitFor();
    await expectAccessible();
    await field(page, 'Stage 1 duration').fill('10');
    await press('Start rollout');
    await see('No instance can try this change first');
    await expectAccessible();
    await press('Publish immediately');
    await see('it was published without stages');
    expect(await published()).toEqual({ port: 8081, hosts: [] });
  });

  it('rolls out a draft, and keeps its checks when the change request is edited', async () => {
    const page = await signInAsEditor(configPath(), 390);
    await field(page, 'port').fill('8081');
    await see('1 change');
    await user.navigate(`/projects/${project.id}/changes`);
    await field(page, 'Title').fill('Move the port');
    await press('Roll out in stages');
    await press('Add check');
    await field(page, 'Name').fill('orders');
    await field(page, 'Query').fill('sum(orders)');
    await field(page, 'Minimum').fill('5');
    await rollouts.connectMany(1);
    await press('Start rollout');
    await see('The check "orders" must be good before the rollout starts.');
    await press('Edit');
    await field(page, 'Minimum').fill('0');
    await press('Save');
    await see('orders, at least 0');
    await press('Start rollout');
    const { stages, checks } = await rollouts.get(await rolloutId());
    expect([stages.length, checks]).toMatchObject([3, [{ name: 'orders', query: 'sum(orders)', min: 0 }]]);
    await user.navigate(`/projects/${project.id}/configs`);
    await page.getByRole('link', { name: 'Rolling out: Move the port' }).click();
    await page.waitForURL(/\/rollout$/);
  });

  it('rolls out a replacement, which an emergency change halts', async () => {
    await rollouts.connectMany(1);
    const page = await signInAsEditor('/search?q=host-11');
    await page.getByRole('button', { name: /^Replace/ }).click();
    await field(page, 'Replace with').fill('spare');
    await press('Preview changes');
    await page.getByRole('dialog').getByRole('checkbox', { name: key }).check();
    await press('Roll out in stages');
    await press('Start rollout');
    const id = await rolloutId();

    await user.navigate(configPath());
    await review(8081);
    await press('Publish');
    await press('Emergency…');
    await field(page, 'Reason for the emergency').fill('The port is taken.');
    await press('Publish immediately');
    await see('Version 2 published');
    expect([await published(), (await rollouts.get(id)).state]).toEqual([{ port: 8081, hosts }, 'halted']);
  });

  it('warns a reviewer whose approval cannot start the rollout', async () => {
    await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
    const items = [
      { projectId: project.id, key, operation: 'update', expectedVersion: 1, content: { port: 8081, hosts } },
    ];
    const request = { title: 'Change the port', items, stages: longStages, publishOnApproval: true };
    const { body } = await world.asAdmin('post', '/v1/requests').send(request).expect(201);
    const page = await signInAsEditor(`/requests/${body.id}`);
    await press('Approve and start rollout');
    await see('Approved, but');
    await page.getByText('Failed', { exact: true }).first().waitFor();
    expect(await published()).toEqual({ port: 8080, hosts });
  });

  it('rolls out a promotion once it is approved, and shows on a phone why it halted', async () => {
    const environments = `/v1/projects/${project.id}/environments`;
    const production = (await world.asAdmin('post', environments).send({ name: 'production' }).expect(201)).body;
    await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({});
    await world.asAdmin('put', `/v1/projects/${production.id}/protection`).send({ approvals: 1 }).expect(200);
    rollouts = new Rollouts(world, production);
    await rollouts.setSafeguards({ stages: longStages, sizeGuard: true }).expect(200);
    await rollouts.connectMany(2);
    const update = { content: { port: 8080, hosts: [] }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1${configPath()}`).send(update).expect(200);
    user = await ConsoleUser.signedIn(browser, world);
    await user.navigate(configPath());
    await user.page.getByRole('button', { name: /^Promote/ }).click();
    await user.page.getByLabel('This is intended').check();
    await user.page.getByLabel('Start the rollout as soon as it is approved').waitFor();
    await press('Request approval');
    await see('Your change request is waiting for 1 approval');

    await user.close();
    const baseId = project.id;
    project = production;
    const phone = await signInAsEditor(`/projects/${project.id}/requests`, 390);
    await phone.getByRole('link', { name: `Promote ${key} to production` }).click();
    await see('10% for 1 hour, then 100% for 1 hour');
    await press('Approve and start rollout');
    await phone.getByRole('link', { name: 'View rollout' }).click();
    await see('1 of 2 picked');
    // Editors may halt, but only admins may skip the required stages.
    await phone.getByRole('button', { name: 'Halt…' }).waitFor();
    expect(await phone.getByRole('button', { name: 'Finish now…' }).count()).toBe(0);

    const id = await rolloutId();
    await (await rollouts.holdersOf(id))[0]?.reject('No hosts are left.');
    await rollouts.waitFor(id, { state: 'halted' });
    await user.open(`/projects/${project.id}/requests`);
    const reason = phone.getByRole('alert').getByText('No hosts are left.');
    const clicks = await countClicks(phone, async () => {
      await phone.getByRole('link', { name: 'Rollouts' }).click();
      await phone.getByRole('heading', { name: 'Rollouts' }).waitFor();
      await phone.getByRole('link', { name: `Promote ${key} to production` }).click();
      await reason.waitFor();
    });
    expect(clicks).toBe(2);
    expect((await reason.boundingBox())?.y).toBeLessThan(500);
    const viewerOfBase = await world.aMember({ ...project, id: baseId }, 'viewer');
    const hidden = await world.as(viewerOfBase, 'get', `/v1/rollouts?projectId=${baseId}&environments=true`);
    expect(hidden.body.items).toEqual([]);
  });
});
