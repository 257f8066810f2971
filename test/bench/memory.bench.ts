import { forceGc, forcedGcOptions, residentKb } from '../support/common/forced-gc';
import { createBenchDirectory } from './bench-directory';
import { HttpLoads } from './http-loads';
import { prepareTarget } from './http-target';
import { printTable } from './load-run';
import { BenchCluster } from './bench-cluster';

/**
 * Measures the resident memory of three nodes under sustained updates, forcing garbage collection before each sample.
 * `npm run bench -- memory [steps seconds]`
 */
const [steps = '12', seconds = '20'] = process.argv.slice(2);

async function heapMb(url: string): Promise<number> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  return Number(/^nodejs_heap_size_used_bytes (\S+)/m.exec(metrics)?.[1]) / 1024 / 1024;
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const cluster = await BenchCluster.start(directory, { NODE_OPTIONS: forcedGcOptions });
  try {
    const target = await prepareTarget(cluster.nodes[0]!, 64);
    const loads = new HttpLoads(target, Number(seconds), cluster.urls, cluster.pids);
    const rows: string[][] = [];
    let updates = 0;
    for (let step = 0; step < Number(steps); step += 1) {
      updates += (await loads.updates()).perSecond * Number(seconds);
      await forceGc(cluster.pids);
      const heaps = await Promise.all(cluster.urls.map(heapMb));
      rows.push([
        updates.toFixed(0),
        ...cluster.pids.map((pid, n) => `${(residentKb(pid) / 1024).toFixed(0)} (${heaps[n]?.toFixed(0)})`),
      ]);
    }
    printTable(['updates', ...cluster.nodes.map((_, n) => `node ${n + 1}, MB (heap)`)], rows);
  } finally {
    await cluster.stop();
  }
}

void main();
