import { eventually } from '../support/common/eventually';
import { skipSeconds } from '../support/common/frozen-clock';
import { HealthSuite } from '../support/safety/health-suite';

const suite = new HealthSuite();

it('names the change after which an app got worse, and shows the recovery after the fix', async () => {
  const { world, fixture } = suite;
  const get = (path: string) => world.asAdmin('get', path).expect(200);
  const readAlarms = async () => ({
    suspects: (await get('/v1/activity?worse=true')).body.items.map(({ index }: { index: number }) => index),
    failingApps: (await get(fixture.path('instances'))).body.failingApps,
    isFirstOnHome: (await get('/v1/overview?grouped=true&limit=1')).body.items[0].section === 'failing',
    metric: /^config_guardian_apps_worse (\d+)$/m.exec((await get('/metrics')).text)?.[1],
  });
  const olderClient = await fixture.watch();
  const { stream } = await suite.connect({ instance: 'a' });
  expect(stream.events).toMatchObject([{ event: 'health', data: { window: null } }, { event: 'candidates' }]);

  const bad = await suite.publish('bad');
  await suite.run(30, 'bad');
  expect(await suite.healthOf(bad)).toMatchObject({
    state: 'worse',
    suspects: [bad],
    healthyMs: 0,
    apps: [{ app: 'web', projectId: fixture.project.id, signal: 'outcomes:invoices', before: { all: 6_000, bad: 0 } }],
  });
  expect(await readAlarms()).toEqual({ suspects: [bad], failingApps: ['web'], isFirstOnHome: true, metric: '1' });

  const fix = await suite.publish('fixed');
  await suite.run(60, 'good');
  expect(await suite.healthOf(bad)).toMatchObject({ state: 'recovered' });
  expect(await suite.healthOf(fix)).toMatchObject({ state: 'failing-before', suspects: [] });
  expect(await readAlarms()).toEqual({ suspects: [], failingApps: [], isFirstOnHome: false, metric: '0' });
  expect(olderClient.events.map(({ event }) => event)).toEqual(['change', 'change']);
});

it('gives a pending change no verdict until a restart, and then finds it long after its own window', async () => {
  const { world, fixture } = suite;
  const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
  const old = await suite.connect({ instance: 'a' });
  old.uptimeMs = 0;
  skipSeconds(1);
  const index = await suite.publish('bad');
  expect(await old.post('applied', { index, unreadKeys: ['menu'] })).toBe(204);
  await suite.run(620, 'good', 20);
  expect(await suite.healthOf(index)).toMatchObject({ state: 'unknown', reason: 'not-read', healthyMs: 0 });
  // These windows come between the change and its restart.
  await fixture.create('other');
  for (const content of [1, 2, 3]) {
    await suite.publish(content, 'other');
    await suite.run(660, 'good', 110);
  }

  await suite.crash([old]);
  const restarted = await suite.connect({ instance: 'a' });
  restarted.uptimeMs = 0;
  await suite.run(10, 'bad');
  await eventually(() => restarted.window ?? undefined);
  await suite.run(40, 'bad');
  const { items } = await get('/v1/activity?worse=true');
  expect(items).toMatchObject([{ index, health: { state: 'worse', apps: [{ restartedAt: expect.any(String) }] } }]);
  expect(await get(fixture.path('instances'))).toMatchObject({ failingApps: ['web'], workingApps: [] });

  await suite.run(60, 'good');
  expect(await get(fixture.path('instances'))).toMatchObject({ failingApps: [], workingApps: ['web'] });
  await suite.run(660, 'good', 110);
  await eventually('the window has closed', () => restarted.window === null);
  expect(await suite.healthOf(index)).toMatchObject({ state: 'recovered' });
});

it('asks the service of an agent to report, even if it loads none of the changed configs', async () => {
  await suite.connect({ instance: 'a', takesTurns: true });
  const service = await suite.connect({ instance: 'a', keys: 'other' });
  await suite.publish(2);
  await suite.run(10, 'good');
  expect((await eventually(() => service.window ?? undefined)).keys).toEqual([]);
});

it('keeps a limited API key from learning of other configs, and from blaming them', async () => {
  const { world, fixture } = suite;
  await suite.connect({ instance: 'a' });
  const limited = await suite.connect(
    { app: 'orders', instance: 'b' },
    await world.anApiKey(fixture.project, 'orders', ['orders']),
  );
  const index = await suite.publish(2);
  expect(limited.window).toBeNull();
  await fixture.create('orders');
  expect((await eventually(() => limited.window ?? undefined)).keys).toEqual(['orders']);
  const offered = limited.window;

  expect(await limited.post('applied', { index, failures: [{ key: 'menu', kind: 'parse' }] })).toBe(204);
  await suite.publish(3);
  expect(await limited.work(5, 'bad', { used: ['menu'] })).toBe(204);
  expect(limited.window).toEqual(offered);
  await suite.crash([limited]);
  await suite.run(40, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'watching', apps: [{ app: 'web' }] });
  expect((await world.asAdmin('get', fixture.path('instances'))).text).not.toContain('menu');
});

it('rejects malformed reports, and changes no config for invented ones', async () => {
  const { world, fixture } = suite;
  const reporter = await suite.connect({ instance: 'a' });
  const index = await suite.publish(2);
  const period = { seconds: 1 };
  for (const fields of [
    { window: -1 },
    { used: 'menu' },
    { used: [1] },
    { counters: { before: period, since: period } },
  ])
    expect(await reporter.work(0, 'bad', fields)).toBe(400);
  for (const fields of [{ window: index + 1_000 }, { app: 'invented' }])
    expect(await reporter.work(0, 'bad', fields)).toBe(204);
  await suite.run(30, 'bad');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'worse', apps: [{ app: 'web' }] });
  expect((await world.asAdmin('get', fixture.path('configs/menu'))).body).toMatchObject({
    content: 2,
    modIndex: index,
  });
});
