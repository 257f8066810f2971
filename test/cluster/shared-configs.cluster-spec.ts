import { spawnSync } from 'node:child_process';
import { connect, type LiveConfigs } from '../../libs/client/src';
import { eventually } from '../support/common/eventually';
import { aConsumer } from '../support/delivery/linked-projects';
import { logIn, RemoteWorld, type TestProject } from '../support/node/remote-world';
import { adminEmail, adminPassword } from './clients/administrator';
import { Rollout } from './clients/rollout';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { engines } from './rollouts/engines';
import { hangTimeoutMs } from './timeout';

type Service = LiveConfigs<{ kafka: string }>;

const variables = { LOG_LEVEL: 'info', SECRETS_KEYS: `a:${'a'.repeat(32)}` };
const leaked = 'a value that is erased';
const stages = [50, 100].map((percent) => ({ percent, seconds: 5 }));

async function startService(urls: readonly string[], { apiKey }: TestProject, instance: string): Promise<Service> {
  const config: Service = await connect({ urls, apiKey, app: 'web', instance, waitMs: 60_000, warn() {} });
  config.on('kafka', () => void config.get('kafka'));
  return config;
}

/** An erasure purges the Raft log, so that a new node needs a snapshot. A new replica always loads the tables. */
async function addNodeWithoutLog(cluster: ClusterOfProcesses, world: RemoteWorld) {
  if (cluster.pair) {
    const replica = await cluster.add('node-4');
    await replica.start();
    return replica;
  }
  const project = await world.aProject();
  const path = `/v1/projects/${project.id}/configs/leak`;
  await world.aConfig(project, await world.aSchema(true), 'leak', leaked);
  await cluster.admin.do('PUT', path, { content: 'fixed', expectedVersion: 1 });
  await cluster.admin.do('POST', `${path}/erasures`, { versions: [1] });
  for (const { id, dataDir } of cluster.nodes)
    await eventually(
      `${id} has purged its log`,
      () => spawnSync('grep', ['-rlsF', leaked, dataDir]).stdout.length === 0,
    );
  const node = await cluster.join('node-4');
  await node.start();
  await cluster.waitForLog(node, 'state replaced by a snapshot from the leader');
  return node;
}

async function rollOutThroughFaults(cluster: ClusterOfProcesses, services: Service[]): Promise<void> {
  const { admin } = cluster;
  const urls = cluster.nodes.map(({ url }) => url);
  const { url } = await cluster.leader();
  const world = new RemoteWorld(url, await logIn(url, adminEmail, adminPassword));
  const owner = await world.aProject();
  const secretPath = `/v1/projects/${owner.id}/secrets/password`;
  await admin.do('PUT', secretPath, { value: 'old' });
  await world.aConfig(owner, await world.aSchema(true), 'kafka', { $secret: 'password' });
  const consumers: TestProject[] = [];
  while (consumers.length < 3) consumers.push(await aConsumer(world, owner, 'kafka'));
  for (const consumer of consumers)
    for (const instance of ['web-1', 'web-2']) services.push(await startService(urls, consumer, instance));
  const countWith = (value: string): number => services.filter((config) => config.get('kafka') === value).length;

  const rollout = await Rollout.open(admin, { value: 'new', stages, requireWork: false }, `${secretPath}/rotations`);
  await rollout.start();
  await rollout.control('pause');
  await eventually('one instance of each consumer has the candidate', () => countWith('new') === consumers.length);

  const added = await addNodeWithoutLog(cluster, world);
  const holderName = services[0]!.isCandidate('kafka') ? 'web-1' : 'web-2';
  const worker = await startService([added.url], consumers[0]!, holderName);
  services.push(worker);
  await eventually('the new node offers the candidate', () => worker.get('kafka') === 'new');
  const read = await fetch(`${added.url}/v1/read/kafka`, { headers: { 'x-api-key': consumers[0]!.apiKey } });
  expect(await read.json()).toMatchObject({ content: 'old' });

  await rollout.control('resume');
  const leader = await cluster.leader();
  await leader.kill();
  expect(countWith('old')).toBeGreaterThan(0);
  await cluster.leader();
  await leader.start();
  const ended = await rollout.untilEnded(hangTimeoutMs);
  expect(ended).toMatchObject({ state: 'finished', reason: null, apps: consumers.map(() => ({ holders: 2 })) });
  await eventually('all instances have the published value', () =>
    services.every((config) => config.get('kafka') === 'new' && config.version('kafka') === 2),
  );
  await cluster.waitForConvergence();
}

it.each(Object.entries(engines))(
  'the rollout of a shared secret survives a new node and a killed leader on %s',
  (_engine, withEngine) =>
    withEngine(
      async (cluster) => {
        const services: Service[] = [];
        try {
          await rollOutThroughFaults(cluster, services);
        } finally {
          await Promise.all(services.map((config) => config.close()));
        }
      },
      { variables },
    ),
  2 * hangTimeoutMs,
);
