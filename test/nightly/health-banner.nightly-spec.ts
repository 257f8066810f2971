import { eventually } from '../support/common/eventually';
import { closeSharedBrowser, ConsoleUser, sharedBrowser } from '../support/console/console-page';
import { describeConsole } from '../support/console/console-suite';
import { HealthSuite } from '../support/safety/health-suite';
import { longStages, Rollouts } from '../support/safety/rollouts';

describeConsole('the console while an app is worse', () => {
  let user: ConsoleUser;
  // This precedes the suite's hook, which waits until all streams have closed, including the console's.
  afterEach(() => user.close());
  const suite = new HealthSuite();

  beforeEach(async () => {
    user = await ConsoleUser.signedIn(await sharedBrowser(), suite.world);
  });
  afterAll(closeSharedBrowser);

  it('undoes a rotation from the banner, which ends with the recovery', async () => {
    const { world, fixture } = suite;
    const rotateTo = (value: string) =>
      world.asAdmin('put', fixture.path('secrets/db')).send({ value, keepPrevious: true }).expect(200);
    await suite.connect({ instance: 'a' });
    await rotateTo('right-password');
    await suite.publish({ $secret: 'db' });
    await suite.run(90, 'good');
    await rotateTo('wrong-password');
    await suite.run(40, 'bad');

    const banner = user.page.getByRole('alert', { name: 'web is worse' });
    await banner.getByRole('button', { name: 'Undo the rotation of db' }).click();
    await user.page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click();
    await banner.getByText(/undone/i).waitFor();
    const { body } = await world.http('get', `/v1/read/${fixture.project.apiKey}/menu`).expect(200);
    expect(body.content).toBe('right-password');
    await suite.run(30, 'good');
    await banner.waitFor({ state: 'hidden' });
  });

  it('restores the values after a wrong fix in a protected project, once that is approved', async () => {
    const { world, fixture } = suite;
    await suite.connect({ instance: 'a' });
    await suite.publish('bad');
    await suite.run(30, 'bad');
    await suite.publish('wrong fix');
    await suite.run(10, 'bad');
    const reviewer = await world.aMember(fixture.project, 'editor');
    await world.asAdmin('put', fixture.path('protection')).send({ approvals: 1 }).expect(200);
    const readMenu = async (): Promise<unknown> =>
      (await world.http('get', `/v1/read/${fixture.project.apiKey}/menu`).expect(200)).body.content;

    await user.open('/');
    const banner = user.page.getByRole('alert', { name: 'web is worse' });
    await banner.getByRole('button', { name: 'Restore the last good values' }).click();
    await user.page.getByRole('dialog').getByRole('button', { name: 'Request approval' }).click();
    await banner.getByText(reviewer.email).waitFor();
    expect(await readMenu()).toBe('wrong fix');

    const { items } = (await world.as(reviewer, 'get', `/v1/requests?projectId=${fixture.project.id}`).expect(200))
      .body;
    await world.as(reviewer, 'post', `/v1/requests/${items[0].id}/approve`).send({ hash: items[0].hash }).expect(200);
    await banner.getByText('The recovery is not confirmed yet').waitFor();
    expect(await readMenu()).toBe(1);
    await suite.run(30, 'good');
    await banner.waitFor({ state: 'hidden' });
  });

  it('shows a pending restart beside the config and in Activity, until the instance has read the value', async () => {
    const { fixture } = suite;
    const reporter = await suite.connect({ instance: 'a' });
    const index = await suite.publish('untried');
    expect(await reporter.post('applied', { index, unreadKeys: ['menu'] })).toBe(204);
    const label = user.page.getByText('Waiting for a restart on 1 of 1 instance');
    for (const screen of ['configs', 'configs/menu', 'activity']) {
      await user.open(`/projects/${fixture.project.id}/${screen}`);
      await label.waitFor();
    }
    await reporter.post('applied', { index });
    await label.waitFor({ state: 'hidden' });
  });

  it('names the failing app in the verdict of a finished rollout', async () => {
    const { world, fixture } = suite;
    const projectId = fixture.project.id;
    const reporter = await suite.connect({ instance: 'a' });
    const rollouts = new Rollouts(world, fixture.project);
    const items = [{ projectId, key: 'menu', operation: 'update', content: 3, expectedVersion: 1 }];
    const request = { title: 'Try', items, stages: longStages };
    const { id } = (await world.asAdmin('post', '/v1/requests').send(request).expect(201)).body;
    expect(await rollouts.start(id)).toMatchObject({ status: 201 });
    await rollouts.control(id, 'finish').expect(200);
    await eventually(() => reporter.window);
    await suite.run(70, 'bad');

    await user.open(`/projects/${projectId}/requests/${id}/rollout`);
    const verdict = user.page.getByRole('status', { name: 'Published untested' });
    await verdict.getByText('Failing now:').waitFor();
    expect(await verdict.textContent()).toContain('Failing now: web');
  });
});
