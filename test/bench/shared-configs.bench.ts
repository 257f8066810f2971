import { randomBytes } from 'node:crypto';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { buildRelease, previousRelease as release } from '../cluster/builds/released-build';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { openClients, rawRequest, Watcher } from './bare-clients';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { connections, HttpLoads } from './http-loads';
import { call, password, prepareTarget, type Target } from './http-target';
import { type LoadStats, median, printTable, quantilesOf } from './load-run';

/**
 * Measures what shared configs cost. The compared cases take turns, which cancels a drift of the machine.
 * `npm run bench -- shared-configs [watchers consumers rounds]`
 */
const [watcherCount = 4_000, consumerCount = 200, rounds = 7] = process.argv.slice(2).map(Number);
const loadSeconds = 2;
const minUnlinkedRatio = 0.95;
const maxDeliveryRatio = 1.5;
const maxCopiedBytes = 16 * 1024 ** 2;
const maxContentBytes = 1024 ** 2;
/** Longer than an election timeout, so that each write has time to cause an election. */
const settleMs = 2_000;
const maxRefusals = 30;

interface Project {
  readonly id: string;
  readonly apiKey: string;
}

/** A config whose content is a string, and the API keys of the projects that read it. */
interface Source {
  readonly apiKeys: readonly string[];
  write(content: string): Promise<void>;
}

async function createSource({ url, authorization }: Target, name: string, consumers: number): Promise<Source> {
  const send = <Body>(method: string, path: string, body?: object): Promise<Body> =>
    call<Body>(url + path, method, body, authorization);
  const owner = await send<Project>('POST', '/v1/projects', { name });
  const schema = await send<{ id: string }>('POST', '/v1/schemas', { name, content: { type: 'string' } });
  await send('POST', `/v1/projects/${owner.id}/configs`, { key: 'kafka', schemaId: schema.id, content: '' });
  const apiKeys = consumers === 0 ? [owner.apiKey] : [];
  while (apiKeys.length < consumers) {
    const { id, apiKey } = await send<Project>('POST', '/v1/projects', { name: `${name}-${apiKeys.length}` });
    await send('PUT', `/v1/projects/${owner.id}/shares/kafka/${id}`);
    await send('PUT', `/v1/projects/${id}/links/kafka`, { sourceProjectId: owner.id });
    apiKeys.push(apiKey);
  }
  let version = 1;
  return {
    apiKeys,
    async write(content) {
      await send('PUT', `/v1/projects/${owner.id}/configs/kafka`, { content, expectedVersion: version });
      version++;
    },
  };
}

type Pair = readonly [baseline: number, measured: number];

/** Discards a first round, which warms both cases up. */
async function alternate(count: number, baseline: () => Promise<number>, measured: () => Promise<number>) {
  const pairs: Pair[] = [];
  while (pairs.length <= count) pairs.push([await baseline(), await measured()]);
  return pairs.slice(1);
}

const ratiosOf = (pairs: readonly Pair[]): number[] => pairs.map(([baseline, measured]) => measured / baseline);

function toCells(pairs: readonly Pair[]): readonly string[] {
  const medians = [median(pairs.map(([baseline]) => baseline)), median(pairs.map(([, measured]) => measured))];
  const ratios = [0.5, 0.25, 0.75].map(quantilesOf(ratiosOf(pairs)));
  return [...medians.map((value) => value.toFixed(0)), ...ratios.map((ratio) => ratio.toFixed(2))];
}

async function rateOf(load: Promise<LoadStats>): Promise<number> {
  const { perSecond, errors, refused } = await load;
  // A connection's first update can conflict with one that the previous run left in flight.
  if (errors > 0 || refused > connections) throw new Error(`${errors} requests failed, and ${refused} were refused.`);
  return perSecond;
}

async function compareUnlinked(released: Target, current: Target): Promise<boolean> {
  const [before, after] = [new HttpLoads(released, loadSeconds), new HttpLoads(current, loadSeconds)];
  const compare = (load: 'reads' | 'updates') =>
    alternate(
      rounds,
      () => rateOf(before[load]()),
      () => rateOf(after[load]()),
    );
  const [reads, updates] = [await compare('reads'), await compare('updates')];
  printTable(
    ['unlinked configs, per second', release, 'this build', `ratio (goal: ${minUnlinkedRatio})`, 'p25', 'p75'],
    [
      ['reads', ...toCells(reads)],
      ['updates', ...toCells(updates)],
    ],
  );
  return [reads, updates].every((pairs) => median(ratiosOf(pairs)) >= minUnlinkedRatio);
}

let deliveryCount = 0;

