import { loadavg } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { parseOffers } from '../../libs/client/src/rollouts/rollout-offer';
import { eventually } from '../support/common/eventually';
import type { NodeProcess } from '../support/node/node-process';
import { openClients } from './bare-clients';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { prepareTarget, sampleConfig, type Target } from './http-target';
import { printTable, quantilesOf } from './load-run';
import { call, coresDuring, cpuMicrosecondsOf, goodWork, totalOf } from './report-load';
import { RolloutStream } from './rollout-stream';

/**
 * Measures a rollout in its last stage, in which every stream on three nodes holds the candidate: the CPU time of the
 * nodes while it runs, and the time from sending a halt until each holder has it. The instances are bare sockets that
 * report as the library does. `npm run bench -- rollouts [streams apps halts seconds]`
 * With 0 seconds, it measures only the halts.
 */
const [streamCount = 10_000, appCount = 1, halts = 20, seconds = 30] = process.argv.slice(2).map(Number);
const stages = [{ percent: 100, seconds: 3_600 }];
/** The interval at which `cg` follows a rollout. */
const statusIntervalMs = 1_000;

const openStreams = (urls: readonly string[], apiKey: string): Promise<readonly RolloutStream[]> =>
  openClients(streamCount, (n) => {
    const identity = { app: `app-${n % appCount}`, instance: `pod-${n}`, client: n.toString(16).padStart(16, '0') };
    return RolloutStream.open(urls[n % urls.length] ?? '', apiKey, identity);
  });

/** Sends the health reports of the instances that the rollout has picked, spread over the report interval. */
function startReports(streams: readonly RolloutStream[], apiKey: string): { count: number; stop(): Promise<void> } {
  const startedAt = performance.now();
  let isStopped = false;
  const loops = streams.flatMap(({ url, identity, candidates }) => {
    const [offer] = parseOffers(candidates, identity).offers;
    if (!offer?.reportMs) return [];
    const { id: rollout, attempt, reportMs } = offer;
    return (async () => {
      for (await wait(Math.random() * reportMs); ; await wait(reportMs)) {
        if (isStopped) return;
        const uptimeMs = Math.floor(performance.now() - startedAt);
        const report = { ...identity, rollout, attempt, status: 'healthy', used: true, uptimeMs, healthyMs: uptimeMs };
        const counters = { before: goodWork(600), since: goodWork(Math.floor(uptimeMs / 1_000)) };
        await call(url, { 'x-api-key': apiKey }, '/v1/watch/health', { ...report, counters });
      }
    })();
  });
  return {
    count: loops.length,
    async stop() {
      isStopped = true;
      await Promise.all(loops);
    },
  };
}

class Measurement {
  #change = {};
  #path = '';

  constructor(
    private readonly target: Target,
    /** The leader comes first. */
    private readonly nodes: readonly NodeProcess[],
    private readonly streams: readonly RolloutStream[],
  ) {}

  async openRequest(): Promise<void> {
    const projectId = this.target.configs.split('/')[3];
    const item = { projectId, key: 'config-0', operation: 'update', content: sampleConfig(1), expectedVersion: 1 };
    const { id, hash } = await this.#call('/v1/requests', { title: 'Bench', items: [item], stages });
    this.#change = { requestId: id, hash };
    this.#path = `/v1/rollouts/${String(id)}`;
  }

