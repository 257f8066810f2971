import { chmodSync } from 'node:fs';
import { loadavg } from 'node:os';
import { JsonText, jsonText } from '@config-guardian/values';
import { RawClient } from '../support/limits/raw-client';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { HealthProbe } from './health-probe';
import { password } from './http-target';
import { printTable } from './load-run';

/**
 * Sends the most expensive writes that the limits allow to the leader of three nodes. Fails if they cause an election,
 * and reports the slowest linearizable read on any node. `npm run bench -- stalls [pattern of cases]`
 */
const [filter = ''] = process.argv.slice(2);
/** The probes share the CPUs with the nodes, so frequent ones would cause the delays that they measure. */
const pauseMs = 25;

interface Project {
  readonly client: RawClient;
  readonly projectId: string;
  readonly schemaId: string;
}

/** Prepares its data, and returns the writes to measure. They resolve with a summary of what was accepted. */
type Case = (project: Project) => Promise<() => Promise<string>>;

const times = <Item>(length: number, item: (n: number) => Item): Item[] => Array.from({ length }, (_, n) => item(n));
const address = (n: number): string => `10.${100 + (n >> 16)}.${(n >> 8) & 255}.${n & 255}`;

async function createConfigs({ client, projectId, schemaId }: Project, count: number, content: unknown): Promise<void> {
  const items = times(count, (n) => ({ projectId, key: `c${n}`, operation: 'create', schemaId, content }));
  const perChangeset = Math.min(200, Math.ceil(1e6 / jsonText(content).length));
  while (items.length > 0)
    await client.ok('POST', '/v1/changesets', jsonText({ title: 'Create', items: items.splice(0, perChangeset) }));
}

/** Adds temporary changes until a limit rejects one, then makes an ordinary write and expires the oldest change. */
const temporaryChanges =
  (contentAt: (step: number) => unknown, { configs = 1, maxChanges = 20 } = {}): Case =>
  async (project) => {
    const { client, projectId } = project;
    await createConfigs(project, configs, contentAt(0));
    const write = async (path: string, step: number, fields = {}): Promise<string | undefined> => {
      const update = { projectId, operation: 'update', content: contentAt(step), expectedVersion: step };
      const body = jsonText({
        title: 'Edit',
        items: times(configs, (n) => ({ key: `c${n}`, ...update })),
        ...fields,
      });
      const { status, text } = await client.sendUntilServed({ method: 'POST', path, body });
      if (status === 413 && text.includes('would take too long')) return undefined;
      if (status >= 300) throw new Error(`POST ${path}: ${status} ${text.slice(0, 500)}`);
      return (JSON.parse(text) as { id: string }).id;
    };
    return async () => {
      const ids: string[] = [];
      while (ids.length < maxChanges) {
        const id = await write('/v1/requests', ids.length + 1, { until: new Date(Date.now() + 3_600_000) });
        if (id === undefined) break;
        ids.push(id);
      }
      const written = await write('/v1/changesets', ids.length + 1);
      const { status, text } = await client.sendUntilServed({
        method: 'POST',
        path: `/v1/requests/${ids[0]}/expire`,
        body: '{}',
      });
      if (status >= 300 && !text.includes('nothing is left to expire')) throw new Error(`expiry: ${status} ${text}`);
      return `${ids.length} temporary, ${written ? 1 : 0} ordinary`;
    };
  };

const addresses = (length: number): Case => temporaryChanges((step) => ({ allow: times(length + step, address) }));

/** The first `changed` fields are 1, and the others 0. */
const denseFields = (changed: number): JsonText =>
  new JsonText(`{${times(100_000, (n) => `"k${n.toString(36)}":${n < changed ? 1 : 0}`).join()}}`);

/** Updates all configs in one changeset with the size guard on, and undoes it. */
const guardedUpdate =
  (configs: number, contentAt: (step: number) => unknown): Case =>
  async (project) => {
    const { client, projectId } = project;
    await createConfigs(project, configs, contentAt(0));
    await client.ok('PUT', `/v1/projects/${projectId}/safeguards`, { sizeGuard: true });
    const itemsOf = (content: unknown, expectedVersion: number) =>
      times(configs, (n) => ({ projectId, key: `c${n}`, operation: 'update', content, expectedVersion }));
    const [items, undoItems] = [itemsOf(contentAt(1), 1), itemsOf(contentAt(0), 2)];
    return async () => {
      const { id } = await client.ok('POST', '/v1/changesets', jsonText({ title: 'Edit', items }));
      await client.ok('POST', '/v1/changesets', jsonText({ title: 'Undo', items: undoItems, reverts: id }));
      return '1 ordinary, 1 undo';
    };
  };

/** Undoes a changeset after each of its configs got a temporary change. */
const undoBelowTemporaryChanges =
  (configs: number, length: number): Case =>
  async (project) => {
    const { client, projectId } = project;
    const contentOf = (start: number, end: number): string[] => times(length, address).slice(start, end);
    const itemsOf = (content: unknown, expectedVersion: number) =>
      times(configs, (n) => ({ projectId, key: `c${n}`, operation: 'update', content, expectedVersion }));
    await createConfigs(project, configs, contentOf(1, -1));
    const { id } = await client.ok('POST', '/v1/changesets', { title: 'Edit', items: itemsOf(contentOf(0, -1), 1) });
    const until = new Date(Date.now() + 3_600_000);
    for (const item of itemsOf(contentOf(0, length), 2))
      await client.ok('POST', '/v1/requests', { title: 'Append', items: [item], until });
    const undo = { title: 'Undo', items: itemsOf(contentOf(1, length), 3), reverts: id };
    return () => client.ok('POST', '/v1/changesets', undo).then(() => '1 undo');
  };

