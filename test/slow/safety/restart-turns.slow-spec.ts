import type { AppRestartsDto } from '../../../apps/server/src/safety/instances/app-restarts.dto';
import { TurnConductor } from '../../../apps/server/src/safety/turns/api/turn-conductor';
import { CommandLine, like, waitForExit } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { HealthSuite } from '../../support/safety/health-suite';
import { longStages, Rollouts } from '../../support/safety/rollouts';
import { TurnTakers } from '../../support/safety/turn-takers';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';

const suite = new HealthSuite();
const crash = { kind: 'exit', exitCode: 1 };
let app: TurnTakers;
beforeEach(async () => (app = await TurnTakers.connect(suite, 8)));
afterEach(() => app.stopAsking());

async function readRestarts(): Promise<unknown> {
  return (await suite.world.asAdmin('get', suite.fixture.path('instances')).expect(200)).body.restarts;
}

/** Lets the leader look at the turns before and after this time. */
async function watchTurns(seconds: number): Promise<void> {
  const conductor = suite.world.app.get(TurnConductor);
  // The first call may only join a pass that began earlier.
  const watch = (): Promise<void> => conductor.runPass().then(() => conductor.runPass());
  await watch();
  await suite.run(seconds, 'good');
  await watch();
}

it('calls a change worse if one holder of eight fails to start, and offers the undo in chat', async () => {
  const { world, fixture } = suite;
  const receiver = await WebhookReceiver.start();
  try {
    const webhook = { url: receiver.url, format: 'slack', events: ['restarts.stopped'] };
    await world.asAdmin('post', fixture.path('webhooks')).send(webhook).expect(201);
    const bad = await suite.publish('bad');
    await app.ask(bad);
    const [{ instance }] = await app.takeGrants(1);
    await instance.reportRestart('failed', { index: bad, failure: crash });
    await instance.post('applied', { index: bad - 1, unreadKeys: ['menu'], leaving: true });
    await suite.crash([instance]);
    await watchTurns(5);
    await suite.run(60, 'good');
    expect(await suite.healthOf(bad)).toMatchObject({ state: 'worse', apps: [{ after: { all: 8, bad: 1 } }] });
    const { body } = await receiver.waitFor('the stop', () => true);
    expect(body).toMatch(/Restarts stopped after 1 of 8: web-\d exited with code 1\. 7 instances have not restarted/);
    expect(body).toContain(`cg undo ${bad}`);
  } finally {
    await receiver.stop();
  }
});

it('announces once that failing work has stopped the restarts', async () => {
  const { world, fixture } = suite;
  const receiver = await WebhookReceiver.start();
  try {
    const webhook = { url: receiver.url, format: 'slack', events: ['restarts.stopped'] };
    await world.asAdmin('post', fixture.path('webhooks')).send(webhook).expect(201);
    const index = await suite.publish('fails every job');
    await app.ask(index);
    const [first] = await app.takeGrants(1);
    await app.finish(first, index);
    await suite.run(40, (instance) => (instance === first.instance ? 'bad' : 'good'));
    await eventually(async () => ((await readRestarts()) as AppRestartsDto[])[0]?.state === 'stopped');
    await watchTurns(5);
    await watchTurns(5);

    const { body } = await receiver.waitFor('the stop', () => true);
    expect(body).toMatch(/Restarts stopped after 1 of 8: requests or jobs are failing.*cg restore --last-good/);
    expect(receiver.received).toHaveLength(1);
  } finally {
    await receiver.stop();
  }
});

