import { HistoryPruner } from '../../../apps/server/src/changes/retention/history-pruner';
import { rollouts as rolloutsTable } from '../../../apps/server/src/content/pending-changes/rollouts.table';
import { RecentChanges } from '../../../apps/server/src/safety/change-health/observation/recent-changes';
import { WindowConductor } from '../../../apps/server/src/safety/change-health/observation/window-conductor';
import { WatchedProcesses } from '../../../apps/server/src/safety/change-health/observation/watched-processes';
import { WindowSurvey } from '../../../apps/server/src/safety/change-health/observation/window-survey';
import { RolloutConductor } from '../../../apps/server/src/safety/rollouts/conductor/rollout-conductor';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { DomainEvents } from '../../../apps/server/src/storage/consensus/domain-events';
import { eventually } from '../../support/common/eventually';
import { skipSeconds } from '../../support/common/frozen-clock';
import { HealthReporter } from '../../support/safety/health-reporter';
import { HealthSuite } from '../../support/safety/health-suite';
import { longStages, Rollouts } from '../../support/safety/rollouts';
import { WatchFixture } from '../../support/delivery/watch-fixture';
import { WebhookReceiver } from '../../support/delivery/webhook-receiver';
import { takeBackup } from '../../support/node/backup-fixture';
import { logIn, RemoteWorld } from '../../support/node/remote-world';
import { queryOnce } from '../../support/postgres/postgres-directory';
import { adminEmail, adminPassword, aWorld } from '../../support/node/world';

const suite = new HealthSuite();

it('has no health for a change that no instance followed', async () => {
  const { modIndex } = await suite.fixture.update('menu', 2);
  await suite.run(5, 'good');
  expect(await suite.healthOf(modIndex)).toBeUndefined();
});

it('blames a change if every instance crashes before the window opens', async () => {
  const reporters = [await suite.connect({ instance: 'a' }), await suite.connect({ instance: 'b' })];
  skipSeconds(900);
  const index = await suite.withLeaderPaused(async () => {
    const { modIndex } = await suite.fixture.update('menu', 2);
    expect(await suite.healthOf(modIndex)).toMatchObject({ state: 'watching' });
    await suite.crash(reporters);
    return modIndex;
  });
  await suite.run(60, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'worse', apps: [{ signal: 'losses' }] });
});

it('does not take the instances of a revoked API key for crashed', async () => {
  const { world, fixture } = suite;
  const reporter = await suite.connect({ instance: 'a' }, await world.anApiKey(fixture.project, 'old'));
  const index = await suite.publish(2);
  await world.asAdmin('delete', fixture.path('api-keys/old?accept=key-in-use')).expect(204);
  await suite.crash([reporter]);
  await suite.run(60, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'watching' });
});

it('blames no published change while the instances hold a candidate, but the rollout once it has finished', async () => {
  const { world, fixture } = suite;
  const reporter = await suite.connect({ instance: 'a' });
  const published = await suite.publish(2);
  await suite.run(10, 'good');
  const rollouts = new Rollouts(world, fixture.project);
  const items = [{ projectId: fixture.project.id, key: 'menu', operation: 'update', content: 3, expectedVersion: 2 }];
  const { id } = (
    await world.asAdmin('post', '/v1/requests').send({ title: 'Try', items, stages: longStages }).expect(201)
  ).body;
  // The holder sends no health reports, which would halt the rollout.
  const paused = jest.spyOn(world.app.get(RolloutConductor), 'perform').mockResolvedValue();
  expect(await rollouts.start(id)).toMatchObject({ status: 201 });
  await suite.run(40, 'bad');
  expect(await suite.healthOf(published)).toMatchObject({ state: 'watching' });

  await suite.run(30, 'good');
  await rollouts.control(id, 'finish').expect(200);
  paused.mockRestore();
  const finished = await eventually(() => reporter.window?.change.index !== published && reporter.window?.change.index);
  await suite.run(70, 'bad');
  expect(await suite.healthOf(finished)).toMatchObject({ state: 'worse' });
});

it('blames no published change for the late crash of a process that started with a halted candidate', async () => {
  const { world, fixture } = suite;
  await suite.connect({ instance: 'a' });
  const published = await suite.publish(2);
  await suite.run(10, 'good');
  const rollouts = new Rollouts(world, fixture.project);
  const items = [{ projectId: fixture.project.id, key: 'menu', operation: 'update', content: 3, expectedVersion: 2 }];
  const stages = [{ percent: 100, seconds: 600 }];
  const { id } = (await world.asAdmin('post', '/v1/requests').send({ title: 'Try', items, stages }).expect(201)).body;
  expect(await rollouts.start(id)).toMatchObject({ status: 201 });
  const starting = [await suite.connect({ instance: 'b' }), await suite.connect({ instance: 'c' })];
  for (const reporter of starting) reporter.uptimeMs = 0;
  await rollouts.control(id, 'halt').expect(200);
  await suite.run(45, 'good');
  await suite.crash(starting);
  await suite.run(60, 'good');
  expect(await suite.healthOf(published)).toMatchObject({ state: 'watching' });
});

