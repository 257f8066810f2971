import type { Browser } from 'playwright-core';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import { HealthReporter } from '../../../support/safety/health-reporter';
import { longStages, Rollouts } from '../../../support/safety/rollouts';
import type { TestProject, World } from '../../../support/node/world';

const key = 'checkout';
const hosts = Array.from({ length: 12 }, (_, n) => `host-${n}`);
const schema = {
  type: 'object',
  properties: { port: { type: 'integer' }, hosts: { type: 'array', items: { type: 'string' } } },
};

describeConsole('rollouts in the console', () => {
  let world: World;
  let browser: Browser;
  let project: TestProject;
  let rollouts: Rollouts;
  let user: ConsoleUser;

  setUpBrowser((setup) => ({ world, browser } = setup));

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
  const signInAsEditor = async (path: string) => {
    user = await ConsoleUser.with(browser, world.url);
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

  it('halts by itself, is fixed, and finishes', async () => {
    await rollouts.connectMany(4, { status: 'starting' });
    await rollouts.connect({ app: 'billing', instance: 'old-0', supportsRollouts: false });
    const page = await signInAsEditor(configPath());
    await review(1);
    await press('Roll out in stages');
    await press('Change');
    expect(await field(page, 'Stage 2 percentage').inputValue()).toBe('50');
    await press('Remove stage 2');
    for (const stage of [1, 2]) {
      await field(page, `Stage ${stage} duration`).fill('1');
      await page.getByLabel(`Stage ${stage} unit`).first().click();
      await page.getByRole('option', { name: 'seconds' }).click();
      await page.getByRole('option', { name: 'seconds' }).waitFor({ state: 'hidden' });
    }
    await page.getByText('Ignored signals: none').click();
    await page.getByRole('checkbox', { name: 'latency' }).check();
    await page.getByRole('combobox', { name: 'Require work' }).click();
    await page.getByRole('option', { name: 'Always' }).click();
    await press('Start rollout');
    const id = await rolloutId();
    await see('1 of 4 picked');
    await see('Each stage waits for 20 successful requests');
    await see('Ignored signals: latency (slower responses).');
    await see('Failed requests in shop would go unnoticed');
    await see('1 instance cannot take part');
    await see('have not proved healthy yet');

    const [holder] = await rollouts.holdersOf(id);
    await holder?.reject('<b>Port 1</b> is reserved.');
    await page.getByRole('alert').getByText('<b>Port 1</b> is reserved.').waitFor();
    await page
      .getByRole('group', { name: 'Instances of shop' })
      .getByText(`${holder?.identity.instance} rejected`)
      .waitFor();
    await see('The rollout halted itself');
    expect((await published()).port).toBe(8080);
    await expectAccessible();

    await page.getByRole('link', { name: 'Fix the change' }).press('Enter');
    await field(page, 'port').fill('8081');
    await page.getByRole('checkbox', { name: 'refusals' }).check();
    await page.getByRole('combobox', { name: 'Require work' }).click();
    await page.getByRole('option', { name: /^Never/ }).click();
    await press('Save');
    await see('Its last rollout was halted');
    await page.getByRole('list', { name: 'Timeline' }).getByText('Halted in stage 1').waitFor();
    await see('10% for 1 second, then 100% for 1 second');
    await see('refusals (redirects and 4xx responses), latency (slower responses)');
    for (const instance of rollouts.instances) instance.status = 'healthy';
    await press('Start rollout');
    await see('All stages passed.');
    await see('Published untested');
    await see('Could not take part: 1 of billing.');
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

  it('warns about a shared name, plots the failures and the recovery, and asks before it starts again', async () => {
    await rollouts.connectMany(3, { status: 'starting', failures: { with: 1, without: 0, after: 0 } });
    await rollouts.connectMany(2, { app: 'billing', instance: 'host' });
    const items = [
      { projectId: project.id, key, operation: 'update', expectedVersion: 1, content: { port: 1, hosts } },
    ];
    const stages = [10, 100].map((percent) => ({ percent, seconds: 1 }));
    const { body } = await world.asAdmin('post', '/v1/requests').send({ title: 'New port', items, stages });
    const page = await signInAsEditor(`/requests/${body.id}`);
    await see('All processes of billing share one instance name');
    await press('Start rollout');
    await see('The change may be harming shop');
    await page.getByRole('img', { name: 'With the change: at most 10%, last 10%. Without: at most 0%' }).waitFor();

    await rollouts.control(body.id, 'halt').send({ note: 'Too many errors.' }).expect(200);
    await see('3 instances never got it.');
    await see(/Recovered within \d+ s/);
    await page.getByRole('img', { name: 'With the change: at most 10%, last 0%.' }).waitFor();
    await expectAccessible();
    await press('Start again');
    await page.getByRole('dialog').getByText('Too many errors.').waitFor();
    expect((await rollouts.get(body.id)).state).toBe('halted');
    await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
    await see('The previous attempt was halted');
    expect(user.browserErrors).toEqual([]);
  });

  it('shows a rollout in Activity, halts it for a rollback, and warns when its value is set again', async () => {
    await rollouts.connectMany(1);
    const items = [
      { projectId: project.id, key, operation: 'update', expectedVersion: 1, content: { port: 1, hosts } },
    ];
    const { body } = await world.asAdmin('post', '/v1/requests').send({ title: 'New port', items, stages: longStages });
    await rollouts.start(body.id);
    const page = await signInAsEditor(`/projects/${project.id}/activity`);
    await see('Rollout running');
    await press('Roll back to here');
    await press('Halt New port');
    await page.getByRole('row', { name: /Rollout halted.*Halted for a rollback/, includeHidden: true }).waitFor();
    await user.navigate(configPath());
    await review(1);
    await see(/which was halted. Reason: Halted for a rollback/);
  });

  it('no longer lists a halted rollout on its config once a later change has set its field', async () => {
    await rollouts.connectMany(1);
    const items = [
      { projectId: project.id, key, operation: 'update', expectedVersion: 1, content: { port: 1, hosts } },
    ];
    const { body } = await world.asAdmin('post', '/v1/requests').send({ title: 'New port', items, stages: longStages });
    await rollouts.start(body.id);
    await rollouts.control(body.id, 'halt').send({}).expect(200);
    const page = await signInAsEditor(configPath());
    const notice = page.locator('.config-requests').getByText('New port');
    await notice.waitFor();
    await world
      .asAdmin('put', `/v1${configPath()}`)
      .send({ content: { port: 2, hosts }, expectedVersion: 1 })
      .expect(200);
    await notice.waitFor({ state: 'detached' });
  });

  it('says before a change that it restarts instances', async () => {
    const instance = await HealthReporter.connect(world.url, project.apiKey, { instance: 'web-1', takesTurns: true });
    try {
      await signInAsEditor(configPath());
      await review(1);
      await see('web: This change restarts or reloads its only instance. No restart has been timed yet.');
    } finally {
      instance.stream.close();
    }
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
});
