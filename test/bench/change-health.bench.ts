import type { Socket } from 'node:net';
import { loadavg } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { reportMs } from '../../apps/server/src/delivery/change-health/rule/window.rules';
import type { HealthEventDto } from '../../apps/server/src/delivery/read/watch/watch-events.dto';
import type { ActivityDto } from '../../apps/server/src/views/activity/activity.dto';
import { replyText, send } from '../cluster/clients/request';
import { eventually } from '../support/common/eventually';
import { connectBare, openClients } from './bare-clients';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { prepareTarget, sampleConfig } from './http-target';
import type { Target } from './http-target';
import { median, printTable, quantilesOf } from './load-run';
import { call, coresDuring, goodWork, totalOf } from './report-load';

/**
 * Compares three nodes that have an open window with three that run with CHANGE_HEALTH=false. The two clusters take
 * turns, which cancels a drift of the machine. `npm run bench -- change-health [streams rounds]`
 */
const [streamCount = 4_000, rounds = 20] = process.argv.slice(2).map(Number);
const warmUpRounds = 3;
/** A turn includes one report of each reporter, and one step of the leader. */
const turnMs = reportMs;
const appCount = 20;
const writerCount = 16;
const watchedKey = 'config-0';

interface Side {
  readonly cluster: BenchCluster;
  readonly target: Target;
  readonly instances: readonly Instance[];
}

type Pair<Value> = Readonly<Record<'off' | 'on', Value>>;

/** A bare socket that watches one config, and reports as the library does. */
class Instance {
  readonly socket: Socket;
  window: HealthEventDto['window'] = null;
  changedAt = 0;
  readonly #identity: Readonly<Record<'app' | 'instance' | 'client', string>>;
  #offeredAt = 0;
  #rest = '';

  constructor(
    private readonly url: string,
    private readonly apiKey: string,
    n: number,
    private readonly onOpened: (instance: Instance) => void,
  ) {
    this.#identity = { app: `app-${n % appCount}`, instance: `pod-${n}`, client: String(n) };
    const names = Object.entries(this.#identity).map(([name, value]) => `X-Config-${name}: ${value}\r\n`);
    this.socket = connectBare(url, (text) => this.#read(text));
    this.socket.write(
      `GET /v1/watch?keys=${watchedKey} HTTP/1.1\r\nHost: node\r\nX-API-Key: ${apiKey}\r\n` +
        `X-Config-Rollouts: 1\r\nX-Config-Health: 1\r\n${names.join('')}\r\n`,
    );
  }

  /** Sends one report at a random time in the turn, if the instance has a place. */
  async report(): Promise<void> {
    if (!this.window) return;
    const { id: window, change, keys: used, ageMs } = this.window;
    const openedAt = this.#offeredAt - ageMs;
    await wait(Math.random() * turnMs);
    const since = goodWork(Math.floor((performance.now() - openedAt) / 1_000));
    const counters = { before: goodWork(600), recent: goodWork(20), since };
    const report = { ...this.#identity, window, change: change.index, used, uptimeMs: 3_600_000, counters };
    await call(this.url, { 'x-api-key': this.apiKey }, '/v1/watch/counters', report);
  }

  #read(text: string): void {
    const events = (this.#rest + text).split('\n\n');
    this.#rest = events.pop() ?? '';
    for (const event of events) {
      if (event.includes('event: change\n')) this.changedAt = performance.now();
      else if (event.includes('event: candidates\n')) this.onOpened(this);
      else if (event.includes('event: health\n')) {
        this.window = (JSON.parse(event.slice(event.indexOf('{'))) as HealthEventDto).window;
        this.#offeredAt = performance.now();
      }
    }
  }
}

let writeCount = 0;

/** Returns the log index. */
async function write({ url, configs, authorization }: Target, key: string): Promise<number> {
  const body = { content: sampleConfig(++writeCount) };
  const reply = await send(url, {
    method: 'PUT',
    path: `${configs}/${key}`,
    body,
    headers: { authorization, 'if-match': '*' },
    timeoutMs: 60_000,
  });
  if (reply.type !== 'response' || reply.status !== 200) throw new Error(`${key}: ${replyText(reply)}`);
  return Number(reply.body['modIndex']);
}

/** Writes to other configs of the watched project. */
async function measureWrites({ target }: Side): Promise<number> {
  const firstCount = writeCount;
  const startedAt = performance.now();
  const writers = Array.from({ length: writerCount }, async (_, n) => {
    while (performance.now() - startedAt < turnMs) await write(target, `config-${n + 1}`);
  });
  await Promise.all(writers);
  return ((writeCount - firstCount) * 1_000) / (performance.now() - startedAt);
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
    instances = await openClients(
      streamCount,
      (n) =>
        new Promise<Instance>(
          (resolve) => new Instance(cluster.urls[n % cluster.urls.length]!, target.apiKey, n, resolve),
        ),
    );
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
