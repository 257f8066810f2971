import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRelease } from '../cluster/builds/released-build';
import { NodeProcess } from '../support/node-process';
import { connections, HttpLoads } from './http-loads';
import type { Target } from './http-target';
import { json, password, prepareTarget } from './http-target';
import type { LoadStats } from './load-run';
import { printTable, quantilesOf } from './load-run';

/**
 * Compares the cost of a request in the current build with the first release. The builds alternate in one run, so that
 * background load affects both equally. `npm run bench -- releases [rounds seconds]`
 */
const [rounds = 7, seconds = 3] = process.argv.slice(2).map(Number);

const loads: Readonly<Record<string, (loads: HttpLoads, target: Target) => Promise<LoadStats>>> = {
  'read of a config': (all, { apiKey }) => all.get(`/v1/read/${apiKey}/config-1`),
  'read of a project': (all, { apiKey }) => all.get(`/v1/read/${apiKey}`),
  'config update': (all) => all.updates(),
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

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-bench-'));
  try {
    const first = await startNode(join(directory, 'first'), buildRelease('0.1.0', directory));
    const current = await startNode(join(directory, 'today'));
    const withWebhook = await startNode(join(directory, 'heard'));
    const receiver = await startReceiver(withWebhook.target);
    const rows: string[][] = [];
    for (const [name, run] of Object.entries(loads)) {
      const sides = [first, current, ...(name === 'config update' ? [withWebhook] : [])];
      const all = sides.map(({ target }) => ({
        target,
        loads: new HttpLoads(target, seconds),
        stats: [] as LoadStats[],
      }));
      for (let round = -1; round < rounds; round++)
        for (const side of all) {
          const stats = await run(side.loads, side.target);
          if (round >= 0) side.stats.push(stats);
        }
      const [before, ...candidates] = all.map(({ stats }) => stats);
      const medianRatio = (side: readonly LoadStats[], value: (stats: LoadStats) => number): string =>
        quantilesOf(side.map((stats, index) => value(stats) / value((before as LoadStats[])[index] as LoadStats)))(
          0.5,
        ).toFixed(2);
      for (const [index, side] of candidates.entries())
        rows.push([
          index === 0 ? name : `${name}, with a webhook`,
          medianRatio(side, ({ cpu }) => cpu),
          medianRatio(side, ({ cpu, databaseCpu }) => cpu + databaseCpu),
          medianRatio(side, ({ perSecond }) => perSecond),
        ]);
    }
    printTable(['current / first release', 'node CPU', 'node + database CPU', 'per second'], rows);
    process.stdout.write(`the webhook receiver got ${receiver.deliveryCount()} deliveries\n`);
    receiver.close();
    for (const { node } of [first, current, withWebhook]) await node.stop();
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});