const rotations =
  (configs: number, contentBytes: number, concurrency: number): Case =>
  async (project) => {
    const { client, projectId } = project;
    const rotate = (n: number) => client.ok('PUT', `/v1/projects/${projectId}/secrets/s`, { value: `value ${n}` });
    await rotate(-1);
    await createConfigs(project, configs, { password: { $secret: 's' }, text: 'x'.repeat(contentBytes) });
    return async () => `${(await Promise.all(times(concurrency, rotate))).length} rotations`;
  };

const cases: Readonly<Record<string, Case>> = {
  '10 addresses, as a baseline': addresses(10),
  '4,000 addresses': addresses(4_000),
  '30,000 addresses': addresses(30_000),
  '64,000 addresses (1 MB)': addresses(64_000),
  '10,000 objects in a list': temporaryChanges((step) => times(10_000 + step, (id) => ({ id }))),
  '13,000 numbers, all replaced': temporaryChanges((step) => times(13_000, (n) => n + step * 13_000), {
    maxChanges: 2,
  }),
  '50,000 fields (1 MB)': temporaryChanges(
    (step) => Object.fromEntries(times(50_000, (n) => [`flags-${n}`, n < step])),
    { maxChanges: 2 },
  ),
  '100,000 fields, all changed': temporaryChanges((step) => denseFields(step === 1 ? Infinity : 0), { maxChanges: 1 }),
  '260,000 times 1.0': temporaryChanges((step) => new JsonText(`[${'1.0,'.repeat(260_000)}${step}]`), {
    maxChanges: 1,
  }),
  'size guard, 3 times 100,000 fields': guardedUpdate(3, denseFields),
  'size guard, 200 times 600 lists': guardedUpdate(200, (step) => times(600, () => times(10, () => step))),
  '200 lists of 100 addresses': temporaryChanges((step) => times(100 + step, address), { configs: 200 }),
  '1 MB of text, 900 lines per change': temporaryChanges((step) =>
    times(26_000, (n) => String(n).padStart(37, n >> 10 < step && n % 1_024 < 900 ? '#' : 'k')).join('\n'),
  ),
  'a secret in 1,000 configs of 16 kB': rotations(1_000, 16_000, 2),
  'a secret in 16 configs of 1 MB': rotations(16, 1_000_000, 2),
  'undo of 3 times 64,000 addresses': undoBelowTemporaryChanges(3, 64_000),
};

async function measure(cluster: BenchCluster, rows: string[][]): Promise<void> {
  const clients = await Promise.all(cluster.urls.map((url) => RawClient.logIn(url, password)));
  const statuses = () =>
    Promise.all(clients.map((each) => each.ok<{ role: string; term: number }>('GET', '/v1/cluster')));
  const currentTerm = async (): Promise<number> => Math.max(...(await statuses()).map(({ term }) => term));
  const leaderPosition = (await statuses()).findIndex(({ role }) => role === 'leader');
  const [client, leader] = [clients[leaderPosition], cluster.nodes[leaderPosition]];
  if (!client || !leader) throw new Error('the cluster has no leader');
  const { id: schemaId } = await client.ok('POST', '/v1/schemas', { name: 'any', content: {} });
  const { id, apiKey } = await client.ok<{ id: string; apiKey: string }>('POST', '/v1/projects', { name: 'reader' });
  await createConfigs({ client, projectId: id, schemaId }, 1, 'value');
  const read = { path: '/v1/read/c0?consistency=linearizable', headers: { 'x-api-key': apiKey } };
  if (!(await fetch(leader.url + read.path, read)).ok) throw new Error('the read that is to be measured fails');
  const probes = await Promise.all([
    HealthProbe.of(leader, { pauseMs }),
    ...cluster.nodes.map((node) => HealthProbe.of(node, { read, pauseMs })),
  ]);
  try {
    for (const [name, prepare] of Object.entries(cases)) {
      if (!new RegExp(filter).test(name)) continue;
      const { id: projectId } = await client.ok('POST', '/v1/projects', { name: `case-${rows.length}` });
      const termBefore = await currentTerm();
      const writes = (await prepare({ client, projectId, schemaId }))();
      // The status is a linearizable read, so it returns once every node has applied the writes.
      const termAfter = writes.then(currentTerm);
      const [busyMs = 0, ...readsMs] = await Promise.all(
        probes.map((probe) => probe.maxLatencyDuring(() => termAfter)),
      );
      const [elections, readMs] = [(await termAfter) - termBefore, Math.max(...readsMs)];
      if (elections > 0) process.exitCode = 1;
      rows.push([name, await writes, `${elections}`, readMs.toFixed(0), busyMs.toFixed(0)]);
    }
  } finally {
    await Promise.all(probes.map((probe) => probe.close()));
  }
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  chmodSync(directory, 0o711);
  const cluster = await BenchCluster.start(directory, { SECRETS_KEYS: `bench:${'k'.repeat(32)}` });
  const rows: string[][] = [];
  try {
    await measure(cluster, rows);
  } finally {
    printTable(['case', 'accepted writes', 'elections', 'longest read, ms', 'leader busy, ms'], rows);
    process.stdout.write(`Load average: ${loadavg()[0]?.toFixed(1)}\n`);
    await cluster.stop();
  }
}

void main();
