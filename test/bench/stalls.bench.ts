import { chmodSync } from 'node:fs';
import { loadavg } from 'node:os';
import { JsonText, jsonText, warningLevels } from '@config-guardian/values';
import { maxEnvironments } from '../../apps/server/src/access/projects/environment.rules';
import { maxTeamRoles } from '../../apps/server/src/access/teams/commands/set-team-role.command';
import { maxCopiedRoles } from '../../apps/server/src/changes/environments/commands/create-project-like.command';
import {
  maxCopiedBytesPerEntry,
  maxCopiesPerEntry,
} from '../../apps/server/src/content/configs/copies/copy-limits.rules';
import { RawClient } from '../support/limits/raw-client';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { checkedContents, type ContentAt } from './checked-writes';
import { HealthProbe } from './health-probe';
import { password } from './http-target';
import { median, printTable } from './load-run';

/**
 * Sends the most expensive writes that the limits allow to the leader of three nodes. Fails if they cause an election,
 * and reports the slowest linearizable read on any node. The cases named `checks` fail if a dry run
 * delays a read much more than the write. `npm run bench -- stalls [pattern of cases]`
 */
const [filter = ''] = process.argv.slice(2);
/** The probes share the CPUs with the nodes, so frequent ones would cause the delays that they measure. */
const pauseMs = 25;
const maxExtraDelayMs = 100;
const roundsOfChecks = 3;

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

/** Updates a config that is linked in many projects, and rotates its secret. Together, its copies fill one log entry. */
const sharedWrites =
  (consumers: number): Case =>
  async (project) => {
    const { client, projectId } = project;
    const path = `/v1/projects/${projectId}`;
    const textBytes = Math.floor(maxCopiedBytesPerEntry / consumers) - 100;
    const contentOf = (letter: string): object => ({ password: { $secret: 's' }, text: letter.repeat(textBytes) });
    await client.ok('PUT', `${path}/secrets/s`, { value: 'value' });
    await createConfigs(project, 1, contentOf('a'));
    for (let n = 0; n < consumers; n++) {
      const { id } = await client.ok('POST', '/v1/projects', { name: `consumer-${n}-of-${consumers}` });
      await client.ok('PUT', `${path}/shares/c0/${id}`);
      await client.ok('PUT', `/v1/projects/${id}/links/c0`, { sourceProjectId: projectId });
    }
    return async () => {
      await client.ok('PUT', `${path}/configs/c0`, { content: contentOf('b'), expectedVersion: 1 });
      await client.ok('PUT', `${path}/secrets/s`, { value: 'another value' });
      return '1 ordinary, 1 rotation';
    };
  };

/**
 * Copies a project with the most environments and roles. Team roles cost the most, because each one rebuilds the cached
 * list of its project.
 */
const largestProjectCopy: Case = async ({ client, projectId }) => {
  const path = `/v1/projects/${projectId}`;
  const addEnvironments = async (prefix: string, count: number): Promise<void> => {
    for (let n = 0; n < count; n++) {
      const { id } = await client.ok('POST', `${path}/environments`, { name: `${prefix}-${n}` });
      await client.ok('PUT', `/v1/projects/${id}/protection`, { approvals: 1 });
    }
  };
  // An environment gets the roles that its base project has when it is created.
  const countWithRoles = Math.floor(maxCopiedRoles / maxTeamRoles) - 1;
  await addEnvironments('without-roles', maxEnvironments - countWithRoles);
  for (let n = 0; n < maxTeamRoles; n++) {
    const { id: teamId } = await client.ok('POST', '/v1/teams', { name: `team-${n}` });
    await client.ok('POST', `${path}/team-roles`, { teamId, role: 'editor' });
  }
  await addEnvironments('with-roles', countWithRoles);
  return async () => {
    const body = { name: 'copy', like: projectId };
    const { environments } = await client.ok<{ environments: unknown[] }>('POST', '/v1/projects', body);
    return `1 project, ${environments.length} environments`;
  };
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
  '200 copies of 84 kB': sharedWrites(maxCopiesPerEntry),
  '16 copies of 1 MB': sharedWrites(16),
  'a project like one with 2,000 roles': largestProjectCopy,
  'undo of 3 times 64,000 addresses': undoBelowTemporaryChanges(3, 64_000),
};

interface Delays {
  /** The slowest read on any node. */
  readonly readMs: number;
  /** The longest time in which the leader did not respond, without its waits for a CPU. */
  readonly busyMs: number;
}

type Probe = (work: () => Promise<unknown>) => Promise<Delays>;

const writeKinds = ['write', 'dry run'] as const;
type WriteKind = (typeof writeKinds)[number];
const acceptedRisks = Object.keys(warningLevels).filter((code) => code !== 'not-checked');

/** Creates the config `c0`. The result replaces its content. */
async function prepareWriter(project: Project, content: unknown) {
  const { client, projectId } = project;
  await client.ok('PUT', `/v1/projects/${projectId}/secrets/s`, { value: 'value' });
  await createConfigs(project, 1, content);
  let expectedVersion = 1;
  return async (kind: WriteKind, newContent: JsonText): Promise<void> => {
    const items = [{ projectId, key: 'c0', operation: 'update', content: newContent, expectedVersion }];
    const query = kind === 'write' ? `?strict=true&accept=${acceptedRisks.join()}` : '';
    const body = jsonText({ title: 'Edit', items, dryRun: kind === 'dry run' });
    const { status, text } = await client.sendUntilServed({ method: 'POST', path: `/v1/changesets${query}`, body });
    if (status >= 300) throw new Error(`${kind}: ${status} ${text.slice(0, 500)}`);
    if (kind !== 'dry run') expectedVersion++;
  };
}

