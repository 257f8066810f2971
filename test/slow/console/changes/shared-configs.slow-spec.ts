import type { Browser } from 'playwright-core';
import { ConsoleUser, field } from '../../../support/console/console-page';
import { describeConsole, setUpBrowser } from '../../../support/console/console-suite';
import { longStages, Rollouts } from '../../../support/safety/rollouts';
import type { Session } from '../../../support/node/remote-world';
import type { TestProject, World } from '../../../support/node/world';

const key = 'kafka';

describeConsole('shared configs in the console', () => {
  let world: World;
  let browser: Browser;
  let owner: TestProject;
  let consumer: TestProject;
  let rollouts: Rollouts;
  const users: ConsoleUser[] = [];

  setUpBrowser((setup) => ({ world, browser } = setup));

  beforeEach(async () => {
    [owner, consumer] = [await world.aProject(), await world.aProject()];
    await world.asAdmin('put', `/v1/projects/${owner.id}/secrets/password`).send({ value: 'hunter2' }).expect(200);
    await world.aConfig(owner, await world.aSchema(true), key, { port: 9092, password: { $secret: 'password' } });
    rollouts = new Rollouts(world, consumer);
  });
  afterEach(async () => {
    await Promise.all(users.splice(0).map((user) => user.close()));
    await rollouts.close();
  });

  async function signIn(session: Session, path: string) {
    const user = await ConsoleUser.with(browser, world.url);
    users.push(user);
    await user.signIn(session, path);
    const see = (text: string | RegExp): Promise<void> => user.page.getByText(text).first().waitFor();
    const press = (name: string): Promise<void> =>
      user.page.getByRole('button', { name, exact: true, disabled: false }).click();
    return { user, page: user.page, see, press };
  }

  const statusOfCopy = async (): Promise<number> =>
    (await world.asAdmin('get', `/v1/projects/${consumer.id}/configs/${key}`)).status;

  it('shares and links in one step, shows the copy as read-only, and warns of its readers before unsharing', async () => {
    const { user, page, see, press } = await signIn(world.admin, `/projects/${owner.id}/configs/${key}?tab=sharing`);
    await press('Share…');
    await page.getByRole('combobox', { name: 'Add a project' }).fill(consumer.name);
    await page.getByRole('option', { name: consumer.name }).click();
    await see(`${owner.name} → ${consumer.name}`);
    expect(await page.getByRole('combobox', { name: 'Add a project' }).inputValue()).toBe('');
    await press('Share');
    await page.getByRole('dialog').getByText('Linked', { exact: true }).waitFor();
    await press('Done');
    await see('A change also reaches 1 linked project');
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);

    await page.getByRole('tab', { name: 'Form' }).click();
    await field(page, 'port').fill('9093');
    await press('Review');
    await see('This change also reaches the services of 1 linked project');
    await page.keyboard.press('Escape');
    await press('Discard');

    await user.navigate(`/projects/${consumer.id}/configs`);
    await see(`linked from ${owner.name}`);
    await user.navigate(`/projects/${consumer.id}/configs/${key}`);
    await see(`This is a read-only copy of version 1 in ${owner.name}`);
    await page.getByText(`in ${owner.name}`, { exact: true }).waitFor();
    expect(await page.getByRole('button', { name: /^(Review|Delete|Rotate.*)$/ }).count()).toBe(0);

    await rollouts.connect({ app: 'web', instance: 'web-1' });
    await user.navigate(`/projects/${owner.id}/configs/${key}?tab=used-by`);
    await see(`web in ${consumer.name}`);
    await page.getByRole('tab', { name: 'Sharing' }).click();
    await press(`Unshare with ${consumer.name}`);
    await see('1 connected instance may read it');
    await press('Unshare');
    await see('Not shared');
    expect(await statusOfCopy()).toBe(404);
  });

  it('warns of an unprotected consumer of a protected owner', async () => {
    await world.asAdmin('put', `/v1/projects/${owner.id}/protection`).send({ approvals: 1 }).expect(200);
    const { page, see, press } = await signIn(world.admin, `/projects/${owner.id}/configs/${key}?tab=sharing`);
    await press('Share…');
    await page.getByRole('combobox', { name: 'Add a project' }).fill(consumer.name);
    await page.getByRole('option', { name: consumer.name }).click();
    await see('Not protected, although the owner is');
  });

  it('keeps the config by default when it is unlinked', async () => {
    await world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}`).expect(200);
    await world
      .asAdmin('put', `/v1/projects/${consumer.id}/links/${key}`)
      .send({ sourceProjectId: owner.id })
      .expect(200);
    const admin = await world.aMember(consumer, 'admin');
    const { user, see, press } = await signIn(admin, `/projects/${consumer.id}/shared-configs`);
    await press(`Unlink ${key} of ${owner.name}`);
    await see('The owner’s schema no longer applies');
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
    await press('Unlink and keep');
    await see('not linked yet');
    expect(await statusOfCopy()).toBe(200);
  });

  it("offers the owner's Undo in a feed that lists only the copy", async () => {
    await world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}`).expect(200);
    const copyPath = `/v1/projects/${consumer.id}/configs/${key}`;
    const link = { sourceProjectId: owner.id };
    await world.asAdmin('put', `/v1/projects/${consumer.id}/links/${key}`).send(link).expect(200);
    const change = { content: { port: 1, password: { $secret: 'password' } }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/projects/${owner.id}/configs/${key}`).send(change).expect(200);
    const { page, press } = await signIn(world.admin, `/projects/${consumer.id}/activity`);
    await press(`Undo ${key}`);
    await press('Undo');
    await page.getByText('undone', { exact: true }).waitFor();
    expect((await world.asAdmin('get', copyPath).expect(200)).body.content.port).toBe(9092);
  });

  it('lets an admin of only the consumer link a config, and follow its rollout', async () => {
    await world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}`).expect(200);
    const admin = await world.aMember(consumer, 'admin');
    const { user, page, see, press } = await signIn(admin, `/projects/${consumer.id}/shared-configs`);
    await press(`Link ${key} of ${owner.name}`);
    await press('Link');
    await see(`Linked ${key}.`);
    expect([await statusOfCopy(), await user.a11yViolationsOnAllDevices()]).toEqual([200, []]);

    const holder = await rollouts.connect({ app: 'web', instance: 'web-1' });
    const items = [{ projectId: owner.id, key, operation: 'update', expectedVersion: 1, content: { port: 1 } }];
    const request = { title: 'New port', items, stages: longStages };
    const { body } = await world.asAdmin('post', '/v1/requests').send(request).expect(201);
    await rollouts.start(body.id);
    await rollouts.holdersOf(body.id);
    await holder.reject('Port 1 is reserved.');
    await user.navigate(`/projects/${consumer.id}/requests/rollouts`);
    await page.getByRole('link', { name: `Change ${key}` }).click();
    await see('The rollout halted itself');
    await see('only the owner’s editors can control it');
    await page.getByRole('group', { name: `Instances of web in ${consumer.name}` }).waitFor();
    await see(`web-1 of web in ${consumer.name} rejected the change`);
  });
});
