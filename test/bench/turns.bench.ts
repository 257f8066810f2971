import type { Socket } from 'node:net';
import { loadavg } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { connectBare, openClients } from './bare-clients';
import { watchedKey, write } from './health-instances';
import { prepareTarget, type Target } from './http-target';
import { median, printTable, quantilesOf } from './load-run';
import { closedLoop, generator } from './read-load';
import { call } from './report-load';

/**
 * Restarts one app in turns of 25% on three nodes, and compares the leader's reads meanwhile with those just before.
 * `npm run bench -- turns [agents rounds]`
 */
const [agentCount = 1_000, rounds = 5] = process.argv.slice(2).map(Number);
/** A drain of 10 s and a start of 8 s, with as much spread as the interval of the agent's probes. */
const drawRestartMs = (): number => 18_000 + 2_000 * Math.random();
/** It covers the second half of one wave of restarts, a complete handover, and the first half of the next wave. */
const readSeconds = 19;
const readConnections = 32;

interface Round {
  /** From sending each result to the grant of the turn that it frees. */
  readonly handoversMs: readonly number[];
  readonly readsBefore: number;
  readonly readsDuring: number;
}

/** Sends the requests of an agent, without a service. */
class Agent {
  readonly #identity: Readonly<Record<'app' | 'instance' | 'client', string>>;
  socket: Socket | undefined;

  constructor(
    private readonly url: string,
    private readonly apiKey: string,
    number: number,
  ) {
    this.#identity = { app: 'web', instance: `pod-${number}`, client: String(number) };
  }

  connect(): Promise<this> {
    const names = Object.entries(this.#identity).map(([name, value]) => `X-Config-${name}: ${value}\r\n`);
    return new Promise((resolve) => {
      this.socket = connectBare(this.url, () => resolve(this));
      this.socket.write(
        `GET /v1/watch?keys=${watchedKey} HTTP/1.1\r\nHost: node\r\nX-API-Key: ${this.apiKey}\r\n` +
          `X-Config-Turns: 1\r\n${names.join('')}\r\n`,
      );
    });
  }

  async restart(index: number, times: { readonly granted: number[]; readonly ended: number[] }): Promise<void> {
    const values = { command: 'web', index };
    await wait(1_000 * Math.random());
    await this.#post('applied', { index: index - 1, unreadKeys: [watchedKey] });
    const ask = { ...values, keys: [watchedKey], maxUnavailable: '25%' };
    let isGranted = false;
    while (!isGranted) isGranted = (await this.#post('turns', ask))['status'] === 'granted';
    times.granted.push(performance.now());
    await wait(drawRestartMs());
    times.ended.push(performance.now());
    await this.#post('turns/results', { ...values, result: 'healthy', serviceUptimeMs: 8_000 });
    await this.#post('applied', { index });
  }

  #post(route: string, fields: object): ReturnType<typeof call> {
    return call(this.url, { 'x-api-key': this.apiKey }, `/v1/watch/${route}`, { ...this.#identity, ...fields });
  }
}

async function measureReads({ url, apiKey, pid }: Target): Promise<number> {
  const load = { url: `${url}/v1/read/${apiKey}/${watchedKey}`, pids: [pid] };
  const { perSecond, errors } = await closedLoop(load, readConnections, readSeconds);
  if (errors > 0) throw new Error(`${errors} reads failed.`);
  return perSecond;
}

async function runRound(target: Target, agents: readonly Agent[]): Promise<Round> {
  const readsBefore = await measureReads(target);
  const index = await write(target, watchedKey);
  const times = { granted: [] as number[], ended: [] as number[] };
  const [readsDuring] = await Promise.all([
    // The first restart and its trial take 30 s.
    wait(40_000).then(() => measureReads(target)),
    ...agents.map((agent) => agent.restart(index, times)),
  ]);
  // The first result frees a quarter of the turns, and each later one frees the next.
  const limit = Math.floor(agents.length / 4);
  const handoversMs = times.granted.slice(limit + 1).map((at, position) => at - times.ended[position + 1]!);
  if (handoversMs.some((ms) => ms < 0)) throw new Error(`More than ${limit} agents held a turn at once.`);
  return { handoversMs, readsBefore, readsDuring };
}

function print(results: readonly Round[]): void {
  const handover = quantilesOf(results.flatMap(({ handoversMs }) => handoversMs));
  const ratio = quantilesOf(results.map(({ readsBefore, readsDuring }) => readsDuring / readsBefore));
  printTable(
    [`${agentCount} agents`, 'median', 'p25', 'p75', 'max'],
    [
      ['handover, ms', ...[0.5, 0.25, 0.75, 1].map((share) => handover(share).toFixed(0))],
      ['relative read rate', ...[0.5, 0.25, 0.75, 1].map((share) => ratio(share).toFixed(2))],
    ],
  );
  const reads = median(results.map(({ readsBefore }) => readsBefore)).toFixed(0);
  process.stdout.write(`${reads} reads a second from ${generator}. Load average ${loadavg()[0]?.toFixed(1)}.\n`);
}

async function main(): Promise<void> {
  const cluster = await BenchCluster.start(createBenchDirectory(), {});
  let agents: readonly Agent[] = [];
  try {
    const prepared = await prepareTarget(cluster.nodes[0]!, 1);
    const { url, pid } = await cluster.leader(prepared.authorization);
    const target = { ...prepared, url, pid };
    const { urls } = cluster;
    agents = await openClients(agentCount, (n) => new Agent(urls[n % urls.length]!, target.apiKey, n).connect());
    await measureReads(target);
    const results: Round[] = [];
    for (let round = 0; round < rounds; round++) results.push(await runRound(target, agents));
    print(results);
  } finally {
    for (const { socket } of agents) socket?.destroy();
    await cluster.stop();
  }
}

void main();
