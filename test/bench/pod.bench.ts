import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { residentKb } from '../support/common/forced-gc';
import { NodeProcess } from '../support/node/node-process';
import { openClients, rawRequest, Watcher } from './bare-clients';
import { createBenchDirectory } from './bench-directory';
import { HttpLoads } from './http-loads';
import { password, prepareTarget } from './http-target';
import { printTable } from './load-run';
import { memoryMb } from './process-memory';

/**
 * Measures a node's memory under minutes of updates and streams, with the heap limits that Node uses in a pod of the
 * Helm chart. Run it with `npm run bench -- pod [updates streams]`
 */
const [updateCount = '130000', streams = '50'] = process.argv.slice(2);

/** Node's defaults in a 1 GiB container: 512 MiB for the old generation and 48 MiB for the young generation. */
const podHeapFlags = '--max-old-space-size=512 --max-semi-space-size=16';
const stepSeconds = 10;

const mb = (bytes: number): string => (bytes / 1024 / 1024).toFixed(0);

async function sampleMemory(node: NodeProcess): Promise<readonly string[]> {
  const metrics = await (await fetch(`${node.url}/metrics`)).text();
  const bytes = (name: string) => Number(new RegExp(`^${name} (\\S+)`, 'm').exec(metrics)?.[1]);
  return [
    mb(residentKb(node.pid) * 1024),
    mb(bytes('nodejs_heap_size_total_bytes')),
    mb(bytes('nodejs_heap_size_used_bytes')),
    mb(bytes('nodejs_external_memory_bytes')),
  ];
}

const peakMb = (pid: number): string =>
  (Number(/^VmHWM:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024).toFixed(0);

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const node = await NodeProcess.on(join(directory, 'node'), {
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '1d',
    LOG_LEVEL: 'info',
    NODE_OPTIONS: `${podHeapFlags} ${process.env.SERVER_OPTIONS ?? ''}`,
  });
  const rows: (readonly string[])[] = [];
  try {
    await node.start();
    const target = await prepareTarget(node, 64);
    const request = rawRequest(`GET /v1/watch/${target.apiKey}`);
    const watchers = await openClients(Number(streams), () => Watcher.open(node.url, request));
    const loads = new HttpLoads(target, stepSeconds);
    const startedAt = performance.now();
    for (let updates = 0; updates < Number(updateCount);) {
      updates += (await loads.updates()).perSecond * stepSeconds;
      const seconds = ((performance.now() - startedAt) / 1000).toFixed(0);
      rows.push([updates.toFixed(0), seconds, ...(await sampleMemory(node))]);
    }
    printTable(['updates', 'elapsed, s', 'process, MiB', 'heap', 'heap in use', 'external'], rows);
    const [nodePeakMb, totalMb] = [peakMb(node.pid), memoryMb([node.pid]).toFixed(0)];
    process.stdout.write(`Peak: ${nodePeakMb} MiB. With PostgreSQL: ${totalMb} MiB. Node ${process.versions.node}.\n`);
    for (const { socket } of watchers) socket.destroy();
  } finally {
    await node.stop();
  }
}

void main();