it('calls no app working while its holder fails, nor while that keeps the halted candidate', async () => {
  const { world, fixture } = suite;
  const workingApps = async () => (await world.asAdmin('get', fixture.path('instances')).expect(200)).body.workingApps;
  const reporters = [await suite.connect({ instance: 'a' }), await suite.connect({ instance: 'b' })];
  const index = await suite.publish(2);
  await suite.run(10, 'good');
  const rollouts = new Rollouts(world, fixture.project);
  const items = [{ projectId: fixture.project.id, key: 'menu', operation: 'update', content: 3, expectedVersion: 2 }];
  const request = { title: 'Try', items, stages: longStages };
  const { id } = (await world.asAdmin('post', '/v1/requests').send(request).expect(201)).body;
  expect(await rollouts.start(id)).toMatchObject({ status: 201 });
  const { attempt } = world.app.get(ConsensusService).state.of(rolloutsTable).get(id)!;
  const { instances } = (await rollouts.get(id)).apps[0];
  const { instance } = instances.find(({ state }: { state: string }) => state !== 'value');
  const holder = reporters.find(({ identity }) => identity.instance === instance)!;
  expect(await workingApps()).toEqual(['web']);

  const since = { seconds: 0, responses: { all: 0, bad: 0 } };
  const runHolder = async (seconds: number, failuresPerSecond: number): Promise<void> => {
    for (let step = 0; step < seconds / 5; step++) {
      await suite.run(5, 'good');
      since.seconds += 5;
      since.responses.all += 50;
      since.responses.bad += 5 * failuresPerSecond;
      const counters = { before: { seconds: 600, responses: { all: 6_000, bad: 0 } }, since };
      const times = { uptimeMs: holder.uptimeMs, healthyMs: since.seconds * 1_000 };
      await holder.post('health', { rollout: id, attempt, status: 'healthy', used: true, counters, ...times });
      await world.app.get(RolloutConductor).runPass();
    }
  };
  await runHolder(60, 6);
  expect([(await rollouts.get(id)).state, await workingApps()]).toEqual(['running', []]);
  await runHolder(25, 0);
  expect(await workingApps()).toEqual(['web']);

  const restarted = await suite.connect({ instance });
  restarted.uptimeMs = 0;
  await holder.post('applied', { index, leaving: true });
  await suite.crash([holder]);
  await rollouts.control(id, 'halt').expect(200);
  await restarted.post('applied', { index, unreadKeys: ['menu'] });
  await suite.run(200, 'good', 20);
  expect(await workingApps()).toEqual([]);

  await restarted.post('applied', { index });
  await suite.run(10, 'good');
  expect(await workingApps()).toEqual(['web']);
});

it('reloads from the history in which apps a rollout has tested a change', async () => {
  const { world, fixture } = suite;
  const holder = await suite.connect({ instance: 'a' });
  const rollouts = new Rollouts(world, fixture.project);
  const items = [{ projectId: fixture.project.id, key: 'menu', operation: 'update', content: 2, expectedVersion: 1 }];
  const stages = [{ percent: 100, seconds: 60 }];
  const { id } = (await world.asAdmin('post', '/v1/requests').send({ title: 'Try', items, stages }).expect(201)).body;
  expect(await rollouts.start(id)).toMatchObject({ status: 201 });
  const consensus = world.app.get(ConsensusService);
  const { attempt } = consensus.state.of(rolloutsTable).get(id)!;
  for (let seconds = 0; seconds < 120 && (await rollouts.get(id)).state !== 'finished'; seconds += 5) {
    const counters = { before: { seconds: 0 }, since: { seconds, responses: { all: 10 * seconds, bad: 0 } } };
    const times = { uptimeMs: holder.uptimeMs, healthyMs: seconds * 1_000 };
    await holder.post('health', { rollout: id, attempt, status: 'healthy', used: true, counters, ...times });
    await world.app.get(RolloutConductor).runPass();
    await suite.run(5, 'good');
  }
  await suite.publish(3);

  const recentChanges = world.app.get(RecentChanges);
  recentChanges.forget(fixture.project.id, () => true);
  world.app.get(DomainEvents).emitReplaced(consensus.appliedIndex);
  await recentChanges.loadMissed();
  expect(recentChanges.of(fixture.project.id).map(({ testedIn }) => testedIn)).toEqual([['web'], undefined]);
});