async function measureDeliveryMs(source: Source, watchers: readonly Watcher[]): Promise<number> {
  const content = `broker-${++deliveryCount}.example.com`;
  for (const watcher of watchers) watcher.expect(content);
  const sentAt = performance.now();
  await source.write(content);
  await eventually('all watchers have the change', () => watchers.every(({ receivedAt }) => receivedAt !== undefined));
  // Storing this change must not count toward the next one.
  await wait(300);
  return Math.max(...watchers.map(({ receivedAt = 0 }) => receivedAt)) - sentAt;
}

async function compareDelivery({ url }: Target, single: Source, shared: Source): Promise<boolean> {
  const watch = ({ apiKeys }: Source): Promise<Watcher[]> =>
    openClients(watcherCount, (n) => Watcher.open(url, rawRequest(`GET /v1/watch/${apiKeys[n % apiKeys.length]}`)));
  const [inOne, inMany] = [await watch(single), await watch(shared)];
  try {
    const pairs = await alternate(
      3 * rounds,
      () => measureDeliveryMs(single, inOne),
      () => measureDeliveryMs(shared, inMany),
    );
    printTable(
      [
        `${watcherCount} watchers, ms`,
        'one project',
        `${consumerCount} consumers`,
        `ratio (goal: ${maxDeliveryRatio})`,
        'p25',
        'p75',
      ],
      [['until all have a change', ...toCells(pairs)]],
    );
    return median(ratiosOf(pairs)) <= maxDeliveryRatio;
  } finally {
    for (const { socket } of [...inOne, ...inMany]) socket.destroy();
  }
}

async function compareOnOneNode(directory: string): Promise<boolean> {
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', LOG_LEVEL: 'warn' };
  const released = await NodeProcess.on(join(directory, 'released'), variables, buildRelease(release, directory));
  const current = await NodeProcess.on(join(directory, 'current'), variables);
  try {
    await Promise.all([released.start(), current.start()]);
    const [before, after] = [await prepareTarget(released, connections), await prepareTarget(current, connections)];
    const [single, shared] = [
      await createSource(after, 'single', 0),
      await createSource(after, 'shared', consumerCount),
    ];
    const keepsSpeed = await compareUnlinked(before, after);
    await released.stop();
    return (await compareDelivery(after, single, shared)) && keepsSpeed;
  } finally {
    await Promise.all([released.stop(), current.stop()]);
  }
}

/** Returns undefined if the node refuses the write, because its database has not stored the previous ones yet. */
async function measureWriteMs(source: Source, content: string): Promise<number | undefined> {
  const sentAt = performance.now();
  try {
    await source.write(content);
    return performance.now() - sentAt;
  } catch (error) {
    if (String(error).includes('"code":"overloaded"')) return undefined;
    throw error;
  }
}

async function writeLargest(directory: string): Promise<boolean> {
  const cluster = await BenchCluster.start(directory, { LOG_LEVEL: 'warn' });
  try {
    const target = await prepareTarget(cluster.nodes[0]!, 0);
    const source = await createSource(target, 'largest', consumerCount);
    const readTerm = async (url: string): Promise<number> =>
      (await call<{ term: number }>(`${url}/v1/cluster`, 'GET', undefined, target.authorization)).term;
    const latestTerm = async (): Promise<number> => Math.max(...(await Promise.all(cluster.urls.map(readTerm))));
    const bytes = Math.min(maxContentBytes, Math.floor(maxCopiedBytes / consumerCount));
    const firstTerm = await latestTerm();
    const durationsMs: number[] = [];
    let refusals = 0;
    while (durationsMs.length < rounds) {
      // Random text, because PostgreSQL would compress a repeated character to nothing. The quotes take two bytes.
      const content = randomBytes(bytes)
        .toString('base64')
        .slice(0, bytes - 2);
      const durationMs = await measureWriteMs(source, content);
      if (durationMs !== undefined) durationsMs.push(durationMs);
      else if (++refusals > maxRefusals) throw new Error('The database has not caught up.');
      await wait(settleMs);
    }
    const elections = (await latestTerm()) - firstTerm;
    const times = [median(durationsMs), Math.max(...durationsMs)].map((ms) => ms.toFixed(0));
    printTable(
      ['three nodes', 'median ms', 'max ms', 'refused as overloaded', 'elections (goal: 0)'],
      [
        [
          `${rounds} writes of ${consumerCount} copies of ${bytes} bytes`,
          ...times,
          String(refusals),
          String(elections),
        ],
      ],
    );
    return elections === 0;
  } finally {
    await cluster.stop();
  }
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const results = [await compareOnOneNode(directory), await writeLargest(directory)];
  process.stdout.write(`Load average ${loadavg()[0]?.toFixed(1)}.\n`);
  process.exitCode = results.every(Boolean) ? 0 : 1;
}

void main();
