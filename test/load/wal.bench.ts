import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CommittedEntry } from '../../libs/raft-node/src';
import { singleNodeLog, openRaftLog } from '../../libs/raft-node/src';
import type { Proposer as Proposable, Workload } from './log-node';
import { measure } from './log-node';
import { syncedFile } from './synced-file';

/**
 * Measures proposals per second through a single-node log with real fsyncs. The baseline is a prototype that only
 * batches, syncs and acknowledges: no checksums, recovery, ordering or limits. The two alternate on the same disk, and
 * the ratio is the result.
 * npm run bench -- wal            PROPOSALS=60000 IN_FLIGHT=64 BYTES=256 ROUNDS=5
 */
const PROPOSALS = Number(process.env.PROPOSALS ?? 60_000);
const IN_FLIGHT = Number(process.env.IN_FLIGHT ?? 64);
const BYTES = Number(process.env.BYTES ?? 256);
const ROUNDS = Number(process.env.ROUNDS ?? 5);
const print = (format: string): void => void process.stdout.write(`${format}\n`);

interface StoppableLog extends Proposable {
  stop(): Promise<unknown>;
}

async function startLog(directory: string): Promise<StoppableLog> {
  const consumer = {
    appliedIndex: 0,
    membership: '',
    apply(entries: readonly CommittedEntry[]): number[] {
      this.appliedIndex = entries.at(-1)!.index;
      return entries.map(({ index }) => index);
    },
    ready: () => Promise.resolve(),
  };
  const fail = (error: Error): never => {
    throw error;
  };
  const begin = { ...singleNodeLog('bench'), startIndex: 0 };
  const log = await openRaftLog<number>({ directory, nodeId: 'bench', begin, onFatal: fail });
  await log.start(consumer);
  return log;
}

async function startPrototype(directory: string): Promise<StoppableLog> {
  let waiting: { data: Uint8Array; resolve: () => void }[] = [];
  let inFlightBatch: typeof waiting = [];
  const file = await syncedFile(join(directory, 'prototype'), () => {
    const acknowledged = inFlightBatch;
    inFlightBatch = [];
    flush();
    for (const { resolve } of acknowledged) resolve();
  });
  function flush(): void {
    if (inFlightBatch.length > 0 || waiting.length === 0) return;
    [inFlightBatch, waiting] = [waiting, []];
    file.write(Buffer.concat(inFlightBatch.map(({ data }) => data)));
  }
  const propose = (data: Uint8Array): Promise<void> =>
    new Promise((resolve) => {
      waiting.push({ data, resolve });
      if (waiting.length === 1) queueMicrotask(flush);
    });
  return { propose, stop: () => file.end() };
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(process.env.BENCH_DIR ?? tmpdir(), 'wal-bench-'));
  const log = await startLog(join(directory, 'log'));
  const prototype = await startPrototype(directory);
  const work = (count: number): Workload => ({ count, inFlight: IN_FLIGHT, bytes: BYTES });
  await measure(log, work(5_000));
  await measure(prototype, work(5_000));
  const ratios: number[] = [];
  for (let round = 1; round <= ROUNDS; round += 1) {
    const [baseline, actual] = [await measure(prototype, work(PROPOSALS)), await measure(log, work(PROPOSALS))];
    ratios.push(actual.rate / baseline.rate);
    const format = ({ rate, p50, p99 }: typeof baseline): string =>
      `${rate.toFixed(0)}/s (p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms)`;
    print(`round ${round}: log ${format(actual)}, prototype ${format(baseline)}, ratio ${ratios.at(-1)!.toFixed(2)}`);
  }
  const [median] = ratios.sort((a, b) => a - b).slice(Math.floor(ROUNDS / 2));
  print(`${IN_FLIGHT} in flight, ${BYTES} bytes, median ratio ${median!.toFixed(2)}`);
  await Promise.all([log.stop(), prototype.stop()]);
  rmSync(directory, { recursive: true });
}

void main();