it.each([
  ['has applied its values', { problem: '--health fails with HTTP 500' }],
  ['is ready', { unready: true }],
])('sees a recovery in a restarted instance only once it %s', async (_condition, startReport) => {
  const first = await suite.connect({ instance: 'a' });
  const index = await suite.publish(2);
  await first.post('applied', { index: 0, failures: [{ key: 'menu', kind: 'reload' }] });
  await suite.run(10, 'good');
  await first.post('applied', { index: 0, leaving: true });
  await suite.crash([first]);
  const second = await suite.connect({ instance: 'a' });
  await second.post('applied', { index: 0, ...startReport });
  await suite.run(40, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'worse', apps: [{ failedAt: expect.any(String) }] });

  await second.post('applied', { index });
  await suite.run(10, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'recovered' });
});

it('does not take a reporter for silent after a step of the wall clock', async () => {
  await suite.connect({ instance: 'a' });
  await suite.publish(2);
  await suite.run(5, 'good');
  suite.stepWallClock(120);
  const { now, processes } = await suite.world.app.get(WindowSurvey).collect(suite.fixture.project.id, []);
  expect(processes).toMatchObject([{ lastSeenAt: now, report: { at: now } }]);
});

it('remembers the pending configs and the baseline of a process that has ended, without secrets', async () => {
  const { world, fixture } = suite;
  const putSecret = (value: string) => world.asAdmin('put', fixture.path('secrets/db')).send({ value }).expect(200);
  const reporter = await suite.connect({ instance: 'a' });
  const baseline = { seconds: 600, outcomes: { 'login hunter2': { all: 5, bad: 0 } } };
  await putSecret('before the rotation');
  await reporter.post('applied', { index: 0, unreadKeys: ['menu'], baseline });
  await putSecret('hunter2');
  await reporter.post('applied', { index: 0, leaving: true, unreadKeys: ['menu'], baseline });
  await suite.crash([reporter]);
  skipSeconds(590);
  expect(world.app.get(WatchedProcesses).list(fixture.project.id, ['menu'])).toMatchObject([
    { hasLeft: true, unreadKeys: ['menu'], baseline: { counts: { 'outcomes:***': { all: 5 } } } },
  ]);
});

it('judges a rotation by the readers of a config that the activity feed does not preview', async () => {
  const { world, fixture } = suite;
  const putSecret = (value: string) => world.asAdmin('put', fixture.path('secrets/db')).send({ value }).expect(200);
  const content = { password: { $secret: 'db' } };
  await putSecret('before the rotation');
  for (const key of ['a', 'b', 'c', 'd', 'e', 'z']) await fixture.create(key, content);
  skipSeconds(660);
  const reporter = await suite.connect({ instance: 'a', keys: 'z' });
  const index = Number((await putSecret('after the rotation')).headers['x-config-index']);
  await suite.run(0, 'good');
  await eventually(() => reporter.window?.change.index === index);
  await suite.run(30, 'good');
  expect(await suite.healthOf(index)).toMatchObject({ apps: [{ app: 'web' }] });
});

it('rolls a window over under constant changes, with few log entries, and drops it with its project', async () => {
  const { world, fixture } = suite;
  const reporter = await suite.connect({ instance: 'a' });
  const first = await suite.publish(0);
  let last = first;
  for (let n = 1; n <= 4; n++) {
    last = await suite.publish(n);
    await suite.run(460, 'good', 20);
  }
  await eventually(() => reporter.window?.id === last);
  expect(fixture.appliedIndex - first).toBeLessThan(30);
  expect(await suite.healthOf(first)).toMatchObject({ state: 'no-harm-seen' });
  expect(await suite.healthOf(last)).toMatchObject({ state: 'watching' });

  await world.asAdmin('delete', `/v1/projects/${fixture.project.id}?accept=deletes-followed-config`).expect(204);
  await suite.crash([reporter]);
  const { appliedIndex } = fixture;
  await suite.run(300, 'good', 20);
  expect(fixture.appliedIndex).toBe(appliedIndex);
});

it('asks 20 instances of an app, and a successor as it connects', async () => {
  const reporters = await Promise.all(Array.from({ length: 22 }, (_, n) => suite.connect({ instance: `pod-${n}` })));
  await suite.publish(2);
  await suite.run(5, 'good');
  expect(reporters.filter(({ window }) => window)).toHaveLength(20);
  await suite.crash(reporters.slice(0, 3));
  const successor = await suite.connect({ instance: 'new' });
  expect(successor.stream.events[0]).toMatchObject({ event: 'health', data: { window: { keys: ['menu'] } } });
});

