import autocannon from 'autocannon';
import { cpuTime } from './cpu-time';

export interface LoadStats {
  readonly perSecond: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly errors: number;
  /** The number of responses with a status other than 2xx. */
  readonly refused: number;
  /** CPU microseconds per request: `cpu` for the server process, `databaseCpu` for its child processes. */
  readonly cpu: number;
  readonly databaseCpu: number;
}

export interface LoadOptions extends Omit<autocannon.Options, 'url'> {
  /** With several URLs, connections are assigned round-robin. */
  readonly url: string | readonly string[];
  /** The PID of the server, or of every node in the cluster. */
  readonly pid: number | readonly number[];
}

/** Runs one load and returns its results. Latencies are in milliseconds, with quantiles over the whole run. */
export async function runLoad({ pid, url, ...options }: LoadOptions): Promise<LoadStats> {
  const latencies: number[] = [];
  const before = totalCpuTime([pid].flat());
  const result = await new Promise<autocannon.Result>((resolve, reject) => {
    // autocannon accepts several URLs, but its types do not say so.
    const urls = url as string;
    const instance = autocannon({ connections: 64, duration: 10, ...options, url: urls }, (error: unknown, done) =>
      error ? reject(error as Error) : resolve(done),
    );
    instance.on('response', (_client, _status, _bytes, milliseconds) => latencies.push(milliseconds));
  });
  const after = totalCpuTime([pid].flat());
  const quantile = quantilesOf(latencies);
  return {
    perSecond: latencies.length / result.duration,
    p50: quantile(0.5),
    p95: quantile(0.95),
    p99: quantile(0.99),
    errors: result.errors + result.timeouts,
    refused: result.non2xx,
    cpu: (after.own - before.own) / latencies.length,
    databaseCpu: (after.descendants - before.descendants) / latencies.length,
  };
}

function totalCpuTime(pids: readonly number[]): ReturnType<typeof cpuTime> {
  const sum = { own: 0, descendants: 0 };
  for (const { own, descendants } of pids.map(cpuTime)) {
    sum.own += own;
    sum.descendants += descendants;
  }
  return sum;
}

export function quantilesOf(values: readonly number[]): (q: number) => number {
  const sorted = [...values].sort((a, b) => a - b);
  return (q) => sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))] ?? Number.NaN;
}

export const median = (values: readonly number[]): number => quantilesOf(values)(0.5);

export function printStats(rows: Readonly<Record<string, LoadStats>>): void {
  printTable(
    ['load', 'per second', 'p50 ms', 'p95 ms', 'p99 ms', 'errors', 'not 2xx', 'node CPU µs', 'database CPU µs'],
    Object.entries(rows).map(([name, f]) => [
      name,
      f.perSecond.toFixed(0),
      f.p50.toFixed(1),
      f.p95.toFixed(1),
      f.p99.toFixed(1),
      String(f.errors),
      String(f.refused),
      f.cpu.toFixed(0),
      f.databaseCpu.toFixed(0),
    ]),
  );
}

/** Left-aligns the first column and right-aligns the rest. */
export function printTable(header: readonly string[], rows: readonly (readonly string[])[]): void {
  const widths = header.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)));
  for (const row of [header, ...rows]) {
    const cells = row.map((cell, column) =>
      column === 0 ? cell.padEnd(widths[0] ?? 0) : cell.padStart(widths[column] ?? 0),
    );
    process.stdout.write(`${cells.join('  ')}\n`);
  }
}
