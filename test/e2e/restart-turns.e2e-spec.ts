import type { AppRestartsDto } from '../../apps/server/src/safety/instances/app-restarts.dto';
import { maxWaitMs } from '../../apps/server/src/safety/turns/api/turns.service';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { eventually } from '../support/common/eventually';
import { inMinutes, skipMinutes } from '../support/common/frozen-clock';
import { HealthSuite } from '../support/safety/health-suite';
import { TurnTakers } from '../support/safety/turn-takers';

const suite = new HealthSuite();
let app: TurnTakers;
beforeEach(async () => (app = await TurnTakers.connect(suite, 8)));
afterEach(() => app.stopAsking());

async function readRestarts(): Promise<readonly AppRestartsDto[]> {
  const { world, fixture } = suite;
  return (await world.asAdmin('get', fixture.path('instances?key=menu')).expect(200)).body.restarts;
}

it('restarts one instance until it has worked, then a quarter at a time, and half at a time after an undo', async () => {
  const index = await suite.publish('harmless');
  await app.ask(index);
  const [first] = await app.takeGrants(1);
  expect(first.drain).toBe(true);
  expect(await readRestarts()).toMatchObject([
    { app: 'web', state: 'restarting', changes: [index], waitingCount: 7, text: 'Restarting: 0 of 8 done' },
  ]);

  await app.finish(first, index);
  expect(await readRestarts()).toMatchObject([{ text: 'Restarting: 1 of 8 done, checking that the new values work' }]);
  await suite.run(20, 'good');
  const pair = await app.takeGrants(2);
  expect(await readRestarts()).toMatchObject([{ waitingCount: 5, text: 'Restarting: 1 of 8 done' }]);
  for (const grant of pair) await app.finish(grant, index);
  for (let count = 3; count < 8; count++) await app.finish((await app.takeGrants(1))[0], index);
  expect(await readRestarts()).toEqual([]);

  const undo = await suite.undo(index);
  await app.ask(undo);
  await app.finish((await app.takeGrants(1))[0], undo);
  expect(await app.takeGrants(4)).toMatchObject(Array.from({ length: 4 }, () => ({ drain: false })));
  expect(await readRestarts()).toMatchObject([{ waitingCount: 3, text: 'Restarting: 1 of 8 done' }]);
});

it('says before a change how many instances it restarts, and how long the last turn took', async () => {
  const { world, fixture } = suite;
  const readExpected = async () =>
    (await world.asAdmin('get', fixture.path('instances?key=menu')).expect(200)).body.expectedRestarts;
  const text = 'This change restarts or reloads 8 instances in turns. No restart has been timed yet.';
  expect(await readExpected()).toMatchObject([{ app: 'web', instanceCount: 8, text }]);

  const index = await suite.publish('harmless');
  await app.ask(index);
  const [first] = await app.takeGrants(1);
  await suite.run(10, 'good');
  await app.finish(first, index);
  const [expected] = await readExpected();
  expect(expected.lastTurnSeconds).toBeGreaterThanOrEqual(10);
  expect(expected.text).toContain(`Last time, one instance took ${expected.lastTurnSeconds} seconds.`);
});

it('treats an undo as an edit for an instance that has never had the undone version', async () => {
  const kept = await suite.publish('kept');
  const undone = await suite.publish('undone');
  const index = await suite.undo(undone);
  const [first, second] = app.instances;
  expect(await first!.askForTurn({ index, runningIndex: kept - 1 })).toEqual({ status: 'granted', drain: true });
  await first!.reportRestart('skipped', { index });
  expect(await second!.askForTurn({ index, runningIndex: undone })).toEqual({ status: 'granted', drain: false });
});