it('shows the health of a changeset only for the projects where the caller has a role', async () => {
  const { world, fixture } = suite;
  const other = await world.aProject();
  const reporter = await suite.connect({ instance: 'a' });
  const items = [fixture.project, other].map(({ id }) => ({
    projectId: id,
    key: 'new',
    operation: 'create',
    schemaId: fixture.schema.id,
    content: 1,
  }));
  await world.asAdmin('post', '/v1/changesets').send({ title: 'Both', items }).expect(201);
  const { id: index } = await eventually(() => reporter.window ?? undefined);
  await suite.run(30, 'bad');
  expect(await suite.healthOf(index)).toMatchObject({ state: 'worse' });
  const viewer = await world.aMember(other, 'viewer');
  expect((await world.as(viewer, 'get', `/v1/activity?index=${index}`)).body.items[0]).not.toHaveProperty('health');
  expect((await world.as(viewer, 'get', '/v1/activity?worse=true')).body.items).toEqual([]);
});

it('sends one webhook for each app and transition, without the names of outcomes', async () => {
  const { world, fixture } = suite;
  const [receiver, chat] = [await WebhookReceiver.start(), await WebhookReceiver.start()];
  try {
    const events = ['health.worsened', 'health.recovered'];
    for (const fields of [{ url: receiver.url }, { url: chat.url, format: 'slack', includeEnvironments: true }])
      await world
        .asAdmin('post', fixture.path('webhooks'))
        .send({ events, ...fields })
        .expect(201);
    for (const app of ['web', 'api']) await suite.connect({ app, instance: 'a' });
    const index = await suite.publish(2);
    await suite.run(150, 'bad');
    await suite.run(60, 'good');
    await eventually(() => receiver.received.length >= 4 && chat.received.length >= 4);
    expect(receiver.received.map(({ event }) => event)).toMatchObject(
      events.flatMap((type) =>
        ['web', 'api'].map((app) => ({ type, data: { health: { app, signal: 'outcomes', suspects: [index] } } })),
      ),
    );
    expect(new Set(receiver.received.map(({ id }) => id)).size).toBe(4);
    expect(chat.received[0]?.body).toContain(`got worse after change ${index}: \`web: `);
    expect(JSON.stringify([receiver.received, chat.received])).not.toContain('invoices');
  } finally {
    await Promise.all([receiver.stop(), chat.stop()]);
  }
});

it('blames the version that a service never started with, and not a fix from before the report', async () => {
  const agent = await suite.connect({ instance: 'a' });
  const bad = await suite.publish('bad');
  const unhealthy = { index: bad - 1, problem: '--health fails with ECONNREFUSED' };
  await agent.post('applied', unhealthy);
  await suite.run(10, 'good');
  const fix = await suite.publish('still bad');
  await suite.run(10, 'good');
  await agent.post('applied', { ...unhealthy, failures: [{ key: 'menu', kind: 'reload' }] });
  await suite.run(10, 'good');
  expect(await suite.healthOf(bad)).toMatchObject({ state: 'worse', suspects: [bad] });
  expect(await suite.healthOf(fix)).toMatchObject({ state: 'failing-before' });
});

it('keeps the verdict on a deletion when older versions are pruned', async () => {
  const { world, fixture } = suite;
  await fixture.update('menu', 2);
  await suite.run(5, 'good');
  const reporter = await suite.connect({ instance: 'a' });
  await world
    .asAdmin('delete', fixture.path('configs/menu?accept=deletes-followed-config'))
    .set('If-Match', '*')
    .expect(204);
  const deletion = await eventually(() => reporter.window?.change.index);
  await suite.run(610, 'good', 10);
  await eventually(() => reporter.window === null);
  await world.asAdmin('put', fixture.path('retention')).send({ versions: 1, days: 0 }).expect(200);
  await world.app.get(HistoryPruner).prune();
  await world.asAdmin('get', fixture.path('configs/menu/revisions/1')).expect(410);
  expect(await suite.healthOf(deletion)).toMatchObject({ state: 'no-harm-seen' });
});

