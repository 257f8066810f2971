import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { forceGc, forcedGcOptions, residentKb } from '../support/common/forced-gc';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { HealthProbe } from './health-probe';
import { password } from './http-target';
import { LargeProject } from './large-project';
import { printTable } from './load-run';

/**
 * Measures the cost of exporting and importing a large project, and of one large changeset: memory above idle, and the
 * latency of other requests. `npm run bench -- transfer [configs]`
 * Each operation runs three times. The first run adds 500 /health requests per second, which create their own garbage;
 * the second runs alone. V8 collects garbage once the heap has grown by a fraction of its size, so the second run's
 * peak depends as much on earlier work as on the operation. The third run forces a collection after every 500 ms of CPU
 * time, so its peak is the memory that the operation retains.
 */
const [count = '10000'] = process.argv.slice(2);
const gcIntervalMs = 500;

/** Returns the CPU time of the main thread. Unlike elapsed time, it does not grow on a busy machine. */
const mainThreadCpuMs = (pid: number): number =>
  Number(readFileSync(`/proc/${pid}/task/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1_000_000;

async function withForcedGc(pid: number, work: () => Promise<unknown>): Promise<void> {
  let collectedAt = mainThreadCpuMs(pid);
  const timer = setInterval(() => {
    if (mainThreadCpuMs(pid) - collectedAt < gcIntervalMs) return;
    process.kill(pid, 'SIGUSR2');
    collectedAt = mainThreadCpuMs(pid);
  }, 20);
  await work().finally(() => clearInterval(timer));
}

/** Collects garbage until no more memory is freed, and returns the resident memory in kB. */
async function idleKb(pid: number): Promise<number> {
  let [before, now] = [Infinity, residentKb(pid)];
  while (now < before - 1024) {
    before = now;
    await forceGc([pid]);
    now = residentKb(pid);
  }
  return now;
}

/** Returns the peak resident memory since the last call. */
function peakKb(pid: number): number {
  const kilobytes = /^VmHWM:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
  writeFileSync(`/proc/${pid}/clear_refs`, '5');
  return Number(kilobytes);
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const limits = { MAX_REQUEST_BYTES: '8MiB' };
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', NODE_OPTIONS: forcedGcOptions, ...limits };
  const node = await NodeProcess.on(join(directory, 'data'), variables);
  try {
    await node.start();
    const project = await LargeProject.create(node.url, Number(count));
    let [round, lastImport] = [1, ''];
    /** Returns the file with a new value in every config. */
    const changed = (text: string): string => (lastImport = text.replaceAll('eu-west-1', `eu-west-${++round}`));
    const [asJson, asYaml] = [await project.export('json'), await project.export('yaml')];
    const operations: readonly (readonly [string, () => Promise<unknown>])[] = [
      ['nothing', () => wait(3_000)],
      ['export, JSON', () => project.export('json')],
      ['export, YAML', () => project.export('yaml')],
      ['import, all changed, JSON', () => project.import(changed(asJson))],
      ['import, all changed, YAML', () => project.import(changed(asYaml))],
      ['import, nothing changed', () => project.import(lastImport)],
      ['changeset of 200 items', () => project.change(0)],
      ['changeset of 200 items, 4 MB', () => project.change(19_000)],
    ];
    const rows: string[][] = [];
    for (const [name, work] of operations) {
      const peakAboveIdle = async (run: () => Promise<void>): Promise<string> => {
        const idle = await idleKb(node.pid);
        peakKb(node.pid);
        await run();
        return ((peakKb(node.pid) - idle) / 1024).toFixed(0);
      };
      const health = await HealthProbe.of(node);
      const slowest = await health.maxLatencyDuring(work).finally(() => health.close());
      let seconds = 0;
      const withGarbage = await peakAboveIdle(async () => {
        const startedAt = performance.now();
        await work();
        seconds = (performance.now() - startedAt) / 1000;
      });
      const retained = await peakAboveIdle(() => withForcedGc(node.pid, work));
      rows.push([name, seconds.toFixed(1), slowest.toFixed(0), retained, withGarbage]);
    }
    const size = `${count} configs, ${(asJson.length / 1024 ** 2).toFixed(1)} MB`;
    printTable([size, 'seconds', 'slowest /health, ms', 'retained above idle, MB', 'with garbage, MB'], rows);
  } finally {
    await node.stop();
  }
}

void main();
