import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ReleasedBuild } from '../cluster/builds/released-build';
import { buildRelease, releasedBuilds } from '../cluster/builds/released-build';
import { NodeProcess } from '../support/node-process';
import { flagServer } from './client-flag-server';
import { connections, HttpLoads } from './http-loads';
import type { Target } from './http-target';
import { json, password, prepareTarget } from './http-target';
import type { LoadStats } from './load-run';
import { printTable, quantilesOf } from './load-run';
import { measureClient } from './measure-client';

/**
 * Compares the cost of a request in the current build with a release, by default the first. The builds alternate in one
 * run, so that background load affects both equally. `npm run bench -- releases [rounds seconds release load]`
 *
 * The load `library` compares `get` of the client library instead (release 0.2.0 or later).
 */
const [rounds = 7, seconds = 3] = process.argv.slice(2, 4).map(Number);
const [release = '0.1.0', onlyLoad] = process.argv.slice(4);
/** The JIT compiler needs a number of requests rather than time, so a busy machine warms up for longer. */
const warmUpRequests = 20_000;
const webhookLoad = 'config update, with a webhook';

const loads: Readonly<Record<string, (loads: HttpLoads, target: Target) => Promise<LoadStats>>> = {
  'read of a config': (all, { apiKey }) => all.get(`/v1/read/${apiKey}/config-1`),
  'read of a project': (all, { apiKey }) => all.get(`/v1/read/${apiKey}`),
  'config update': (all) => all.updates(),
  [webhookLoad]: (all) => all.updates(),
  'admin API, 25% updates': (all) => all.mixed(),
};

async function startNode(directory: string, script?: string): Promise<{ node: NodeProcess; target: Target }> {
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', LOG_LEVEL: 'info' };
  const node = await NodeProcess.on(directory, { ...variables, WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' }, script);
  await node.start();
  return { node, target: await prepareTarget(node, connections) };
}

/** Starts a local webhook receiver that subscribes to every change in the project. */
async function startReceiver({
  url,
  configs,
  authorization,
}: Target): Promise<{ deliveryCount: () => number; close: () => void }> {
  let deliveryCount = 0;
  const receiver = createServer((request, response) => {
    deliveryCount += 1;
    request.resume().on('end', () => response.end());
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => receiver.once('listening', resolve));
  const body = JSON.stringify({ url: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/` });
  const project = configs.replace('/configs', '');
  const response = await fetch(`${url}${project}/webhooks`, {
    method: 'POST',
    headers: { ...json, authorization },
    body,
  });
  if (response.status !== 201)
    throw new Error(`could not create the webhook: ${response.status} ${await response.text()}`);
  return { deliveryCount: () => deliveryCount, close: () => void receiver.close().closeAllConnections() };
}

/** Each connection may start with one version conflict, which the previous run caused. */
function requireSuccess(stats: LoadStats): LoadStats {
  if (stats.errors === 0 && stats.refused <= connections) return stats;
  throw new Error(`${stats.errors} requests failed, and ${stats.refused} were rejected`);
}

function formatRatios(ratios: readonly number[]): string {
  const quantile = quantilesOf(ratios);
  return `${quantile(0.5).toFixed(2)} (${quantile(0.25).toFixed(2)} to ${quantile(0.75).toFixed(2)})`;
}

async function compareLibraries(directory: string): Promise<void> {
  buildRelease(release as ReleasedBuild, directory);
  const [released = '', current = ''] = [join(directory, release), process.cwd()].map((checkout, n) => {
    const folder = join(directory, `service-${n}`);
    mkdirSync(join(folder, 'node_modules', '@config-guardian'), { recursive: true });
    symlinkSync(join(checkout, 'dist', 'libs', 'client'), join(folder, 'node_modules', '@config-guardian', 'client'));
    return folder;
  });
  const rows: string[][] = [];
  for (const hasRollout of [false, true]) {
    const server = createServer(flagServer({ hasRollout })).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const [before, after]: [number[], number[]] = [[], []];
    const sides = [[released, before] as const, [current, after] as const];
    for (let round = 0; round < rounds; round++)
      for (const [folder, times] of round % 2 === 0 ? sides : sides.toReversed())
        times.push((await measureClient('ours', url, folder)).lookUpNs);
    server.close().closeAllConnections();
    rows.push([
      hasRollout ? 'get, while holding a candidate' : 'get',
      formatRatios(after.map((ns, round) => ns / (before[round] as number))),
      ...[before, after].map((times) => quantilesOf(times)(0.5).toFixed(0)),
    ]);
  }
  printTable([`current / ${release}: median (quartiles)`, 'CPU', `${release}, ns`, 'current, ns'], rows);
}

async function main(): Promise<void> {
  if (!(release in releasedBuilds))
    throw new Error(`Unknown release ${release}. Use one of ${Object.keys(releasedBuilds).join(', ')}.`);
  const names = [...Object.keys(loads), 'library'];
  if (onlyLoad !== undefined && !names.includes(onlyLoad))
    throw new Error(`Unknown load ${onlyLoad}. Use one of: ${names.join('; ')}.`);
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-bench-'));
  try {
    if (onlyLoad === 'library') return await compareLibraries(directory);
    const released = await startNode(join(directory, 'released'), buildRelease(release as ReleasedBuild, directory));
    const current = await startNode(join(directory, 'today'));
    const withWebhook = await startNode(join(directory, 'heard'));
    const receiver = await startReceiver(withWebhook.target);
    const rows: string[][] = [];
    for (const [name, run] of Object.entries(loads)) {
      if (name !== (onlyLoad ?? name)) continue;
      const sides = [released, name === webhookLoad ? withWebhook : current].map(({ target }) => {
        const httpLoads = new HttpLoads(target, seconds);
        return { run: () => run(httpLoads, target), stats: [] as LoadStats[] };
      });
      for (const side of sides)
        for (let count = 0; count < warmUpRequests;) count += requireSuccess(await side.run()).perSecond * seconds;
      for (let round = 0; round < rounds; round++)
        // The order alternates, because each run competes with the background work that the previous one left.
        for (const side of round % 2 === 0 ? sides : sides.toReversed())
          side.stats.push(requireSuccess(await side.run()));
      const [before = [], after = []] = sides.map(({ stats }) => stats);
      const medianRatio = (value: (stats: LoadStats) => number): string =>
        formatRatios(after.map((stats, round) => value(stats) / value(before[round] as LoadStats)));
      rows.push([
        name,
        medianRatio(({ cpu }) => cpu),
        medianRatio(({ cpu, databaseCpu }) => cpu + databaseCpu),
        medianRatio(({ perSecond }) => perSecond),
      ]);
    }
    printTable([`current / ${release}: median (quartiles)`, 'node CPU', 'node + database CPU', 'per second'], rows);
    if ((onlyLoad ?? webhookLoad) === webhookLoad)
      process.stdout.write(`the webhook receiver got ${receiver.deliveryCount()} deliveries\n`);
    receiver.close();
    for (const { node } of [released, current, withWebhook]) await node.stop();
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});
