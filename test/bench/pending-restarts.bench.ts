import { loadavg } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { reportMs } from '../../apps/server/src/safety/change-health/rule/window.rules';
import type { InstancesDto } from '../../apps/server/src/safety/instances/instances.dto';
import { eventually } from '../support/common/eventually';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { type Instance, openInstances, watchedKey, write } from './health-instances';
import { prepareTarget, type Target } from './http-target';
import { median, printTable, quantilesOf } from './load-run';
import { call, goodWork } from './report-load';

/**
 * Compares the delivery of changes on three nodes when all instances use each change, and when all leave it pending.
 * The two take turns, which cancels a drift of the machine. `npm run bench -- pending-restarts [streams rounds]`
 */
const [streamCount = 4_000, rounds = 10] = process.argv.slice(2).map(Number);
const warmUpRounds = 1;
/** SDKs notice a pending config at slightly different times. */
const reportSpreadMs = 1_000;
const reportedFields = { live: {}, pending: { unreadKeys: [watchedKey], baseline: goodWork(600) } };

type Mode = keyof typeof reportedFields;

interface Fleet {
  readonly target: Target;
  readonly instances: readonly Instance[];
}

interface Delivery {
  readonly index: number;
  readonly receivedMs: number;
  readonly acknowledgedMs: number;
}

interface Turn {
  /** A change that is published while the instances first report that they are pending. */
  readonly duringReports: Delivery;
  readonly afterReports: Delivery;
}

type Round = Readonly<Record<Mode, Turn>>;

/** Like an SDK, each instance acknowledges a change as it arrives. */
async function deliver({ target, instances }: Fleet, mode: Mode): Promise<Delivery> {
  const acknowledgements: Promise<void>[] = [];
  for (const instance of instances)
    instance.onChange = (index) => acknowledgements.push(instance.reportApplied(index, reportedFields[mode]));
  const sentAt = performance.now();
  const index = await write(target, watchedKey);
  await eventually('all instances have the change', () => acknowledgements.length === instances.length);
  await Promise.all(acknowledgements);
  const acknowledgedMs = performance.now() - sentAt;
  return { index, receivedMs: Math.max(...instances.map(({ changedAt }) => changedAt)) - sentAt, acknowledgedMs };
}

async function requirePendingCount({ url, configs, authorization }: Target, expected: number): Promise<void> {
  const body: Partial<InstancesDto> = await call(url, { authorization }, configs.replace(/configs$/, 'instances'));
  const count = (body.pendingRestarts ?? []).reduce((sum, { pendingCount }) => sum + pendingCount, 0);
  if (count !== expected) throw new Error(`${count} instances are pending instead of ${expected}.`);
}

async function takeTurn(fleet: Fleet, mode: Mode, appliedIndex: number): Promise<Turn> {
  const pending = mode === 'pending' ? fleet.instances : [];
  const [duringReports] = await Promise.all([
    wait(reportSpreadMs / 2).then(() => deliver(fleet, mode)),
    ...pending.map(async (instance) => {
      await wait(Math.random() * reportSpreadMs);
      await instance.reportApplied(appliedIndex, reportedFields.pending);
    }),
  ]);
  const afterReports = await deliver(fleet, mode);
  await requirePendingCount(fleet.target, pending.length);
  return { duringReports, afterReports };
}

async function alternate(fleet: Fleet): Promise<readonly Round[]> {
  const results: Round[] = [];
  for (let round = 0; round < warmUpRounds + rounds; round++) {
    const live = await takeTurn(fleet, 'live', 0);
    const pending = await takeTurn(fleet, 'pending', live.afterReports.index);
    results.push({ live, pending });
  }
  return results.slice(warmUpRounds);
}

/** The instances with a place report their counters all the time, as they do after any change. */
async function withCounterReports<Result>({ instances }: Fleet, work: Promise<Result>): Promise<Result> {
  let reports: Promise<unknown> = Promise.resolve();
  const timer = setInterval(() => {
    reports = Promise.all([reports, ...instances.map((instance) => instance.report())]);
  }, reportMs);
  try {
    return await work;
  } finally {
    clearInterval(timer);
    await reports;
  }
}

function toCells(results: readonly Round[], timeOf: (turn: Turn) => number): readonly string[] {
  const quantile = quantilesOf(results.map(({ live, pending }) => timeOf(live) / timeOf(pending)));
  const medians = (['live', 'pending'] as const).map((mode) => median(results.map((round) => timeOf(round[mode]))));
  return [...medians, quantile(0.5), quantile(0.25), quantile(0.75)].map((value) => value.toFixed(3));
}

async function main(): Promise<void> {
  const cluster = await BenchCluster.start(createBenchDirectory(), {});
  let instances: readonly Instance[] = [];
  try {
    const prepared = await prepareTarget(cluster.nodes[0]!, 1);
    const target = { ...prepared, url: (await cluster.leader(prepared.authorization)).url };
    instances = await openInstances(cluster.urls, target.apiKey, streamCount);
    const fleet = { target, instances };
    const results = await withCounterReports(fleet, alternate(fleet));
    printTable(
      [`${streamCount} streams, ms until all have`, 'none pending', 'all pending', 'relative speed', 'p25', 'p75'],
      [
        ['a change', ...toCells(results, ({ afterReports }) => afterReports.receivedMs)],
        ['acknowledged it', ...toCells(results, ({ afterReports }) => afterReports.acknowledgedMs)],
        ['a change sent during their first reports', ...toCells(results, (turn) => turn.duringReports.receivedMs)],
      ],
    );
    process.stdout.write(`Load average ${loadavg()[0]?.toFixed(1)}.\n`);
  } finally {
    for (const { socket } of instances) socket.destroy();
    await cluster.stop();
  }
}

void main();