  async printCpu(): Promise<void> {
    const idle = () => wait(seconds * 1_000);
    let statusReads = 0;
    const follow = async (): Promise<void> => {
      for (const end = performance.now() + seconds * 1_000; performance.now() < end; await wait(statusIntervalMs)) {
        await this.#call(this.#path);
        statusReads += 1;
      }
    };
    // Lets the nodes collect the garbage of opening the streams, and later compile the code for reports.
    await wait(10_000);
    const without = await coresDuring(this.nodes, idle);
    await this.#start();
    const reports = startReports(this.streams, this.target.apiKey);
    await wait(10_000);
    const firstIndex = await this.#commitIndex();
    const running = await coresDuring(this.nodes, idle);
    const followed = await coresDuring(this.nodes, follow);
    const entryCount = (await this.#commitIndex()) - firstIndex;
    const { state, reason } = await this.#call(this.#path);
    if (state !== 'running') throw new Error(`the rollout did not keep running: ${String(reason)}`);
    await this.#halt();
    await reports.stop();
    const row = (name: string, cores: readonly number[]): readonly string[] => [
      name,
      ...[...cores, totalOf(cores), totalOf(cores) - totalOf(without)].map((value) => value.toFixed(3)),
    ];
    printTable(
      ['cores', 'leader', 'follower', 'follower', 'total', 'added'],
      [
        row('no rollout', without),
        row(`a rollout, ${reports.count} instances report`, running),
        row(`the same, with ${statusReads} status reads in ${seconds} s`, followed),
      ],
    );
    process.stdout.write(`The running rollout wrote ${entryCount} log entries in ${2 * seconds} s.\n`);
  }

  async printHalts(): Promise<void> {
    const rounds: ((q: number) => number)[] = [];
    let cpuMs = 0;
    const stops: Promise<void>[] = [];
    let reporters = 0;
    for (let round = 0; round < halts; round++) {
      await this.#start();
      const reports = startReports(this.streams, this.target.apiKey);
      reporters = reports.count;
      await wait(1_000);
      const before = totalOf(this.nodes.map(cpuMicrosecondsOf));
      const sentAt = await this.#halt();
      cpuMs += (totalOf(this.nodes.map(cpuMicrosecondsOf)) - before) / 1_000;
      rounds.push(quantilesOf(this.streams.map(({ receivedAt }) => receivedAt - sentAt)));
      stops.push(reports.stop());
    }
    await Promise.all(stops);
    const rows = [0.5, 0.99, 1].map((share) => {
      const times = quantilesOf(rounds.map((quantile) => quantile(share)));
      return [`${share * 100}% of the holders`, ...[0, 0.5, 1].map((q) => times(q).toFixed(0))];
    });
    printTable(
      [`ms until a halt has reached (${halts} halts, ${reporters} holders report)`, 'best', 'median', 'worst'],
      rows,
    );
    process.stdout.write(`A halt takes ${(cpuMs / halts).toFixed(0)} ms of CPU time, in all nodes together.\n`);
  }

  async #commitIndex(): Promise<number> {
    return Number((await this.#call('/v1/cluster'))['commitIndex']);
  }

  async #start(): Promise<void> {
    await this.#call('/v1/rollouts', this.#change);
    await eventually('all streams have the candidate', () => this.streams.every(({ isOffered }) => isOffered));
  }

  /** Returns when the halt was sent. */
  async #halt(): Promise<number> {
    const sentAt = performance.now();
    await this.#call(`${this.#path}/halt`, {});
    await eventually('no stream has the candidate', () => !this.streams.some(({ isOffered }) => isOffered));
    return sentAt;
  }

  /** Requests go to a follower, which is the slower case. */
  #call(path: string, body?: object) {
    return call(this.nodes[1]?.url ?? '', { authorization: this.target.authorization }, path, body);
  }
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const cluster = await BenchCluster.start(directory);
  let streams: readonly RolloutStream[] = [];
  try {
    const target = await prepareTarget(cluster.nodes[0] as NodeProcess, 1);
    streams = await openStreams(cluster.urls, target.apiKey);
    const leader = await cluster.leader(target.authorization);
    const measurement = new Measurement(target, [leader, ...cluster.nodes.filter((node) => node !== leader)], streams);
    await measurement.openRequest();
    process.stdout.write(`${streamCount} streams of ${appCount} apps on three nodes\n`);
    if (seconds > 0) await measurement.printCpu();
    await measurement.printHalts();
    process.stdout.write(`Load average ${loadavg()[0]?.toFixed(1)}.\n`);
  } finally {
    for (const { socket } of streams) socket.destroy();
    await cluster.stop();
  }
}

void main();
