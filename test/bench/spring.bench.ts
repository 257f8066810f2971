import { execFileSync } from 'node:child_process';
import { deepStrictEqual } from 'node:assert';
import { mkdirSync, writeFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { effectiveProperties, type SpringEnvironment } from '@config-guardian/protocols';
import { stringify } from 'yaml';
import { startSpringConfigServer } from '../interop/tools/spring-config-server';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { password, prepareTarget, sampleConfig } from './http-target';
import { printTable, median } from './load-run';
import { closedLoop, generator, type ReadLoad, type ReadStats } from './read-load';

/**
 * Compares one node with Spring Cloud Config Server on its git and native backends, with the same configs and request,
 * interleaved in one run. Needs Java and Maven.
 * `npm run bench -- spring [--warm-up 120 --rounds 5 --seconds 5 --connections 16]`
 */
const { values: options } = parseArgs({
  options: {
    'warm-up': { type: 'string', default: '120' },
    rounds: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '5' },
    connections: { type: 'string', default: '16' },
  },
});
const connections = Number(options.connections);
const path = '/orders/docker';

/** Ten applications and the shared files, each with a profile. The request has four of them as its sources. */
const configs = Object.fromEntries(
  ['application', 'orders', ...Array.from({ length: 9 }, (_, n) => `service${n}`)]
    .flatMap((name) => [name, `${name}-docker`])
    .map((key, n) => [key, { ...sampleConfig(n), [`module${n}`]: sampleConfig(n + 1) }]),
);

interface Server {
  readonly name: string;
  readonly load: ReadLoad;
  readonly rounds: ReadStats[];
  readonly stop: () => Promise<unknown>;
}

const print = (line: string): void => void process.stdout.write(`${line}\n`);

async function startNode(directory: string): Promise<Server> {
  const node = await NodeProcess.on(join(directory, 'node'), { ADMIN_PASSWORD: password, LOG_LEVEL: 'info' });
  await node.start();
  const { apiKey } = await prepareTarget(node, 0, configs);
  const load = { url: `${node.url}/spring${path}`, authorization: `Basic ${btoa(`user:${apiKey}`)}`, pids: [node.pid] };
  return { name: 'one node, linearizable', load, rounds: [], stop: () => node.stop() };
}

/** The server has no password and its repository has no remote to fetch from, which both favor it. */
async function startSpring(parent: string, backend: 'git' | 'native'): Promise<Server> {
  const directory = join(parent, backend);
  mkdirSync(directory);
  for (const [key, content] of Object.entries(configs))
    writeFileSync(join(directory, `${key}.yml`), stringify(content));
  if (backend === 'git')
    for (const args of [
      'init -qb main',
      'add .',
      '-c user.name=bench -c user.email=bench@example.com commit -qm configs',
    ])
      execFileSync('git', args.split(' '), { cwd: directory });
  const server = await startSpringConfigServer({ directory, backend, jvmFlags: [] });
  const load = { url: server.url + path, pids: [server.program.pid!] };
  return { name: `Spring Cloud Config Server, ${backend}`, load, rounds: [], stop: () => server.stop() };
}

async function readProperties({ load: { url, authorization } }: Server) {
  const response = await fetch(url, { headers: authorization === undefined ? {} : { authorization } });
  if (!response.ok) throw new Error(`GET ${url}: ${response.status}`);
  return effectiveProperties((await response.json()) as SpringEnvironment);
}

async function measure(node: Server, others: readonly Server[]): Promise<void> {
  const properties = await readProperties(node);
  for (const other of others) deepStrictEqual(await readProperties(other), properties);
  print(`All servers return the same ${properties.size} properties. Warming up with ${generator}.`);
  const warmUpSeconds = Number(options['warm-up']);
  for (const { name, load } of others) {
    const { perSecond } = await closedLoop(load, connections, warmUpSeconds);
    print(`${name}: warmed up with ${(perSecond * warmUpSeconds).toFixed(0)} requests`);
  }
  await closedLoop(node.load, connections, Number(options.seconds));
  for (let round = 1; round <= Number(options.rounds); round++) {
    for (const { load, rounds } of [node, ...others])
      rounds.push(await closedLoop(load, connections, Number(options.seconds)));
    // A rate that still rises from round to round shows that the JVM needs a longer warm-up.
    const rates = [node, ...others].map(({ rounds }) => rounds.at(-1)!.perSecond.toFixed(0));
    print(`round ${round}: ${rates.join(', ')} per second (load average ${loadavg()[0]!.toFixed(1)})`);
  }
}

function report(node: Server, others: readonly Server[]): void {
  printTable(
    ['server', 'per second', 'p50 ms', 'p99 ms', 'server CPU µs', 'errors'],
    [node, ...others].map(({ name, rounds }) => [
      name,
      ...(['perSecond', 'p50', 'p99', 'serverCpu'] as const).map((stat) =>
        median(rounds.map((round) => round[stat])).toFixed(1),
      ),
      String(rounds.reduce((sum, { errors }) => sum + errors, 0)),
    ]),
  );
  for (const { name, rounds } of others) {
    const byRate = median(rounds.map((other, n) => node.rounds[n]!.perSecond / other.perSecond));
    const byCpu = median(rounds.map((other, n) => other.serverCpu / node.rounds[n]!.serverCpu));
    print(`${node.name} / ${name}: ${byRate.toFixed(1)} by rate (target 10), ${byCpu.toFixed(1)} by server CPU time`);
  }
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const node = await startNode(directory);
  const others: Server[] = [];
  try {
    for (const backend of ['git', 'native'] as const) others.push(await startSpring(directory, backend));
    await measure(node, others);
    report(node, others);
  } finally {
    await Promise.all([node, ...others].map((server) => server.stop()));
  }
}

void main();
