import { eventually } from '../support/common/eventually';
import { closeSharedBrowser, ConsoleUser, sharedBrowser } from '../support/console/console-page';
import { describeConsole } from '../support/console/console-suite';
import { HealthSuite } from '../support/delivery/health-suite';
import { longStages, Rollouts } from '../support/delivery/rollouts';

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
    await suite.run(30, 'good');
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