it('announces once that an instance which is not ready has blocked the restarts for two minutes', async () => {
  const { world, fixture } = suite;
  const receiver = await WebhookReceiver.start();
  try {
    const webhook = { url: receiver.url, events: ['restarts.stopped', 'restarts.blocked'] };
    await world.asAdmin('post', fixture.path('webhooks')).send(webhook).expect(201);
    const index = await suite.publish('harmless');
    const sick = await suite.connect({ instance: 'web-9', takesTurns: true });
    await sick.post('applied', { index, unready: true });
    await app.ask(index, { maxUnavailable: '1' });
    await eventually(async () => ((await readRestarts()) as AppRestartsDto[])[0]?.blockers !== undefined);
    await watchTurns(125);
    await watchTurns(125);

    const { event } = await receiver.waitFor('the blockers', () => true);
    const restarts = { app: 'web', blockers: [{ instance: 'web-9', reason: 'unready' }] };
    expect(event).toMatchObject({ type: 'restarts.blocked', data: { restarts } });
    expect(receiver.received).toHaveLength(1);
  } finally {
    await receiver.stop();
  }
});

it('stops without blaming the change if a holder is lost, and continues after any restart', async () => {
  const index = await suite.publish('harmless');
  await app.ask(index);
  const [{ instance }] = await app.takeGrants(1);
  await suite.crash([instance]);
  await watchTurns(30);
  expect(await readRestarts()).toMatchObject([{ state: 'stopped', stop: { kind: 'gone' } }]);
  await suite.run(240, 'good', 10);
  expect(await suite.healthOf(index)).toMatchObject({ state: 'watching', healthyMs: 0 });

  const restarted = await suite.connect({ instance: 'web-9', takesTurns: true });
  await restarted.reportRestart('healthy', { index });
  await suite.run(30, 'good');
  await app.takeGrants(2);
});

it('watches a change until ten minutes after its last turn', async () => {
  const index = await suite.publish('bad on the last machine');
  await app.ask(index, { maxUnavailable: '1' });
  for (let count = 0; count < 7; count++) {
    const [grant] = await app.takeGrants(1);
    await suite.run(160, 'good', 20);
    await app.finish(grant, index);
    if (count === 0) await suite.run(30, 'good');
  }
  const [{ instance }] = await app.takeGrants(1);
  await instance.reportRestart('failed', { index, failure: { kind: 'unhealthy' } });
  await suite.run(10, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'worse' });
});

it('restarts half of a failing app at a time for a new change, but not for the change that it fails with', async () => {
  const bad = await suite.publish('bad');
  await suite.run(30, 'bad');
  await app.ask(bad);
  await eventually(async () => ((await readRestarts()) as AppRestartsDto[])[0]?.state === 'stopped');
  expect(app.grants).toEqual([]);

  const fix = await suite.publish('fixed');
  await app.ask(fix);
  await app.finish((await app.takeGrants(1))[0], fix);
  expect(await app.takeGrants(4)).toMatchObject(Array.from({ length: 4 }, () => ({ drain: false })));
});

it.each([
  ['the previous version', 2, false],
  ['an older version', 1, true],
])('after a rollback to %s (%i), a restart drains: %s', async (_name, version, drain) => {
  const { world, fixture } = suite;
  await suite.publish('second');
  await suite.publish('third');
  const rollback = world
    .asAdmin('post', fixture.path('configs/menu/rollback'))
    .send({ targetVersion: version, expectedVersion: 3 });
  await app.ask(Number((await rollback.expect(200)).headers['x-config-index']));
  expect((await app.takeGrants(1))[0].drain).toBe(drain);
});

it('hurries the return from a halted candidate, but not together with a change that no instance has tried', async () => {
  const { world, fixture } = suite;
  const rollouts = new Rollouts(world, fixture.project);
  const items = [{ projectId: fixture.project.id, key: 'menu', operation: 'update', content: 2, expectedVersion: 1 }];
  const request = await world.asAdmin('post', '/v1/requests').send({ title: 'Try', items, stages: longStages });
  expect(await rollouts.start(request.body.id)).toMatchObject({ status: 201 });
  await rollouts.control(request.body.id, 'halt').expect(200);
  const { modIndex: index } = await fixture.create('untried');
  const [first, second] = app.instances;
  const drop = { index, dropsCandidate: true };
  expect(await first!.askForTurn({ ...drop, keys: ['menu', 'untried'] })).toMatchObject({ drain: true });
  await first!.reportRestart('skipped', { index });
  // This service started before the published value, and so has never had the candidate of its config.
  expect(await first!.askForTurn({ ...drop, runningIndex: 0 })).toMatchObject({ drain: true });
  await first!.reportRestart('skipped', { index });
  expect(await second!.askForTurn(drop)).toMatchObject({ drain: false });
});

