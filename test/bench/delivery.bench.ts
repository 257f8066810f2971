import { ok } from 'node:assert';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startConsul } from '../interop/tools/consul';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { Program } from '../support/processes/program';
import { openClients, rawRequest, Watcher } from './bare-clients';
import { BenchCluster } from './bench-cluster';
import { createBenchDirectory } from './bench-directory';
import { cpuTime } from './cpu-time';
import { EtcdCluster } from './etcd-cluster';
import { json, password, prepareTarget, sampleConfig } from './http-target';
import { median, printTable, quantilesOf } from './load-run';

/**
 * Measures the time from sending a write until the watchers have it, in rounds that alternate between a bare loop of
 * socket writes, this server, Consul and etcd. `npm run bench -- delivery [watchers rounds nodes]`
 * With 3 nodes, this server and etcd run as clusters.
 */
const [watcherCount = 4_000, rounds = 25, nodeCount = 1] = process.argv.slice(2).map(Number);
const warmUpRounds = 5;
const stops: (() => unknown)[] = [() => Program.stopAll()];

interface Server {
  readonly name: string;
  readonly urls: readonly string[];
  readonly pids: readonly number[];
  readonly watchRequest: string;
  readonly write: (value: string) => Promise<unknown>;
  /** Returns the value as watchers receive it. */
  readonly encode?: (value: string) => string;
  /** Returns the request that long-polling watchers send before each change. */
  readonly nextPoll?: () => Promise<string>;
}

async function call(url: string, init?: RequestInit): Promise<Headers> {
  const response = await fetch(url, init);
  ok(response.ok, `${url}: ${response.status} ${await response.text()}`);
  return response.headers;
}

async function startBareLoop(): Promise<Server> {
  const program = new Program(process.execPath, [join(__dirname, 'bare-loop-server.js')]);
  await program.untilPrinted('\n');
  const url = program.output.trim();
  const write = (body: string) => call(url, { method: 'PUT', body });
  return { name: 'bare loop', urls: [url], pids: [program.pid ?? 0], watchRequest: rawRequest('GET /'), write };
}

async function startNodes(directory: string): Promise<Server> {
  const variables = { ADMIN_PASSWORD: password, LOG_LEVEL: 'info', NODE_OPTIONS: process.env.SERVER_OPTIONS ?? '' };
  const nodes =
    nodeCount === 3
      ? (await BenchCluster.start(directory)).nodes
      : [await NodeProcess.on(join(directory, 'node'), variables)];
  stops.push(() => Promise.all(nodes.map((node) => node.stop())));
  for (const node of nodes) if (!node.isRunning) await node.start();
  const { url, configs, apiKey, authorization } = await prepareTarget(nodes[0] as NodeProcess, 1);
  const headers = { ...json, authorization, 'if-match': '*' };
  return {
    name: 'Config Guardian',
    urls: nodes.map((node) => node.url),
    pids: nodes.map(({ pid }) => pid),
    watchRequest: rawRequest(`GET /v1/watch/${apiKey}?keys=config-0`),
    write: (value) => call(`${url}${configs}/config-0`, { method: 'PUT', headers, body: `{"content":${value}}` }),
  };
}

async function startConsulKv(): Promise<Server> {
  const { url, program } = await startConsul(`limits { http_max_conns_per_client = ${watcherCount + 100} }`);
  const path = '/v1/kv/config-0?raw';
  const write = (body: string) => call(url + path, { method: 'PUT', body });
  await write('{}');
  const nextPoll = async () => rawRequest(`GET ${path}&index=${(await call(url + path)).get('x-consul-index')}`);
  const watchRequest = rawRequest(`GET ${path}`);
  return { name: 'Consul, blocking queries', urls: [url], pids: [program.pid ?? 0], watchRequest, write, nextPoll };
}

async function startEtcd(directory: string): Promise<Server> {
  const etcd = await EtcdCluster.start(directory, { members: nodeCount });
  stops.push(() => etcd.stop());
  const [{ urls, pids }, key] = [etcd, btoa('config-0')];
  const watchRequest = rawRequest('POST /v3/watch', JSON.stringify({ create_request: { key } }));
  const write = (value: string) =>
    call(`${urls[0]}/v3/kv/put`, { method: 'POST', body: JSON.stringify({ key, value: btoa(value) }) });
  return { name: 'etcd, JSON watch', urls, pids, watchRequest, write, encode: btoa };
}

const cpuMsOf = ({ pids }: Server): number => pids.reduce((sum, pid) => sum + cpuTime(pid).own / 1_000, 0);

async function isIdle(server: Server): Promise<boolean> {
  const before = cpuMsOf(server);
  await wait(100);
  return cpuMsOf(server) - before <= 10;
}

type Round = Readonly<Record<'p50' | 'p99' | 'cpuMs', number>>;

async function deliver(server: Server, watchers: readonly Watcher[], value: string): Promise<Round> {
  const [expected, poll] = [server.encode?.(value) ?? value, await server.nextPoll?.()];
  for (const watcher of watchers) {
    watcher.expect(expected);
    if (poll) watcher.socket.write(poll);
  }
  await eventually(`${server.name} is idle`, () => isIdle(server));
  const [cpuBefore, sentAt] = [cpuMsOf(server), performance.now()];
  await server.write(value);
  await eventually(`${server.name} has delivered`, () => watchers.every(({ receivedAt }) => receivedAt), 30_000);
  const quantile = quantilesOf(watchers.map(({ receivedAt = NaN }) => receivedAt - sentAt));
  return { p50: quantile(0.5), p99: quantile(0.99), cpuMs: cpuMsOf(server) - cpuBefore };
}

function summarize(results: readonly Round[], baseline: readonly Round[] = []): readonly string[] {
  const medians = (['p50', 'p99'] as const).map((name) => median(results.map((round) => round[name])));
  const meanCpuMs = results.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / rounds;
  const ratio = quantilesOf(results.map(({ p99 }, round) => p99 / (baseline[round]?.p99 ?? NaN)));
  return [...[...medians, meanCpuMs].map((ms) => ms.toFixed(0)), ...[0.5, 0.25, 0.75].map((q) => ratio(q).toFixed(2))];
}

async function main(): Promise<void> {
  ok(EtcdCluster.isInstalled(), 'etcd is not on the PATH. Install it (Debian: apt-get install etcd-server).');
  const directory = createBenchDirectory();
  const runs: { server: Server; watchers: readonly Watcher[]; results: Round[] }[] = [];
  for (const start of [startBareLoop, startNodes, startConsulKv, startEtcd]) {
    const server = await start(directory);
    const { urls, watchRequest } = server;
    const watchers = await openClients(watcherCount, (n) => Watcher.open(urls[n % urls.length] ?? '', watchRequest));
    stops.push(() => watchers.forEach(({ socket }) => socket.destroy()));
    runs.push({ server, watchers, results: [] });
  }
  for (let round = 1; round <= warmUpRounds + rounds; round++)
    for (const { server, watchers, results } of runs) {
      const result = await deliver(server, watchers, JSON.stringify(sampleConfig(round)));
      if (round > warmUpRounds) results.push(result);
    }
  printTable(
    [`${watcherCount} watchers`, '50% ms', '99% ms', 'server CPU ms', '99% / bare loop', 'quartile 1', 'quartile 3'],
    runs.map(({ server, results }) => [server.name, ...summarize(results, runs[0]?.results)]),
  );
}

void main().finally(async () => {
  for (const stop of stops.toReversed()) await stop();
});
