import type { Page } from 'playwright-core';
import { closeSharedBrowser, ConsoleUser, sharedBrowser } from '../support/console/console-page';
import { describeConsole } from '../support/console/console-suite';
import { HealthSuite } from '../support/safety/health-suite';
import { aConsumer } from '../support/delivery/linked-projects';

describeConsole('the console in a company', () => {
  let user: ConsoleUser;
  let page: Page;
  // This precedes the suite's hook, which waits until all streams have closed, including the console's.
  afterEach(() => user.close());
  const suite = new HealthSuite();

  beforeEach(async () => {
    user = await ConsoleUser.with(await sharedBrowser(), suite.world.url);
    ({ page } = user);
  });
  afterAll(closeSharedBrowser);

  it("names the owner's team after a bad shared change, and leads the consumer's admin to a rollback", async () => {
    const { world, fixture } = suite;
    const { body: team } = await world.asAdmin('post', '/v1/teams').send({ name: 'platform' }).expect(201);
    await world.asAdmin('post', fixture.path('team-roles')).send({ teamId: team.id, role: 'editor' }).expect(201);
    const consumer = await aConsumer(world, fixture.project, 'menu');
    await suite.run(5, 'good');
    await suite.connect({ instance: 'a' }, consumer.apiKey);
    await suite.publish('bad');
    await suite.run(40, 'bad');

    await user.signIn(await world.aMember(consumer, 'admin'));
    const banner = page.getByRole('alert', { name: 'web is worse' });
    await banner.getByText('to undo the shared change: the team platform').waitFor();
    await banner.getByRole('button', { name: 'Unlink and keep menu' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Unlink and keep' }).click();
    await banner.getByRole('link', { name: 'Roll it back' }).click();
    await page.getByRole('main').getByText('and kept').first().waitFor();
  });

  it("lists a leaver's API key before the deletion, and in the access review afterwards", async () => {
    const { world, fixture } = suite;
    const leaver = await world.aMember(fixture.project, 'admin');
    await world.as(leaver, 'post', fixture.path('api-keys')).send({ name: 'laptop' }).expect(201);
    const dialog = page.getByRole('dialog');
    await user.signIn(world.admin, `/projects/${fixture.project.id}/members`);
    await page.getByRole('button', { name: `Remove ${leaver.email}` }).click();
    await dialog.getByText('laptop').waitFor();
    await page.keyboard.press('Escape');

    await user.navigate('/users');
    await page.getByRole('button', { name: `Delete ${leaver.email}` }).click();
    await dialog.getByText('laptop').waitFor();
    await page.keyboard.press('Escape');
    await world.asAdmin('delete', `/v1/users/${leaver.userId}`).expect(204);

    await user.navigate('/access-review');
    await page.getByText('key of a deleted user').click();
    await page.getByText(`created by ${leaver.email} (deleted)`).waitFor();
    expect(await user.a11yViolationsOnAllDevices()).toEqual([]);
  });

  it('creates an audit token, and says that Activity omits deleted projects', async () => {
    const { world } = suite;
    await world.asAdmin('delete', `/v1/projects/${(await world.aProject()).id}`).expect(204);
    await user.signIn(world.admin, '/activity');
    await page.getByText('Deleted projects and environments are not shown').waitFor();
    await user.navigate('/account');
    await page.getByRole('button', { name: 'Create token' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('annual audit');
    await dialog.getByRole('combobox', { name: 'Access' }).click();
    await page.getByRole('option', { name: 'Read the audit log' }).click();
    await dialog.getByRole('button', { name: 'Create token' }).click();
    await dialog.getByRole('button', { name: 'I have copied the token' }).click();
    await page.getByRole('cell', { name: 'audits only' }).waitFor();
  });
});
