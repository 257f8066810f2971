import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { cpuTime } from './cpu-time';
import { HealthProbe } from './health-probe';
import { password } from './http-target';
import { LargeProject } from './large-project';
import { median, printTable } from './load-run';

/**
 * Measures how long /health stalls while a changeset of 200 items is applied on a node with 10,000 configs, and
 * compares the CPU cost with the same changes made one by one. `npm run bench -- changesets [runs]`
 */
const [runs = '10'] = process.argv.slice(2);
/** Long enough for the rows to reach the database and for one run's garbage to be collected. */
const pauseMs = 1_000;

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', MAX_REQUEST_BYTES: '8MiB' };
  const node = await NodeProcess.on(join(directory, 'data'), variables);
  try {
    await node.start();
    const project = await LargeProject.create(node.url, 10_000);
    const workloads: readonly (readonly [string, () => Promise<unknown>])[] = [
      ['nothing', () => wait(pauseMs)],
      ['200 items, 0.1 MB', () => project.change(0)],
      ['200 items, 4 MB', () => project.change(19_000)],
    ];
    const health = await HealthProbe.of(node);
    const rows: string[][] = [];
    for (const [name, work] of workloads) {
      const slowest: number[] = [];
      const seconds: number[] = [];
      for (let run = 0; run < Number(runs); run++) {
        await wait(pauseMs);
        const from = performance.now();
        slowest.push(await health.maxLatencyDuring(work));
        seconds.push((performance.now() - from) / 1000);
      }
      rows.push([name, median(seconds).toFixed(2), median(slowest).toFixed(0), Math.max(...slowest).toFixed(0)]);
      process.stderr.write(`${name}: ${slowest.map((ms) => ms.toFixed(0)).join(' ')}\n`);
    }
    await health.close();
    printTable([`${runs} runs`, 'seconds', 'slowest /health, ms (median)', 'largest'], rows);
    /** CPU milliseconds per 200 changes, for the node and for its database. */
    const costOf = async (work: () => Promise<unknown>): Promise<readonly [number, number]> => {
      const before = cpuTime(node.pid);
      for (let run = 0; run < Number(runs); run++) await work();
      await wait(pauseMs);
      const after = cpuTime(node.pid);
      const perRunMs = (microseconds: number): number => microseconds / 1000 / Number(runs);
      return [perRunMs(after.own - before.own), perRunMs(after.descendants - before.descendants)];
    };
    const costs = {
      'one by one': await costOf(() => project.changeOneByOne(0)),
      together: await costOf(() => project.change(0)),
    };
    printTable(
      ['200 updates', 'node CPU, ms', 'database CPU, ms'],
      Object.entries(costs).map(([name, cost]) => [name, ...cost.map((ms) => ms.toFixed(0))]),
    );
  } finally {
    await node.stop();
  }
}

void main();
