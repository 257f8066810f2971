import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { forceGc, forcedGcOptions, residentKb } from '../support/common/forced-gc';
import { NodeProcess } from '../support/node/node-process';
import { password, prepareTarget, type Target } from './http-target';
import { openClients, rawRequest, Watcher } from './bare-clients';
import { createBenchDirectory } from './bench-directory';

/** Measures the resident memory per idle stream on one node. `npm run bench -- watchers [streams readWorkers]` */
const [idle = '5000', readWorkers = '0'] = process.argv.slice(2);

const warmUps = 500;
/** Two heartbeat intervals. */
const settleMs = 25_000;

function close(watchers: readonly Watcher[]): void {
  for (const { socket } of watchers) socket.destroy();
}

/** Returns the PIDs of the node and its read workers. */
function processesOf(pid: number): readonly number[] {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')
    .trim()
    .split(' ')
    .filter(Boolean)
    .map(Number);
  return [pid, ...children.filter((child) => readFileSync(`/proc/${child}/cmdline`, 'utf8').includes('read-worker'))];
}

function totalResidentKb(pid: number): number {
  return processesOf(pid)
    .map(residentKb)
    .reduce((sum, kb) => sum + kb, 0);
}

/** Returns resident memory after garbage collection, because uncollected garbage varies with the load. */
async function collectedKb(pid: number): Promise<number> {
  for (let round = 0; round < 2; round += 1) await forceGc(processesOf(pid));
  return totalResidentKb(pid);
}

async function measureMemory({ url, pid, apiKey }: Target): Promise<void> {
  const open = () => Watcher.open(url, rawRequest(`GET /v1/watch/${apiKey}?keys=config-0`));
  // Warm up, so that one-time costs are not attributed to each connection.
  close(await openClients(warmUps, open));
  await wait(settleMs);
  const before = await collectedKb(pid);
  const watchers = await openClients(Number(idle), open);
  await wait(settleMs);
  const beforeGc = totalResidentKb(pid);
  const after = await collectedKb(pid);
  const each = (kb: number): string => ((kb - before) / watchers.length).toFixed(1);
  process.stdout.write(
    `${watchers.length} idle streams, ${readWorkers} read workers: ${each(after)} kB of resident memory each (${each(beforeGc)} ` +
      `kB before garbage collection; total ${Math.round(before / 1024)} MiB before, ${Math.round(after / 1024)} ` +
      'MiB after)\n',
  );
  close(watchers);
}

async function main(): Promise<void> {
  const node = await NodeProcess.on(join(createBenchDirectory(), 'node'), {
    ADMIN_PASSWORD: password,
    LOG_LEVEL: process.env.LOG_LEVEL ?? 'info',
    READ_WORKERS: readWorkers,
    NODE_OPTIONS: forcedGcOptions,
  });
  try {
    await node.start();
    await measureMemory(await prepareTarget(node, 1));
  } finally {
    await node.stop();
  }
}

void main();
