import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { createBenchDirectory } from './bench-directory';
import { flagOf, flagServer } from './client-flag-server';
import { median, printTable } from './load-run';

/**
 * Measures the CPU time and allocations of a read in the Go SDK and its competitors, the resident memory that each adds
 * with 1,000 values of 400 bytes, and the SDK's middleware. Each runs in its own process, in turn, and contacts only
 * one loopback server. It needs Linux.
 *
 * npm run bench -- go-sdk            RUNS=5
 */
const runs = Number(process.env['RUNS'] ?? 5);
const count = 1_000;
const subjects: Readonly<Record<string, string>> = {
  ours: 'guardian, Value.Get',
  unleash: 'Unleash, GetVariant',
  launchdarkly: 'LaunchDarkly, JSONVariation',
  middleware: 'guardian, Handler',
};
const columns = ['ns', 'allocations', 'mb'] as const;
type Figures = Readonly<Record<(typeof columns)[number], number>>;

async function main(): Promise<void> {
  const cwd = createBenchDirectory();
  const program = join(cwd, 'benchmark');
  execFileSync('go', ['build', '-o', program], { cwd: 'test/bench/go-sdk', stdio: 'inherit' });
  const server = createServer(flagServer({ count })).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const keys = Array.from({ length: count }, (_, n) => flagOf(n));
    const figures = new Map<string, Figures[]>();
    for (let run = 0; run < runs; run += 1)
      for (const [subject, name] of Object.entries(subjects)) {
        const { stdout } = await promisify(execFile)(program, [subject, url, ...keys], { cwd, env: {} });
        figures.set(name, [...(figures.get(name) ?? []), JSON.parse(stdout) as Figures]);
      }
    const rows = [...figures].map(([name, all]) => [
      name,
      ...columns.map((column) => median(all.map((one) => one[column])).toFixed(1)),
    ]);
    printTable([`${count} values`, 'CPU ns', 'allocations', 'MB'], rows);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

void main();