/** Makes the same change in each way, and returns the medians of its delays. */
async function compareChecks(project: Project, contentAt: ContentAt, probe: Probe): Promise<readonly string[]> {
  const [before, after] = [new JsonText(jsonText(contentAt(0))), new JsonText(jsonText(contentAt(1)))];
  const write = await prepareWriter(project, before);
  const samples: Record<WriteKind, Delays[]> = { write: [], 'dry run': [] };
  for (let round = 0; round < roundsOfChecks; round++)
    for (const kind of writeKinds) {
      samples[kind].push(await probe(() => write(kind, after)));
      if (kind !== 'dry run') await probe(() => write('write', before));
    }
  const mediansOf = (delay: keyof Delays): number[] =>
    writeKinds.map((kind) => median(samples[kind].map((sample) => sample[delay])));
  const [writeMs = 0, dryRunMs = 0] = mediansOf('readMs');
  const extraMs = dryRunMs - writeMs;
  if (extraMs > maxExtraDelayMs) process.exitCode = 1;
  const format = (delay: keyof Delays): string => mediansOf(delay).map(Math.round).join(' / ');
  return [format('readMs'), extraMs.toFixed(0), format('busyMs')];
}

const floodName = 'checks: strict writes during 8 dry runs of 900 kB';
const floodLists: Readonly<Record<string, (step: number) => readonly unknown[]>> = {
  [floodName]: (step) => times(450_000, () => step),
  // The reference moves, so the check for secrets has to compare all entries.
  [`${floodName} with a secret`]: (step) => [...times(450_000 + step, () => step), { $secret: 's' }],
};

/** Fails if the dry runs of one project keep the strict writes of another from being checked. */
async function checkDuringFlood(
  flooded: Project,
  other: Project,
  entriesAt: (step: number) => readonly unknown[],
): Promise<string> {
  const listOf = (step: number) => new JsonText(jsonText({ N: entriesAt(step) }));
  const contentOf = (step: number) => new JsonText(jsonText({ pin: { $secret: 's' }, step, text: 'x'.repeat(20_000) }));
  const flood = await prepareWriter(flooded, listOf(0));
  const write = await prepareWriter(other, contentOf(0));
  const list = listOf(1);
  const progress = { isFlooding: true };
  const dryRuns = Promise.allSettled(times(8, () => flood('dry run', list))).finally(
    () => (progress.isFlooding = false),
  );
  let [count, maxMs] = [0, 0];
  while (progress.isFlooding) {
    const startedAt = performance.now();
    // The server refuses a strict write that it could not check, which throws.
    await write('write', contentOf(++count));
    maxMs = Math.max(maxMs, performance.now() - startedAt);
  }
  const servedCount = (await dryRuns).filter(({ status }) => status === 'fulfilled').length;
  return `(${servedCount} served): all ${count} were checked, the slowest in ${maxMs.toFixed(0)} ms`;
}

interface Results {
  readonly rows: string[][];
  readonly checkRows: string[][];
  readonly lines: string[];
}

async function measure(cluster: BenchCluster, { rows, checkRows, lines }: Results): Promise<void> {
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
  const probe: Probe = async (work) => {
    // The status is a linearizable read, so it returns once every node has applied the writes.
    const applied = work().then(currentTerm);
    const [busyMs = 0, ...readsMs] = await Promise.all(probes.map((each) => each.maxLatencyDuring(() => applied)));
    return { readMs: Math.max(...readsMs), busyMs };
  };
  let projectCount = 0;
  const createProject = async (): Promise<Project> => {
    const { id: projectId } = await client.ok('POST', '/v1/projects', { name: `case-${projectCount++}` });
    return { client, projectId, schemaId };
  };
  const isSelected = (name: string): boolean => new RegExp(filter).test(name);
  try {
    for (const [name, prepare] of Object.entries(cases)) {
      if (!isSelected(name)) continue;
      const project = await createProject();
      const termBefore = await currentTerm();
      const writes = (await prepare(project))();
      const { readMs, busyMs } = await probe(() => writes);
      const elections = (await currentTerm()) - termBefore;
      if (elections > 0) process.exitCode = 1;
      rows.push([name, await writes, `${elections}`, readMs.toFixed(0), busyMs.toFixed(0)]);
    }
    for (const [name, contentAt] of checkedContents)
      if (isSelected(name)) checkRows.push([name, ...(await compareChecks(await createProject(), contentAt, probe))]);
    for (const [name, entriesAt] of Object.entries(floodLists))
      if (isSelected(name))
        lines.push(`${name} ${await checkDuringFlood(await createProject(), await createProject(), entriesAt)}`);
  } finally {
    await Promise.all(probes.map((each) => each.close()));
  }
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  chmodSync(directory, 0o711);
  const cluster = await BenchCluster.start(directory, { SECRETS_KEYS: `bench:${'k'.repeat(32)}` });
  const results: Results = { rows: [], checkRows: [], lines: [] };
  try {
    await measure(cluster, results);
  } finally {
    const { rows, checkRows, lines } = results;
    if (rows.length > 0)
      printTable(['case', 'accepted writes', 'elections', 'longest read, ms', 'leader busy, ms'], rows);
    const checkColumns = [
      'write / dry run',
      'longest read, ms',
      `more, ms (max. ${maxExtraDelayMs})`,
      'leader busy, ms',
    ];
    if (checkRows.length > 0) printTable(checkColumns, checkRows);
    for (const line of lines) process.stdout.write(`${line}\n`);
    process.stdout.write(`Load average: ${loadavg()[0]?.toFixed(1)}\n`);
    await cluster.stop();
  }
}

void main();
