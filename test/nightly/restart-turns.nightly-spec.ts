import { TurnConductor } from '../../apps/server/src/safety/turns/api/turn-conductor';
import { closeSharedBrowser, ConsoleUser, sharedBrowser } from '../support/console/console-page';
import { describeConsole } from '../support/console/console-suite';
import { HealthSuite } from '../support/safety/health-suite';
import { TurnTakers } from '../support/safety/turn-takers';

describeConsole('the console while an app restarts in turns', () => {
  let user: ConsoleUser;
  let app: TurnTakers;
  // This precedes the suite's hook, which waits until all streams have closed, including the console's.
  afterEach(async () => {
    app.stopAsking();
    await user.close();
  });
  const suite = new HealthSuite();

  beforeEach(async () => {
    app = await TurnTakers.connect(suite, 8);
    user = await ConsoleUser.signedIn(await sharedBrowser(), suite.world);
  });
  afterAll(closeSharedBrowser);

  async function expectOn(path: string, text: string | RegExp): Promise<void> {
    await user.open(path);
    await user.page.getByText(text).first().waitFor();
  }

  it('shows the progress, and offers the undo when a restart fails', async () => {
    const configs = `/projects/${suite.fixture.project.id}/configs`;
    const index = await suite.publish('bad on the second machine');
    await app.ask(index, { maxUnavailable: '1' });
    await app.finish((await app.takeGrants(1))[0], index);
    await suite.run(30, 'good');
    const [{ instance }] = await app.takeGrants(1);
    await expectOn('/', 'Restarting');
    await expectOn(configs, 'web: Restarting: 1 of 8 done');

    await instance.reportRestart('failed', { index, failure: { kind: 'exit', exitCode: 1 } });
    await expectOn(
      `${configs}/menu`,
      /Restarts stopped after 2 of 8: web-\d exited with code 1\. 6 instances have not/,
    );
    await user.page.getByRole('status').getByRole('button', { name: 'Undo this change' }).waitFor();
    await suite.run(10, 'good');
    await expectOn('/', 'web is worse');
    await user.page.getByRole('alert').getByText('Restarts stopped after 2 of 8').waitFor();
  });

  it('offers the undo of the first change after an edit, and looks fine only once the instance is back', async () => {
    const menu = `/projects/${suite.fixture.project.id}/configs/menu`;
    await suite.publish({ port: 80, title: 'old' });
    const bad = await suite.publish({ port: -1, title: 'old' });
    await app.ask(bad);
    const [holder] = await app.takeGrants(1);
    const name = holder.instance.identity.instance;
    await app.fail(holder, bad);
    const edit = await suite.publish({ port: -1, title: 'new' });
    await app.ask(edit);
    await app.fail(holder, edit);
    await user.open(menu);
    await user.page.getByRole('status').getByRole('button', { name: 'Undo the change that failed first' }).waitFor();

    const undo = await suite.undo(bad);
    await expectOn(menu, 'If an instance that failed does not come back');
    await user.page.getByRole('link', { name: 'View instances' }).click();
    await user.page.getByRole('row').filter({ hasText: name }).getByText('Not ready').waitFor();
    await expectOn('/', `Blocked by ${name}`);
    const failing = user.page.locator('.service-health[data-state=failing]');
    await failing.waitFor();

    await app.finish(holder, undo);
    await suite.run(120, 'good');
    await failing.waitFor({ state: 'detached' });
  });

  it('names an instance that is not ready, and blocks the restarts', async () => {
    const index = await suite.publish('harmless');
    const sick = await suite.connect({ instance: 'web-9', takesTurns: true });
    await sick.post('applied', { index, unready: true });
    await app.ask(index, { maxUnavailable: '1' });
    await expectOn('/', 'Blocked by web-9');
    await expectOn(`/projects/${suite.fixture.project.id}/configs`, /web: Restarting: .*web-9/);
  });

  it('shows the way out instead of the undo when an instance is lost', async () => {
    const conductor = suite.world.app.get(TurnConductor);
    const watchTurns = (): Promise<void> => conductor.runPass().then(() => conductor.runPass());
    await app.ask(await suite.publish('harmless'));
    await suite.crash([(await app.takeGrants(1))[0].instance]);
    await watchTurns();
    await suite.run(30, 'good');
    await watchTurns();
    await expectOn('/', 'Restarts stopped');
    await expectOn(`/projects/${suite.fixture.project.id}/configs/menu`, 'restart any instance to continue');
    expect(await user.page.getByRole('button', { name: 'Undo this change' }).count()).toBe(0);
  });
});
