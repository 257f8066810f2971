import { loadavg } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { reportMs } from '../../apps/server/src/safety/change-health/rule/window.rules';
import type { ActivityDto } from '../../apps/server/src/views/activity/activity.dto';
import { eventually } from '../support/common/eventually';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { type Instance, openInstances, watchedKey, write } from './health-instances';
import { prepareTarget, type Target } from './http-target';
import { median, printTable, quantilesOf } from './load-run';
import { call, coresDuring, totalOf } from './report-load';

/**
 * Compares three nodes that have an open window with three that run with CHANGE_HEALTH=false. The two clusters take
 * turns, which cancels a drift of the machine. `npm run bench -- change-health [streams rounds]`
 */
const [streamCount = 4_000, rounds = 20] = process.argv.slice(2).map(Number);
const warmUpRounds = 3;
/** A turn includes one report of each reporter, and one step of the leader. */
const turnMs = reportMs;
const writerCount = 16;

interface Side {
  readonly cluster: BenchCluster;
  readonly target: Target;
  readonly instances: readonly Instance[];
}

type Pair<Value> = Readonly<Record<'off' | 'on', Value>>;

/** Writes to other configs of the watched project. */
async function measureWrites({ target }: Side): Promise<number> {
  let writeCount = 0;
  const startedAt = performance.now();
  const writers = Array.from({ length: writerCount }, async (_, n) => {
    while (performance.now() - startedAt < turnMs) {
      await write(target, `config-${n + 1}`);
      writeCount += 1;
    }
  });
  await Promise.all(writers);
  return (writeCount * 1_000) / (performance.now() - startedAt);
}

/** Returns the median time from sending a change until the last instance has it. */
async function measureDelivery({ target, instances }: Side): Promise<number> {
  const times: number[] = [];
  const endsAt = performance.now() + turnMs;
  while (performance.now() < endsAt) {
    const sentAt = performance.now();
    await write(target, watchedKey);
    await eventually('all instances have the change', () => instances.every(({ changedAt }) => changedAt > sentAt));
    times.push(Math.max(...instances.map(({ changedAt }) => changedAt)) - sentAt);
  }
  return median(times);
}

const measureCores = async ({ cluster }: Side): Promise<number> =>
  totalOf(await coresDuring(cluster.nodes, () => wait(turnMs)));

/** Instances report only in their own cluster's turn, because that would slow the other one down too. */
async function takeTurn(side: Side, measure: (side: Side) => Promise<number>): Promise<number> {
  const reports = Promise.all(side.instances.map((instance) => instance.report()));
  const [result] = await Promise.all([measure(side), reports]);
  return result;
}

async function alternate(
  sides: Pair<Side>,
  measure: (side: Side) => Promise<number>,
): Promise<readonly Pair<number>[]> {
  const results: Pair<number>[] = [];
  for (let round = 0; round < warmUpRounds + rounds; round++) {
    const result = { off: 0, on: 0 };
    const order = round % 2 === 0 ? (['off', 'on'] as const) : (['on', 'off'] as const);
    for (const name of order) result[name] = await takeTurn(sides[name], measure);
    results.push(result);
  }
  return results.slice(warmUpRounds);
}

/** Fails unless a window is open, and the leader counts its reports. */
async function requireWindow(side: Side): Promise<void> {
  const { url, authorization } = side.target;
  const index = await write(side.target, watchedKey);
  for (let turn = 0; turn < 10; turn++) {
    await takeTurn(side, measureCores);
    const { items } = await call(url, { authorization }, `/v1/activity?index=${index}`);
    if (((items as ActivityDto[])[0]?.health?.healthyMs ?? 0) > 0) return;
  }
  throw new Error('The leader has not counted the reports.');
}

async function withSide(isEnabled: boolean, run: (side: Side) => Promise<void>): Promise<void> {
  const cluster = await BenchCluster.start(createBenchDirectory(), { CHANGE_HEALTH: String(isEnabled) });
  let instances: readonly Instance[] = [];
  try {
    const prepared = await prepareTarget(cluster.nodes[0]!, writerCount + 1);
    const target = { ...prepared, url: (await cluster.leader(prepared.authorization)).url };
    instances = await openInstances(cluster.urls, target.apiKey, streamCount);
    await run({ cluster, target, instances });
  } finally {
    for (const { socket } of instances) socket.destroy();
    await cluster.stop();
  }
}

function toCells(results: readonly Pair<number>[], compare: (result: Pair<number>) => number): readonly string[] {
  const quantile = quantilesOf(results.map(compare));
  const medians = [median(results.map(({ off }) => off)), median(results.map(({ on }) => on))];
  return [...medians, quantile(0.5), quantile(0.25), quantile(0.75)].map((value) => value.toFixed(3));
}

async function compareSides(sides: Pair<Side>): Promise<void> {
  await requireWindow(sides.on);
  // This comes first, because the cleanup after writes takes more CPU time than the reports.
  const cores = await alternate(sides, measureCores);
  const reporterCount = sides.on.instances.filter(({ window }) => window).length;
  if (reporterCount === 0) throw new Error('The window has closed. Use fewer rounds.');
  const delivery = await alternate(sides, measureDelivery);
  const writes = await alternate(sides, measureWrites);
  await requireWindow(sides.on);
  printTable(
    [`${streamCount} streams, ${reporterCount} report`, 'turned off', 'with a window', 'compared', 'p25', 'p75'],
    [
      ['cores without writes; added cores', ...toCells(cores, ({ off, on }) => on - off)],
      ['ms until all have a change; relative speed', ...toCells(delivery, ({ off, on }) => off / on)],
      ['writes a second; relative speed', ...toCells(writes, ({ off, on }) => on / off)],
    ],
  );
  process.stdout.write(`Load average ${loadavg()[0]?.toFixed(1)}.\n`);
}

void withSide(false, (off) => withSide(true, (on) => compareSides({ off, on })));
