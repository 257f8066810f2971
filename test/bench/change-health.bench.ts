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
import { printTable, quantilesOf } from './load-run';
import { call, coresDuring, goodWork, totalOf } from './report-load';

/**
 * Compares three nodes that have an open window with three that run with CHANGE_HEALTH=false. Each side runs twice,
 * in an order that cancels a drift of the machine. `npm run bench -- change-health [streams seconds]`
 */
const [streamCount = 4_000, seconds = 10] = process.argv.slice(2).map(Number);
const appCount = 20;
const writerCount = 16;
const watchedKey = 'config-0';

interface Result {
  readonly reporters: number;
  readonly writesPerSecond: number;
  readonly deliveryMs: number;
  readonly cores: number;
}

/** A bare socket that watches one config, and reports as the library does. */
class Instance {
  readonly socket: Socket;
  window: HealthEventDto['window'] = null;
  changedAt = 0;
  readonly #identity: Readonly<Record<'app' | 'instance' | 'client', string>>;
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

  async reportUntilClosed(): Promise<void> {
    const startedAt = performance.now();
    await wait(Math.random() * reportMs);
    while (this.window && !this.socket.destroyed) {
      const { id: window, change, keys: used } = this.window;
      const since = goodWork(Math.floor((performance.now() - startedAt) / 1_000));
      const counters = { before: goodWork(600), recent: goodWork(20), since };
      const report = { ...this.#identity, window, change: change.index, used, uptimeMs: 3_600_000, counters };
      await Promise.all([call(this.url, { 'x-api-key': this.apiKey }, '/v1/watch/counters', report), wait(reportMs)]);
    }
  }

  #read(text: string): void {
    const events = (this.#rest + text).split('\n\n');
    this.#rest = events.pop() ?? '';
    for (const event of events) {
      if (event.includes('event: change\n')) this.changedAt = performance.now();
      else if (event.includes('event: candidates\n')) this.onOpened(this);
      else if (event.includes('event: health\n'))
        this.window = (JSON.parse(event.slice(event.indexOf('{'))) as HealthEventDto).window;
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
async function measureWrites(target: Target): Promise<number> {
  const firstCount = writeCount;
  const startedAt = performance.now();
  const writers = Array.from({ length: writerCount }, async (_, n) => {
    while (performance.now() - startedAt < seconds * 1_000) await write(target, `config-${n + 1}`);
  });
  await Promise.all(writers);
  return ((writeCount - firstCount) * 1_000) / (performance.now() - startedAt);
}

/** Returns the median time from sending a change until the last instance has it. */
async function measureDelivery(target: Target, instances: readonly Instance[]): Promise<number> {
  const times: number[] = [];
  const endsAt = performance.now() + seconds * 1_000;
  while (performance.now() < endsAt) {
    const sentAt = performance.now();
    await write(target, watchedKey);
    await eventually('all instances have the change', () => instances.every(({ changedAt }) => changedAt > sentAt));
    times.push(Math.max(...instances.map(({ changedAt }) => changedAt)) - sentAt);
  }
  return quantilesOf(times)(0.5);
}

async function requireMeasuredWork({ url, authorization }: Target, index: number): Promise<void> {
  await eventually('the leader has counted the reports', async (seen) => {
    const { items } = await call(url, { authorization }, `/v1/activity?index=${index}`);
    return (seen((items as ActivityDto[])[0]?.health)?.healthyMs ?? 0) > 0;
  });
}

async function measure(isEnabled: boolean): Promise<Result> {
  const cluster = await BenchCluster.start(createBenchDirectory(), { CHANGE_HEALTH: String(isEnabled) });
  let instances: readonly Instance[] = [];
  let reports: Promise<unknown> | undefined;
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
    const index = await write(target, watchedKey);
    if (isEnabled) await eventually('a window is open', () => instances.some(({ window }) => window));
    await wait(1_500);
    const reporters = instances.filter(({ window }) => window);
    reports = Promise.all(reporters.map((reporter) => reporter.reportUntilClosed()));

    const deliveryMs = await measureDelivery(target, instances);
    const writesPerSecond = await measureWrites(target);
    // Lets the databases catch up.
    await wait(2_000);
    const cores = totalOf(await coresDuring(cluster.nodes, () => wait(seconds * 1_000)));
    if (isEnabled) await requireMeasuredWork(target, index);
    return { reporters: reporters.length, writesPerSecond, deliveryMs, cores };
  } finally {
    for (const { socket } of instances) socket.destroy();
    await reports;
    await cluster.stop();
  }
}

async function main(): Promise<void> {
  const off: Result[] = [];
  const on: Result[] = [];
  for (const side of [off, on, on, off]) side.push(await measure(side === on));
  const mean = (results: readonly Result[], field: keyof Result): number =>
    totalOf(results.map((result) => result[field])) / results.length;
  const cells = (field: keyof Result, digits: number): readonly string[] =>
    [off, on].map((results) => results.map((result) => result[field].toFixed(digits)).join(', '));
  const writeSpeed = mean(on, 'writesPerSecond') / mean(off, 'writesPerSecond');
  const deliverySpeed = mean(off, 'deliveryMs') / mean(on, 'deliveryMs');
  printTable(
    [`${streamCount} streams, ${mean(on, 'reporters')} report`, 'turned off', 'with a window', 'result'],
    [
      ['writes a second', ...cells('writesPerSecond', 0), `${writeSpeed.toFixed(2)} of the speed`],
      ['ms until all have a change', ...cells('deliveryMs', 1), `${deliverySpeed.toFixed(2)} of the speed`],
      ['cores without writes', ...cells('cores', 3), `${(mean(on, 'cores') - mean(off, 'cores')).toFixed(3)} added`],
    ],
  );
  process.stdout.write(`Load average ${loadavg()[0]?.toFixed(1)}.\n`);
}

void main();