it('stops at the first failure, which no edit releases, and continues once that instance is back', async () => {
  const bad = await suite.publish('bad');
  await app.ask(bad);
  const [holder] = await app.takeGrants(1);
  const { instance } = holder.instance.identity;
  await app.fail(holder, bad);
  await suite.fixture.create('unrelated');
  expect(await readRestarts()).toMatchObject([
    {
      state: 'stopped',
      changes: [bad],
      stop: { kind: 'exit', exitCode: 1 },
      text: `Restarts stopped after 1 of 8: ${instance} exited with code 1. 7 instances have not restarted.`,
    },
  ]);

  const edit = await suite.publish('still bad');
  await app.ask(edit);
  expect(await readRestarts()).toMatchObject([{ state: 'restarting', blockers: [{ instance, reason: 'failed' }] }]);
  await app.fail(holder, edit);
  expect(await readRestarts()).toMatchObject([{ state: 'stopped', changes: [bad], laterChanges: [edit] }]);

  const fix = await suite.publish('fixed');
  await app.ask(fix);
  expect(await readRestarts()).toMatchObject([{ state: 'restarting', waitingCount: 7 }]);
  expect(app.grants).toEqual([]);
  await app.finish(holder, fix);
  await suite.run(30, 'good');
  await app.takeGrants(2);
});

it('warns about a write while the restarts are stopped, but not about an undo or a rollback', async () => {
  const { world, fixture } = suite;
  const write = async (method: 'put' | 'post', path: string, body: object): Promise<unknown> => {
    const response = await world.asAdmin(method, path).send(body);
    expect(response.ok).toBe(true);
    return response.body.warnings;
  };
  const bad = await suite.publish('bad');
  await app.ask(bad);
  await app.fail((await app.takeGrants(1))[0], bad);

  const message = expect.stringMatching(new RegExp(`stopped after change ${bad}: .* cg wait menu$`));
  const menu = fixture.path('configs/menu');
  expect(await write('put', menu, { content: 'edit', expectedVersion: 2 })).toMatchObject([
    { code: 'restarts-stopped', level: 'hint', message },
  ]);
  expect(await write('post', `${menu}/rollback`, { targetVersion: 2, expectedVersion: 3 })).toBeUndefined();
  const { items, reverts } = (await world.asAdmin('post', `/v1/activity/${bad}/undo`).send({}).expect(200)).body;
  expect(await write('post', '/v1/changesets', { title: 'Undo', items, reverts })).toBeUndefined();
});

it('grants no turn while an instance that is not ready fills the limit', async () => {
  const index = await suite.publish('harmless');
  const sick = await suite.connect({ instance: 'web-9', takesTurns: true });
  await sick.post('applied', { index, unready: true });
  await app.ask(index, { maxUnavailable: '1' });
  const blockers = [{ instance: 'web-9', reason: 'unready' }];
  await eventually(async () => (await readRestarts())[0]?.blockers !== undefined);
  expect(await readRestarts()).toMatchObject([{ state: 'restarting', instances: [], blockers }]);
  expect(app.grants).toEqual([]);

  await sick.post('applied', { index, unready: false });
  await app.takeGrants(1);
});

it("does not drain an app's only instance", async () => {
  const only = await suite.connect({ app: 'jobs', instance: 'jobs-1', takesTurns: true });
  // A node that has just started may not know all instances yet.
  await eventually(async () => {
    const { body } = await suite.world.asAdmin('get', suite.fixture.path('instances')).expect(200);
    return body.startingNodes.length === 0;
  });
  const index = await suite.publish('harmless');
  expect(await only.askForTurn({ index })).toEqual({ status: 'granted', drain: false });
});

it('does not hold the ask of an instance whose values have been replaced', async () => {
  const bad = await suite.publish('bad');
  await suite.undo(bad);
  const response = await app.instances[0]?.askForTurn({ index: bad }, AbortSignal.timeout(maxWaitMs));
  expect(response).toEqual({ status: 'waiting' });
});

it('drains one instance first when a temporary change expires', async () => {
  const { world, fixture } = suite;
  await suite.publish({ discount: 0 });
  const menu = new ValueChanges(world, fixture.project);
  const id = await menu.open([replace('/discount', 10)], { until: inMinutes(1), publishOnApproval: true });
  await menu.waitForState(id, 'published');
  skipMinutes(2);
  await menu.waitForState(id, 'ended');
  await app.ask((await world.asAdmin('get', menu.path).expect(200)).body.modIndex);
  expect(await app.takeGrants(1)).toMatchObject([{ drain: true }]);
});
