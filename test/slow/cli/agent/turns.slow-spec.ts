import type { InstancesDto } from '../../../../apps/server/src/safety/instances/instances.dto';
import { RestartingApp } from '../../../support/cli/restarting-app';
import { eventually } from '../../../support/common/eventually';
import { WatchFixture } from '../../../support/delivery/watch-fixture';
import { sharedWorld } from '../../../support/runner/shared-node';

let fixture: WatchFixture;
let app: RestartingApp;

beforeAll(async () => {
  fixture = await WatchFixture.forWorld(await sharedWorld());
  await fixture.create('env', { GREETING: 'hello' });
  const { world, project } = fixture;
  const flags = ['--unready-for', '100ms'];
  app = new RestartingApp({
    urls: [world.url],
    apiKey: project.apiKey,
    size: 2,
    startMs: 0,
    flags,
    probesReadiness: true,
  });
  await app.start('hello');
});
afterAll(async () => {
  await app.close();
  fixture.close();
});

const listInstances = async (): Promise<InstancesDto> =>
  (await fixture.world.asAdmin('get', fixture.path('instances')).expect(200)).body as InstancesDto;

it('agents restart their services in turns, and are ready only while they serve', async () => {
  app.hold();
  const { modIndex } = await fixture.update('env', { GREETING: 'hi', HOLD_FILE: 'hold' });
  await app.waitUntil('an instance restarts', () => app.listStarts().length > 0);
  await eventually(async (seen) => seen((await listInstances()).restarts)?.[0]?.waitingCount === 1);
  const holder = app.instance(app.listStarts()[0]);
  const waiting = app.instance(app.instances.find((instance) => instance !== holder)?.name);
  expect([await app.readinessOf(holder), await app.readinessOf(waiting)]).toEqual([503, 200]);
  expect(app.greetings).toEqual(['hello']);

  app.release();
  await app.waitUntilAllServe('hi');
  expect([app.fewestServing, app.listStarts()]).toEqual([1, [holder.name, waiting.name]]);
  await eventually('the change is applied, and no turn is left', async (seen) => {
    const { items, restarts = [] } = seen(await listInstances());
    return restarts.length === 0 && items.every(({ appliedIndex }) => appliedIndex >= modIndex);
  });
});

it('a service that is live but still warms up gets no traffic, keeps its turn, and has not applied the change', async () => {
  app.mark();
  app.hold();
  const { modIndex } = await fixture.update('env', { GREETING: 'warm', COLD_FILE: 'hold' });
  const warming = await eventually('an agent has found its service live', async (seen) =>
    seen((await listInstances()).items).find(({ problem }) => problem === '--ready fails with HTTP 500'),
  );
  expect(warming.unready).toBe(true);
  expect(warming.appliedIndex).toBeLessThan(modIndex);
  expect(await app.readinessOf(app.instance(warming.instance))).toBe(503);
  expect(app.listStarts()).toEqual([warming.instance]);

  app.release();
  await app.waitUntilAllServe('warm');
  await eventually('both are ready, and have applied the change', async (seen) =>
    seen((await listInstances()).items).every(({ appliedIndex, unready }) => appliedIndex >= modIndex && !unready),
  );
});
