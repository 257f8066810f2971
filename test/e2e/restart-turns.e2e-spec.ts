import type { AppRestartsDto } from '../../apps/server/src/delivery/instances/app-restarts.dto';
import { maxWaitMs } from '../../apps/server/src/delivery/turns/api/turns.service';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { inMinutes, skipMinutes } from '../support/common/frozen-clock';
import { HealthSuite } from '../support/delivery/health-suite';
import { TurnTakers } from '../support/delivery/turn-takers';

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

it('stops at the first failure, until the config that caused it changes', async () => {
  const bad = await suite.publish('bad');
  await app.ask(bad);
  const [{ instance }] = await app.takeGrants(1);
  await instance.reportRestart('failed', { index: bad, failure: { kind: 'exit', exitCode: 1 } });
  await instance.post('applied', { index: bad - 1, leaving: true });
  await suite.crash([instance]);
  await suite.fixture.create('unrelated');
  expect(await readRestarts()).toMatchObject([
    {
      state: 'stopped',
      changes: [bad],
      stop: { kind: 'exit', exitCode: 1 },
      text: `Restarts stopped after 1 of 8: ${instance.identity.instance} exited with code 1. 7 instances have not restarted.`,
    },
  ]);
  expect(app.grants).toEqual([]);

  const fix = await suite.publish('fixed');
  await app.ask(fix);
  await app.takeGrants(1);
  expect(await readRestarts()).toMatchObject([{ state: 'restarting', changes: [fix], waitingCount: 6 }]);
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
