import { setTimeout as wait } from 'node:timers/promises';
import { clockToleranceMs } from '../../apps/server/src/safety/change-health/rule/evidence.rules';
import { counterPeriods } from '../../apps/server/src/safety/change-health/rule/window.rules';
import { type connect, connectWithRuntime, systemRuntime } from '../../libs/client/src/connect';
import { SimulatedClock } from '../../libs/client/test/simulated-clock';
import { eventually } from '../support/common/eventually';
import { WebhookReceiver } from '../support/delivery/webhook-receiver';
import { engines } from './rollouts/engines';
import { key, startService, stopWithProject, withStagedProject } from './rollouts/mixed-builds';
import type { StagedProject } from './rollouts/staged-project';
import { hangTimeoutMs } from './timeout';

/** The services' clock is advanced by this much, so they seem to have started that long before they did. */
const skippedMs = counterPeriods.warmUpMs + 5_000;
const clockTimers: NodeJS.Timeout[] = [];

// The services need their clock until they have closed.
afterEach(() => {
  for (const timer of clockTimers.splice(0)) clearInterval(timer);
});

/** Returns a clock that keeps pace with real time, and that a test can also advance. */
function startRunningClock(): SimulatedClock {
  const clock = new SimulatedClock();
  let lastTickAt = performance.now();
  const timer = setInterval(() => {
    const now = performance.now();
    clock.advance(now - lastTickAt);
    lastTickAt = now;
  }, 20);
  clockTimers.push(timer);
  return clock;
}

/** Starts services whose jobs fail with the emergency value, and advances their clock until they have a baseline. */
async function startWorkers(staged: StagedProject): Promise<void> {
  const clock = startRunningClock();
  const connectWithClock: typeof connect = (options = {}) => connectWithRuntime(options, { ...systemRuntime, clock });
  const statuses: (() => { readonly ageMs: number })[] = [];
  for (const instance of ['a', 'b', 'c', 'd']) {
    const { config } = await startService(connectWithClock, staged, 'billing', instance);
    const work = (): void => {
      config.record('invoices', config.get(key).origin !== 'emergency');
      clock.after(100, work);
    };
    work();
    statuses.push(() => config.status);
  }
  clock.advance(skippedMs);
  // To the services, their streams have been silent for that long.
  await eventually('the services have reconnected', () => statuses.every((status) => status().ageMs < 10_000));
}

async function replaceLeader({ cluster }: StagedProject): Promise<void> {
  await (await cluster.leader()).kill();
  await cluster.leader();
  await cluster.heal();
}

async function watchAcrossLeaders(staged: StagedProject): Promise<void> {
  const { cluster, project } = staged;
  const receiver = await WebhookReceiver.start();
  stopWithProject(() => receiver.stop());
  const events = ['health.worsened', 'health.recovered'];
  await cluster.admin.do('POST', `/v1/projects/${project.projectId}/webhooks`, { url: receiver.url, events });
  await startWorkers(staged);

  const bad = await staged.publish(key, { origin: 'emergency' }, 1);
  await eventually('the instances have reported', async () => (await staged.healthOf(bad))?.apps.length === 1);
  await replaceLeader(staged);
  await staged.waitForHealth(bad, 'worse');

  await replaceLeader(staged);
  const fix = await staged.publish(key, { origin: 'initial' }, 2);
  await staged.waitForHealth(bad, 'recovered');
  await eventually('every node shows healthy work after the fix', async (seen) => {
    const views = seen(await Promise.all(cluster.nodes.map(() => staged.healthOf(fix))));
    return views.every((health) => health?.state === 'failing-before' && health.healthyMs > 0);
  });

  await receiver.waitFor('the recovery', ({ event }) => event.type === 'health.recovered');
  // A new leader may repeat a delivery, with the same ID.
  const distinct = new Map(receiver.received.map(({ id, event }) => [id, event]));
  // The config's creation is a second suspect if the first service connected within the clock tolerance.
  const health = { app: 'billing', signal: 'outcomes', suspects: expect.arrayContaining([bad]) };
  expect([...distinct.values()]).toMatchObject(events.map((type) => ({ type, data: { health } })));
  await cluster.waitForConvergence();
}

async function restartAfterBadChange(staged: StagedProject): Promise<void> {
  const { cluster } = staged;
  await startWorkers(staged);
  const good = await staged.publish(key, { origin: 'candidate' }, 1);
  await eventually('the instances have reported', async () => (await staged.healthOf(good))?.apps.length === 1);

  const bad = await staged.publish(key, { origin: 'emergency' }, 2);
  // A killed node would replay the change from its log, and so note it again.
  await Promise.all(cluster.nodes.map((node) => node.stop()));
  await cluster.heal();
  await staged.waitForHealth(bad, 'worse');
  expect((await staged.healthOf(bad))?.suspects[0]).toBe(bad);
}

async function restoreAcrossLeaders(staged: StagedProject): Promise<void> {
  const { cluster, project } = staged;
  const path = `/v1/projects/${project.projectId}`;
  // If the services seemed older than the config, its creation would be an untested change that the restore undoes.
  await wait(skippedMs + 2 * clockToleranceMs);
  await startWorkers(staged);
  const bad = await staged.publish(key, { origin: 'emergency' }, 1);
  await staged.waitForHealth(bad, 'worse');
  // This change was made before stages were required, so no undo of it could skip them.
  await cluster.admin.do('PUT', `${path}/safeguards`, { stages: [{ percent: 100, seconds: 3_600 }] });
  await replaceLeader(staged);

  const { items } = (await staged.send('POST', `${path}/restorations`, { lastGood: true })).body;
  expect(items).toMatchObject([{ key, content: { origin: 'initial' } }]);
  const restore = await staged.send('POST', '/v1/changesets', { title: 'Restore', isRollback: true, items });

  expect(restore).toMatchObject({ status: 201 });
  await staged.waitForHealth(bad, 'recovered');
  await cluster.waitForConvergence();
}

it.each(Object.entries(engines))(
  'with %s, the last good values are restored without required stages, although the leader is killed before',
  (_engine, withEngine) => withEngine((cluster) => withStagedProject(cluster, restoreAcrossLeaders), {}),
  2 * hangTimeoutMs,
);

it.each(Object.entries(engines))(
  'with %s, a change that joined a window is the first suspect, although every node restarts right after it',
  (_engine, withEngine) => withEngine((cluster) => withStagedProject(cluster, restartAfterBadChange), {}),
  2 * hangTimeoutMs,
);

it.each(Object.entries(engines))(
  'with %s, a failure and its recovery are announced once, although the leader is killed before each',
  (_engine, withEngine) =>
    withEngine((cluster) => withStagedProject(cluster, watchAcrossLeaders), {
      variables: { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1', READ_WORKERS: '1' },
    }),
  2 * hangTimeoutMs,
);
