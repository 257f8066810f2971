import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { InstanceDto } from '../../apps/server/src/safety/instances/instances.dto';
import { Driver } from '../conformance/driver';
import type { ListenerCall, Options, Status } from '../conformance/protocol';
import { eventually } from '../support/common/eventually';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';
import { createProject } from './clients/workload';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

const sdks = ['node', 'python', 'go', 'java'];

/** Waits while the driver's clock follows real time. */
async function untilInRealTime(driver: Driver, description: string, isDone: () => Promise<boolean>): Promise<void> {
  let advancedAt = performance.now();
  await eventually(description, async () => {
    const ms = Math.floor(performance.now() - advancedAt);
    advancedAt += ms;
    await driver.send({ command: 'advance', ms });
    return isDone();
  });
}

async function connect(driver: Driver, options: Options, fallback: string): Promise<void> {
  let isSettled = false;
  const connecting = driver.send({ command: 'connect', options, env: { CG_FALLBACK: fallback } });
  void connecting.catch(() => undefined).then(() => (isSettled = true));
  await untilInRealTime(driver, 'the service has started', () => Promise.resolve(isSettled));
  await connecting;
}

async function expectFallbacks(cluster: ClusterOfProcesses, drivers: ReadonlyMap<string, Driver>): Promise<void> {
  const { admin, nodes } = cluster;
  const { projectId, apiKey } = await createProject(admin, 'services', []);
  const schema = await admin.do('POST', '/v1/schemas', { name: 'any', content: {} });
  const configs = `/v1/projects/${projectId}/configs`;
  await admin.do('POST', configs, { key: 'counter', schemaId: schema['id'], content: 1 });
  await admin.do('POST', configs, { key: 'mail', schemaId: schema['id'], content: { to: ['a b', 'é'] } });
  const urls = nodes.map(({ url }) => url);
  const response = await fetch(`${urls[0]}/v1/read`, { headers: { 'X-API-Key': apiKey } });
  const fallback = join(cluster.directory, 'fallback.json');
  writeFileSync(fallback, JSON.stringify(await response.json(), null, 2));
  await admin.do('PUT', `${configs}/counter`, { content: 2, expectedVersion: 1 });
  const forEachSdk = (step: (driver: Driver, options: Options) => Promise<void>): Promise<unknown> =>
    Promise.all([...drivers].map(([app, driver]) => step(driver, { urls: [urls.join()], apiKey, app })));
  const readCounter = (driver: Driver): Promise<string> => driver.send({ command: 'get', key: 'counter' });

  await Promise.all(nodes.map((node) => node.kill()));
  await forEachSdk(async (driver, options) => {
    await connect(driver, options, fallback);
    expect(await readCounter(driver)).toBe('1');
    expect(await driver.send<Status>({ command: 'status' })).toMatchObject({ source: 'cache', index: 0, ageMs: null });
    for (const key of ['mail', 'counter']) await driver.send({ command: 'listen', key });
  });

  await Promise.all(nodes.map((node) => node.start()));
  await forEachSdk(async (driver) => {
    const listCalls = (): Promise<ListenerCall[]> => driver.send({ command: 'calls' });
    await untilInRealTime(driver, 'the service has caught up', async () => (await listCalls()).length > 0);
    expect(await listCalls()).toEqual([{ key: 'counter', before: '1', after: '2' }]);
    await driver.send({ command: 'close' });
  });

  writeFileSync(fallback, '{"index":1,"items":[');
  await forEachSdk(async (driver, options) => {
    await connect(driver, { ...options, instance: 'damaged', waitMs: 60_000 }, fallback);
    expect(await readCounter(driver)).toBe('2');
  });
  await eventually('each instance is listed with its problem', async (seen) => {
    const { items } = await admin.do('GET', `/v1/projects/${projectId}/instances`);
    const damaged = seen(items as InstanceDto[]).filter(({ fallbackProblem }) => fallbackProblem === 'invalid');
    return damaged.length === sdks.length;
  });
}

itUnless(
  withoutTools('python3', 'go', 'javac'),
  'each SDK starts from a fallback while all nodes are down, catches up, and reports a damaged file',
  async () => {
    const drivers = new Map(sdks.map((sdk) => [sdk, new Driver(sdk)]));
    try {
      // A driver responds once it is compiled.
      await Promise.all([...drivers.values()].map((driver) => driver.send({ command: 'advance', ms: 0 })));
      await withCluster({ size: 3 }, (cluster) => expectFallbacks(cluster, drivers));
    } finally {
      for (const driver of drivers.values()) driver.kill();
    }
  },
);
