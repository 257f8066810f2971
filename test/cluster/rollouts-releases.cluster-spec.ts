import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { connect } from '../../libs/client/src';
import { eventually } from '../support/eventually';
import { fastDirectory } from '../support/postgres-directory';
import { describeUnless } from '../support/skip-reasons';
import { buildRelease, releasedBuilds, withoutRelease } from './builds/released-build';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';
import { hasEnded, StagedProject } from './rollouts/staged-project';
import type { Value } from './rollouts/staged-project';

const release = '0.3.0';
const key = 'menu';
/** In the only stage, every instance that can take part has the candidate. */
const longStage = [{ percent: 100, seconds: 3_600 }];
const shortStage = [{ percent: 100, seconds: 1 }];

let directory: string;
let releasedServer: string;
let stops: (() => Promise<unknown>)[] = [];
const releasedFile = (path: string): string => join(directory, release, 'dist', path);

/** Connects a service with this build of the library. `seen` has the origin of each value that its listener got. */
async function startService(connectWith: typeof connect, { cluster, project }: StagedProject, app: string) {
  const warnings: string[] = [];
  const config = await connectWith<Record<string, Value>>({
    urls: cluster.nodes.map(({ url }) => url),
    apiKey: project.apiKey,
    app,
    instance: 'one',
    waitMs: 60_000,
    warn: (message) => warnings.push(message),
  });
  stops.push(() => config.close());
  const seen = [config.get(key).origin];
  config.on(key, ({ after }) => seen.push(after!.origin));
  return { config, seen, warnings };
}

/** Starts the released agent with a child process, which in the current release would make it take part. */
function startReleasedAgent({ cluster, project }: StagedProject): () => readonly string[] {
  const [keyFile = '', file = '', log = ''] = ['key', 'menu.json', 'starts'].map((name) =>
    join(cluster.directory, name),
  );
  writeFileSync(keyFile, project.apiKey, { mode: 0o600 });
  const options = ['--url', cluster.nodes.map(({ url }) => url).join(), '--api-key-file', keyFile, '--spread', '100ms'];
  const identity = ['--app', 'released-agent', '--instance', 'one'];
  const child = ['sh', '-c', 'grep -o "initial\\|candidate" "$0" >> "$1"; exec sleep 600', file, log];
  const agent = spawn(
    process.execPath,
    [
      releasedFile('apps/cli/cg.js'),
      'agent',
      ...options,
      ...identity,
      '--write',
      `${key}=${file}`,
      '--restart',
      '--',
      ...child,
    ],
    { stdio: ['ignore', 'ignore', 'pipe'] },
  );
  let errors = '';
  agent.stderr.on('data', (text: Buffer) => (errors += text.toString()));
  const exited = once(agent, 'exit');
  stops.push(() => (agent.kill(), exited));
  // Returns the values that the child found at its starts, without repeats: a change to any config restarts it.
  return () => {
    if (agent.exitCode !== null) throw new Error(`the agent exited with ${agent.exitCode}: ${errors}`);
    const origins = existsSync(log) ? readFileSync(log, 'utf8').split('\n').slice(0, -1) : [];
    return origins.filter((origin, n) => origin !== origins[n - 1]);
  };
}

async function withStagedProject(cluster: ClusterOfProcesses, work: (staged: StagedProject) => Promise<void>) {
  const staged = await StagedProject.create(cluster);
  await staged.createConfig(key);
  try {
    await work(staged);
  } finally {
    await Promise.all(stops.map((stop) => stop()));
    stops = [];
  }
}

/** Waits until this many instances have reported that they applied a new, unrelated change. */
async function waitForInstances(staged: StagedProject, count: number, name: string): Promise<void> {
  const { admin } = staged.cluster;
  await staged.createConfig(name);
  const path = `/v1/projects/${staged.project.projectId}/instances`;
  const { index } = await admin.do('GET', path);
  await eventually(`${count} instances are up to date`, async (seen) => {
    const items = seen((await admin.do('GET', path))['items']) as { appliedIndex: number; lost: boolean }[];
    return items.filter(({ appliedIndex, lost }) => !lost && appliedIndex >= Number(index)).length === count;
  });
}

const waitForVersion = ({ admin }: ClusterOfProcesses, version: number): Promise<true> =>
  eventually(async (seen) => seen((await admin.do('GET', '/v1/cluster'))['clusterVersion']) === version);

async function upgrade(node: ClusterNode): Promise<void> {
  await node.stop();
  node.useBuild(undefined);
  await node.start();
}