describe('cg wait', () => {
  let shell: CommandLine;
  beforeEach(() => (shell = CommandLine.in(suite.world, suite.fixture.project)));
  afterEach(() => shell.remove());

  /** Starts `cg wait`, and returns once it has printed this text. */
  async function startWaiting(text: string, ...flags: readonly string[]) {
    const child = shell.start(['wait', 'menu', ...flags]);
    const result = waitForExit(child);
    let output = '';
    child.stderr?.on('data', (chunk: string) => (output += chunk));
    await eventually((seen) => seen(output).includes(text));
    return { result };
  }

  /** Publishes a port with which the start fails, and then an edit with which it fails again. */
  async function failTwice(editedContent: object) {
    await suite.publish({ port: 80, title: 'old' });
    const bad = await suite.publish({ port: -1, title: 'old' });
    await app.ask(bad);
    const [holder] = await app.takeGrants(1);
    await app.fail(holder, bad);
    const edit = await suite.publish(editedContent);
    await app.ask(edit);
    await app.fail(holder, edit);
    return { bad, edit, holder };
  }

  /** Runs the one command that a failed `cg wait` has advised, and returns the config. */
  async function followAdvice(err: string) {
    const commands = Array.from(err.matchAll(/run: cg (.*)/g), ([, command = '']) => command);
    expect(commands).toHaveLength(1);
    expect(await shell.cg(...commands.join().split(' '), '--yes')).toMatchObject({ code: 0 });
    return (await suite.world.asAdmin('get', suite.fixture.path('configs/menu')).expect(200)).body;
  }

  it('advises the undo of the first change, and then waits until the instance that failed is back', async () => {
    const { bad, edit, holder } = await failTwice({ port: -1, title: 'new' });
    await suite.run(10, 'good');
    const { code, err } = await shell.cg('wait', 'menu');
    expect([code, err]).toEqual([1, like(new RegExp(`Later changes .*: ${edit}\\.\\n.*\\n.*run: cg undo ${bad}\\n`))]);
    const { content, modIndex: index } = await followAdvice(err);
    expect(content).toEqual({ port: 80, title: 'new' });

    // Every instance has the version, so only the failure can keep the command from succeeding.
    app.stopAsking();
    for (const instance of app.instances)
      await instance.post('applied', { index, unready: instance === holder.instance });
    const name = holder.instance.identity.instance;
    const timedOut = like(
      new RegExp(`Timed out .*:\\s+web: .*${name}[^]*If an instance that failed does not come back`),
    );
    for (const flags of [[], ['--delivered'], ['--healthy-for', '1s']])
      expect(await shell.cg('wait', 'menu', '--timeout', '1ms', ...flags)).toMatchObject({ code: 1, err: timedOut });

    const { result } = await startWaiting(name);
    await app.finish(holder, index);
    expect(await result).toMatchObject({ code: 0 });
  });

  it('advises no undo of a harmless edit before the instance that failed has tried it', async () => {
    const { bad } = await failTwice({ port: -1, title: 'new' });
    await suite.run(10, 'good');
    const edit = await suite.publish({ port: -1, title: 'newer' });
    await suite.run(10, 'good');
    const { code, err } = await shell.cg('wait', 'menu', '--timeout', '1ms');
    expect([code, err]).toEqual([1, like(/Timed out/)]);
    expect(err).not.toContain(`cg undo ${edit}`);
    expect(await readRestarts()).toMatchObject([{ changes: [bad] }]);
  });

  it('advises another way back if a failed fix has replaced the values of the first change', async () => {
    await failTwice({ port: -2, title: 'old' });
    const { code, err } = await shell.cg('wait', 'menu');
    expect([code, err]).toEqual([1, like(/cannot be undone/)]);
    expect((await followAdvice(err)).content).toMatchObject({ port: 80 });
  });

  it('only warns about an instance that is not ready, if it blocks no restart', async () => {
    const index = await suite.publish('harmless');
    for (const [position, instance] of app.instances.entries())
      await instance.post('applied', { index, unready: position === 0 });
    expect(await shell.cg('wait', 'menu')).toMatchObject({ code: 0, err: like(/Warning: Not ready: web web-1\./) });
  });

  it('shows the progress, and fails with the undo when the restarts stop, although the holder has left', async () => {
    const index = await suite.publish('bad on the second machine');
    await app.ask(index, { maxUnavailable: '1' });
    await app.finish((await app.takeGrants(1))[0], index);
    await suite.run(30, 'good');
    const [{ instance }] = await app.takeGrants(1);
    const { result } = await startWaiting('web: Restarting: 1 of 8 done');

    await instance.reportRestart('failed', { index, failure: crash });
    await instance.post('applied', { index: index - 1, leaving: true });
    const message = `web: Restarts stopped after 2 of 8: .* 6 instances have not restarted.\\s+.* change ${index}.\\s+To undo this change, run: cg undo ${index}`;
    expect(await result).toMatchObject({ code: 1, err: like(new RegExp(message)) });
  });

  it('fails with the restore when the work of the first restarted instance fails', async () => {
    const index = await suite.publish('fails every job');
    await app.ask(index);
    const [first] = await app.takeGrants(1);
    await app.finish(first, index);
    await suite.run(40, (instance) => (instance === first.instance ? 'bad' : 'good'));

    const stop = `Restarts stopped after 1 of 8: requests or jobs are failing on ${first.instance.identity.instance}`;
    const message = new RegExp(`${stop}.*\\s+To restore the last good values, run: cg restore --last-good`);
    expect(await shell.cg('wait', 'menu')).toMatchObject({ code: 1, err: like(message) });
    expect(app.grants).toEqual([]);
  });

  it('fails if an instance has failed on the value, and waits while one needs a restart', async () => {
    const index = await suite.publish('unusable');
    const [first, ...others] = app.instances;
    for (const instance of others) await instance.post('applied', { index });

    await first!.post('applied', { index, failures: [{ key: 'menu', kind: 'listener' }] });
    const failure = like(/failed on menu \(listener\)/);
    expect(await shell.cg('wait', 'menu')).toMatchObject({ code: 1, err: failure });
    expect(await shell.cg('wait', 'menu', '--delivered')).toMatchObject({ code: 0, err: failure });

    await first!.post('applied', { index });
    const reader = await suite.connect({ app: 'worker', instance: 'a' });
    await reader.post('applied', { index, unreadKeys: ['menu'] });
    const child = shell.start(['wait', 'menu']);
    const result = waitForExit(child);
    let output = '';
    child.stderr?.on('data', (text: string) => (output += text));
    await eventually(() => output.includes('Waiting for a restart on 1 of 1 instance'));
    expect(output).not.toContain('All instances have');
    await reader.post('applied', { index });
    expect(await result).toMatchObject({ code: 0 });
  });

  it('waits for applications that have received the version, but have yet to restart', async () => {
    const index = await suite.publish('harmless');
    await app.ask(index);
    for (const instance of app.instances) await instance.post('applied', { index, unreadKeys: ['menu'] });
    await app.takeGrants(1);
    const timedOut = like(/Timed out waiting for version 2 of menu:\s+web: Restarting: 0 of 8 done/);
    expect(await shell.cg('wait', 'menu', '--timeout', '1ms')).toMatchObject({ code: 1, err: timedOut });
  });
});
