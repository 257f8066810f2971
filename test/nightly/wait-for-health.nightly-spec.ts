import { CommandLine, like, waitForExit } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import type { HealthReporter } from '../support/safety/health-reporter';
import { HealthSuite } from '../support/safety/health-suite';

describe('cg wait --healthy-for', () => {
  const suite = new HealthSuite();
  let shell: CommandLine;
  let web: HealthReporter;
  beforeEach(async () => {
    shell = CommandLine.in(suite.world, suite.fixture.project);
    web = await suite.connect({ instance: 'a' });
    await reportApplied();
    // A node that has just started blocks the delivery.
    await shell.cg('wait', 'menu');
  });
  afterEach(() => shell.remove());

  const wait = (...args: readonly string[]) => shell.cg('wait', 'menu', '--healthy-for', '30s', ...args);
  const reportApplied = (fields: object = {}) => web.post('applied', { index: suite.fixture.appliedIndex, ...fields });
  const failure = (message: RegExp) => ({ code: 1, err: like(message) });

  it('waits for measured work, but does not credit it to a version that was replaced', async () => {
    await suite.publish('replaced');
    await suite.publish('good');
    await reportApplied();
    const child = shell.start(['wait', 'menu', '--healthy-for', '30s', '--timeout', '1ms']);
    const result = waitForExit(child);
    await new Promise((resolve) => child.stderr?.once('data', resolve));
    await suite.run(60, 'good');
    expect(await result).toMatchObject({ code: 0, err: like(/No harm seen for 30 s after version 3 of menu/) });
    expect(await wait('--version', '2')).toMatchObject(failure(/Cannot tell.*\s+Version 3 replaced it/));
  });

  it('fails before the delivery if the change is worse, and passes for the undo after the recovery', async () => {
    const index = await suite.publish('bad');
    await suite.run(30, 'bad');
    expect(await wait()).toMatchObject(
      failure(new RegExp(`^.*Worse after.*\\s+web: .*\n.*cg restore --last-good\n.*cg undo ${index}\n`)),
    );
    expect((await shell.cg('activity')).out).toContain('health: worse. web: ');
    await shell.cg('undo', String(index));
    await reportApplied();
    await suite.run(120, 'good');
    expect(await wait()).toMatchObject({ code: 0 });
    expect(await wait('--version', '2')).toMatchObject(failure(/has recovered.*\n.*has been undone/));
  });

  it('says that it waits for a recovery, and fails once the version is replaced', async () => {
    await suite.publish('bad');
    await suite.run(30, 'bad');
    await suite.publish('still bad');
    await reportApplied();
    await suite.run(10, 'bad');
    const child = shell.start(['wait', 'menu', '--healthy-for', '30s']);
    const result = waitForExit(child);
    let output = '';
    child.stderr?.on('data', (text: string) => (output += text));
    await eventually(() => output.includes('for normal work: web was already failing'));
    await suite.publish('good');
    expect(await result).toMatchObject(failure(/Version 4 replaced it/));
  });

  it('waits for the restart of an app that read the config at startup, and fails without one', async () => {
    await suite.publish('untried');
    web.pendingKeys = ['menu'];
    await reportApplied({ unreadKeys: ['menu'] });
    const restarts = /Waiting for a restart on 1 of 1 instance.*\s+web: a\n/;
    expect(await shell.cg('wait', 'menu', '--delivered')).toMatchObject({ code: 0, err: like(restarts) });

    await suite.run(60, 'good');
    const child = shell.start(['wait', 'menu', '--healthy-for', '30s']);
    const result = waitForExit(child);
    let output = '';
    child.stderr?.on('data', (text: string) => (output += text));
    await eventually(() => output.includes('Waiting up to ten minutes for a restart'));
    await suite.run(570, 'good', 10);
    expect(await result).toMatchObject(failure(/Cannot tell[^]*Only a restart tries the value/));
    expect((await shell.cg('activity')).out).toContain('health: unknown (not-read). ');
  });

  it('does not count the work with another config in the same changeset', async () => {
    const { world, fixture } = suite;
    await fixture.create('unread');
    const update = { projectId: fixture.project.id, operation: 'update', expectedVersion: 1, content: 2 };
    const items = ['menu', 'unread'].map((key) => ({ ...update, key }));
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Both', items }).expect(201);
    await eventually(() => web.window?.keys.includes('menu') === true);
    web.usedKeys = ['menu'];
    await suite.run(630, 'good', 10);
    await reportApplied();
    expect(await wait()).toMatchObject({ code: 0 });
    expect(await shell.cg('wait', 'unread', '--healthy-for', '30s')).toMatchObject(
      failure(/No app in .* has reported/),
    );
  });

  it('watches a deletion, which plain cg wait rejects', async () => {
    await suite.fixture.remove('menu');
    await eventually(() => web.window !== null);
    await suite.run(30, 'bad');
    expect(await wait()).toMatchObject(failure(/Worse after version 2 of menu/));
    expect(await shell.cg('wait', 'menu')).toMatchObject({ code: 2 });
  });

  it('prints the command that undoes a rotation', async () => {
    await shell.with({}, 'right-password', 'secret', 'set', 'db');
    await suite.publish({ password: { $secret: 'db' } });
    await suite.run(90, 'good');
    await shell.with({}, 'wrong-password', 'secret', 'set', 'db', '--keep');
    await suite.run(40, 'bad');
    expect(await wait()).toMatchObject(failure(/run: cg secret undo db\n/));
    expect(await shell.cg('secret', 'undo', 'db')).toMatchObject({ code: 0 });
    expect(await wait('--version', '3')).toMatchObject(failure(/already undone/));
  });

  it('cannot tell for a change that was not watched, or for over ten minutes', async () => {
    expect(await wait()).toMatchObject(failure(/Cannot tell.*\s+The change was not watched/));
    expect(await wait('--healthy-for', '11m')).toMatchObject({ code: 2, err: like(/1s to 10m/) });
  });

  it('does not count the work of another environment in the same changeset', async () => {
    const { world, fixture } = suite;
    const { id } = (await world.asAdmin('post', fixture.path('environments')).send({ name: 'production' })).body;
    await world.asAdmin('post', `/v1/projects/${id}/promotions`).send({});
    const items = [fixture.project.id, id].map((projectId: string) => ({
      projectId,
      key: 'menu',
      operation: 'update',
      expectedVersion: 1,
      content: 2,
    }));
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Both', items }).expect(201);
    await eventually(() => web.window !== null);
    await suite.run(630, 'good', 10);
    const unmeasured = await suite.connect({ instance: 'b' }, await world.anApiKey({ id }, 'web'));
    await unmeasured.post('applied', { index: fixture.appliedIndex });
    await reportApplied();
    expect(await wait('--healthy-for', '10m')).toMatchObject({ code: 0 });
    expect(await wait('-p', id)).toMatchObject(failure(/No app in production has reported/));
  });
});
