// Runs services, agents and nodes of different releases around one project.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { connect } from '../../../libs/client/src';
import { eventually } from '../../support/common/eventually';
import type { ClusterNode } from '../processes/cluster-node';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { StagedProject, type Value } from './staged-project';

export const key = 'menu';
export const fragileKey = 'pool';

let stops: (() => Promise<unknown>)[] = [];

/** Registers a cleanup for the end of `withStagedProject`. */
export const stopWithProject = (stop: () => Promise<unknown>): void => void stops.push(stop);

/** Connects a service with this build of the library. `seen` has the origin of each value that its listener got. */
export async function startService(
  connectWith: typeof connect,
  { cluster, project }: StagedProject,
  app: string,
  instance = 'one',
) {
  const warnings: string[] = [];
  const config = await connectWith<Record<string, Value>>({
    urls: cluster.nodes.map(({ url }) => url),
    apiKey: project.apiKey,
    app,
    instance,
    waitMs: 60_000,
    warn: (message) => warnings.push(message),
  });
  stops.push(() => config.close());
  const seen = [config.get(key).origin];
  config.on(key, ({ after }) => seen.push(after!.origin));
  return { instance, config, seen, warnings };
}

/** Starts a released agent with a child process, which makes it take part in rollouts. */
export function startAgent(
  cg: string,
  { cluster, project }: StagedProject,
  instance = 'one',
  flags: readonly string[] = [],
): () => readonly string[] {
  const [keyFile = '', file = '', log = ''] = ['key', 'menu.json', 'starts'].map((name) =>
    join(cluster.directory, `${instance}-${name}`),
  );
  writeFileSync(keyFile, project.apiKey, { mode: 0o600 });
  const options = ['--url', cluster.nodes.map(({ url }) => url).join(), '--api-key-file', keyFile, '--spread', '100ms'];
  const identity = ['--app', 'released-agent', '--instance', instance, '--keys', key];
  const child = ['sh', '-c', 'grep -o "initial\\|candidate" "$0" >> "$1"; exec sleep 600', file, log];
  const agent = spawn(
    process.execPath,
    [cg, 'agent', ...options, ...identity, ...flags, '--write', `${key}=${file}`, '--restart', '--', ...child],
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

const fragileSource = `
const [library, options, key] = process.argv.slice(1);
require(library).connect(JSON.parse(options)).then((config) => {
  process.once('message', () => setInterval(() => config.get(key).origin === 'candidate' && process.exit(1), 500));
  process.on('disconnect', () => process.exit(0));
  process.send('ready');
});`;

/** Starts a process of the app `fragile`. After `startWork`, it crashes if it has the config's candidate. */
export async function startFragileService(library: string, { cluster, project }: StagedProject, instance: string) {
  const urls = cluster.nodes.map(({ url }) => url);
  const options = { urls, apiKey: project.apiKey, app: 'fragile', instance, keys: [fragileKey], waitMs: 60_000 };
  const child = spawn(process.execPath, ['-e', fragileSource, library, JSON.stringify(options), fragileKey], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const exited = once(child, 'exit');
  stops.push(() => (child.kill(), exited));
  await Promise.race([once(child, 'message'), exited]);
  if (child.exitCode !== null) throw new Error(`${instance} exited with ${child.exitCode}`);
  return { instance, startWork: () => child.send('work'), hasCrashed: () => child.exitCode !== null };
}

export async function withStagedProject(cluster: ClusterOfProcesses, work: (staged: StagedProject) => Promise<void>) {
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
export async function waitForInstances(staged: StagedProject, count: number, name: string): Promise<void> {
  const { admin } = staged.cluster;
  await staged.createConfig(name);
  const path = `/v1/projects/${staged.project.projectId}/instances`;
  const { index } = await admin.do('GET', path);
  await eventually(`${count} instances are up to date`, async (seen) => {
    const items = seen((await admin.do('GET', path))['items']) as { appliedIndex: number; lost: boolean }[];
    return items.filter(({ appliedIndex, lost }) => !lost && appliedIndex >= Number(index)).length === count;
  });
}

export const waitForVersion = ({ admin }: ClusterOfProcesses, version: number): Promise<true> =>
  eventually(async (seen) => seen((await admin.do('GET', '/v1/cluster'))['clusterVersion']) === version);

export async function upgrade(node: ClusterNode): Promise<void> {
  await node.stop();
  node.useBuild(undefined);
  await node.start();
}