describeUnless(withoutRelease(release), `rollouts and release ${release}`, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
    releasedServer = buildRelease(release, directory);
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it('its library and agent are named as bystanders, ignore a halted rollout, and switch at the finish', () =>
    withCluster({ size: 3 }, (cluster) =>
      withStagedProject(cluster, async (staged) => {
        const { admin } = cluster;
        await waitForVersion(cluster, newestClusterVersion);
        const library = createRequire(__filename)(releasedFile('libs/client')) as { connect: typeof connect };
        const released = await startService(library.connect, staged, 'released-library');
        const agentStarts = startReleasedAgent(staged);
        await eventually(() => agentStarts().length > 0);
        await waitForInstances(staged, 2, 'before');

        const { id, hash } = await admin.do('POST', '/v1/requests', staged.toRequest(key, longStage));
        const start = () => staged.send('POST', '/v1/rollouts', { requestId: id, hash });
        const { status, body } = await start();
        expect([status, body['code']]).toEqual([409, 'no-participants']);
        for (const name of ['released-library/one', 'released-agent/one']) expect(body['detail']).toContain(name);

        const current = await startService(connect, staged, 'current');
        await waitForInstances(staged, 3, 'joined');
        expect(await start()).toMatchObject({ status: 201 });
        await eventually(() => current.config.isCandidate(key));
        const { bystanders, apps } = await staged.get(String(id));
        expect(bystanders.map(({ app }) => app).sort()).toEqual(['released-agent', 'released-library']);
        expect(apps).toMatchObject([{ app: 'current', total: 1, holders: 1 }]);
        // Ordinary changes still reach them during the rollout.
        await waitForInstances(staged, 3, 'during');
        expect(released.config.get('during')).toEqual({ origin: 'initial' });

        await admin.do('POST', `/v1/rollouts/${String(id)}/halt`, {});
        await waitForInstances(staged, 3, 'halted');
        expect([released.seen, agentStarts()]).toEqual([['initial'], ['initial']]);

        const second = await staged.start(key, shortStage);
        expect(await staged.waitFor(second, 'has ended', hasEnded)).toMatchObject({ state: 'finished' });
        await eventually(() => released.seen.length > 1 && agentStarts().length > 1);
        await waitForInstances(staged, 3, 'finished');
        const switched = ['initial', 'candidate'];
        expect([released.seen, agentStarts(), released.warnings]).toEqual([switched, switched, []]);
        expect([released.config.version(key), current.seen]).toEqual([2, [...switched, ...switched]]);
      }),
    ));

  it('its nodes serve the current library, and stages are refused until the last of them is upgraded', () =>
    withCluster({ size: 3, entryOf: () => releasedServer }, async (cluster) => {
      await waitForVersion(cluster, releasedBuilds[release].clusterVersion);
      await withStagedProject(cluster, async (staged) => {
        const { admin, nodes } = cluster;
        const { projectId } = staged.project;
        const { config, seen, warnings } = await startService(connect, staged, 'current');
        config.validate(key, () => true);
        await waitForInstances(staged, 1, 'released');
        expect([config.get('released'), config.reject(key, 'There is no candidate.')]).toEqual([
          { origin: 'initial' },
          false,
        ]);

        const statusesOf = async ({ url }: ClusterNode): Promise<readonly string[]> => {
          const replies = [
            await admin.send(url, 'POST', '/v1/requests', { body: staged.toRequest(key, shortStage) }),
            await admin.send(url, 'PUT', `/v1/projects/${projectId}/safeguards`, { body: { stages: shortStage } }),
            await admin.send(url, 'POST', '/v1/rollouts', { body: { requestId: projectId, hash: '0'.repeat(64) } }),
          ];
          return replies.map((it) => (it.type === 'response' ? `${it.status} ${String(it.body['code'])}` : it.type));
        };
        for (const node of nodes.slice(0, 2)) {
          await upgrade(node);
          await cluster.waitForConvergence();
          expect(await statusesOf(node)).toEqual(Array(3).fill('503 cluster-upgrading'));
          await waitForInstances(staged, 1, `after-${node.id}`);
        }
        // A released node must not ignore the stages, or the change would be published to all instances.
        const lastNode = cluster.node('node-3');
        expect((await statusesOf(lastNode)).map((text) => text.slice(0, 3))).toEqual(['400', '404', '404']);
        expect(await admin.do('GET', `/v1/requests?projectId=${projectId}`)).toMatchObject({ items: [] });

        await upgrade(lastNode);
        await waitForVersion(cluster, newestClusterVersion);
        await waitForInstances(staged, 1, 'upgraded');
        const id = await staged.start(key, shortStage);
        expect(await staged.waitFor(id, 'has ended', hasEnded)).toMatchObject({ state: 'finished', unstaged: false });
        await eventually(() => config.version(key) === 2);
        expect([seen, warnings]).toEqual([['initial', 'candidate'], []]);
        await cluster.waitForConvergence();
      });
    }));
});