it.each(['suspects', 'lessLikely'])('prunes a health event with its %s, and gives up its delivery', async (list) => {
  const { world, fixture } = suite;
  const eventsAfterPruning = async (versions: number): Promise<unknown> => {
    await world.asAdmin('put', fixture.path('retention')).send({ versions, days: 0 }).expect(200);
    await world.app.get(HistoryPruner).prune();
    // This read waits for the database.
    await world.asAdmin('get', '/v1/activity').expect(200);
    return queryOnce(world.databaseUrl, `SELECT type FROM health_events WHERE project_id = '${fixture.project.id}'`);
  };
  const receiver = await WebhookReceiver.start();
  try {
    const webhook = { url: receiver.url, events: ['health.worsened'] };
    const { id } = (await world.asAdmin('post', fixture.path('webhooks')).send(webhook).expect(201)).body;
    const deliveries = fixture.path(`webhooks/${id}/deliveries`);
    const listDeliveryIds = async (): Promise<readonly string[]> => {
      const { items } = (await world.asAdmin('get', deliveries).expect(200)).body;
      return items.map((item: { readonly id: string }) => item.id);
    };
    await suite.connect({ instance: 'a' });
    const [first, second] = [await suite.publish(2), await suite.publish(3)];
    if (list === 'lessLikely') await suite.run(100, 'good');
    await suite.run(list === 'suspects' ? 60 : 170, 'bad');
    expect(await suite.healthOf(second)).toMatchObject({ [list]: expect.arrayContaining([first, second]) });
    await fixture.update('menu', 4);
    const [deliveryId] = await eventually(async () => {
      const ids = await listDeliveryIds();
      return ids.length > 0 && ids;
    });

    expect(await eventsAfterPruning(2)).toEqual([{ type: 'worsened' }]);
    expect(await eventsAfterPruning(1)).toEqual([]);
    await world.asAdmin('post', `${deliveries}/${deliveryId}/redeliver`).expect(200);
    await eventually(async () => !(await listDeliveryIds()).includes(deliveryId!));
    expect(receiver.received.filter((message) => message.id === deliveryId)).toHaveLength(1);
  } finally {
    await receiver.stop();
  }
});

it('keeps verdicts in a backup, but not after pruning, and does not resume a window after a restore', async () => {
  const { world, fixture } = suite;
  const reporter = await suite.connect({ instance: 'a' });
  const first = await suite.publish(2);
  const second = await suite.publish(3);
  await suite.run(610, 'good', 10);
  await eventually(() => reporter.window === null);
  const verdict = await suite.healthOf(second);
  expect(verdict).toMatchObject({ state: 'no-harm-seen', healthyMs: 600_000 });
  for (const table of ['closed_windows', 'health_windows']) {
    const rows = await queryOnce(
      world.databaseUrl,
      `SELECT summary FROM ${table} WHERE project_id = '${fixture.project.id}'`,
    );
    expect(rows).toEqual([{ summary: expect.not.stringContaining('invoices') }]);
  }
  const interrupted = await suite.publish(4);

  const { bytes } = await takeBackup(world);
  const target = await aWorld();
  try {
    await target.asAdmin('post', '/v1/cluster/restore').type('application/gzip').send(bytes).expect(200);
    const restored = new RemoteWorld(target.url, await logIn(target.url, adminEmail, adminPassword));
    expect(await suite.healthOf(second, restored)).toEqual(verdict);
    expect(await suite.healthOf(interrupted, restored)).toMatchObject({ state: 'unknown' });
    await target.app.get(WindowConductor).runPass();
    expect(await suite.healthOf(interrupted, restored)).toMatchObject({ state: 'unknown' });
  } finally {
    await target.close();
  }

  const prune = async (versions: number): Promise<void> => {
    await world.asAdmin('put', fixture.path('retention')).send({ versions, days: 0 }).expect(200);
    await world.app.get(HistoryPruner).prune();
  };
  await prune(2);
  expect(await suite.healthOf(second)).toEqual(verdict);
  await prune(1);
  expect([await suite.healthOf(first), await suite.healthOf(second)]).toEqual([undefined, undefined]);
});

it('asks for nothing and logs nothing with CHANGE_HEALTH=false', async () => {
  const world = await aWorld({ CHANGE_HEALTH: 'false' });
  const fixture = await WatchFixture.forWorld(world);
  const reporter = await HealthReporter.connect(world.url, fixture.project.apiKey, { instance: 'a' });
  try {
    const { modIndex } = await fixture.create('menu');
    await world.app.get(WindowConductor).runPass();
    expect(await suite.healthOf(modIndex, world)).toBeUndefined();
    expect(reporter.stream.events.filter(({ event }) => event === 'health')).toMatchObject([
      { data: { window: null, acceptsUnreadKeys: true, acceptsTurns: true } },
    ]);
    expect(fixture.appliedIndex).toBe(modIndex);
  } finally {
    reporter.stream.close();
    await world.close();
  }
});
