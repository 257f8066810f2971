import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo, Socket } from 'node:net';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { cpuTime } from './cpu-time';
import type { Timings, Workload } from './log-node';
import { measure, runLogNode, startLog, nextMessage } from './log-node';
import { syncedFile } from './synced-file';

/**
 * Measures proposals per second through a three-node log, with one process per node, loopback TCP and real fsyncs. The
 * baseline is a three-process prototype that only batches, sends, syncs and acknowledges: no terms, checksums,
 * authentication, recovery or limits. The two alternate on the same disk, and the ratio is the result.
 * npm run bench -- raft-log
 */
const PROPOSALS = Number(process.env.PROPOSALS ?? 40_000);
const IN_FLIGHT = Number(process.env.IN_FLIGHT ?? 64);
const BYTES = Number(process.env.BYTES ?? 256);
const ROUNDS = Number(process.env.ROUNDS ?? 5);
const print = (line: string): void => void process.stdout.write(`${line}\n`);

interface RunStats extends Timings {
  /** CPU microseconds per proposal across all threads, for the leader and for both followers. */
  readonly leaderCpu: number;
  readonly followersCpu: number;
}

/** The prototype's follower: reads length-prefixed frames and replies with one byte for each after syncing it. */
async function runFollower(path: string): Promise<void> {
  let leader: Socket | undefined;
  const file = await syncedFile(path, () => leader?.write('.'));
  const server = createServer((socket) => {
    leader = socket.setNoDelay();
    let buffered: Buffer = Buffer.alloc(0);
    socket.on('data', (chunk: Buffer) => {
      buffered = buffered.length === 0 ? chunk : Buffer.concat([buffered, chunk]);
      while (buffered.length >= 4 && buffered.length >= 4 + buffered.readUInt32LE(0)) {
        const end = 4 + buffered.readUInt32LE(0);
        file.write(Uint8Array.from(buffered.subarray(4, end)));
        buffered = buffered.subarray(end);
      }
    });
    socket.on('error', () => undefined);
  });
  server.listen(0, '127.0.0.1', () => process.send!({ address: (server.address() as AddressInfo).port }));
  process.on('disconnect', () => process.exit());
}

/** The prototype's leader: keeps one batch in flight, which commits once the leader and one follower have synced it. */
async function runPrototype(path: string, ports: readonly number[]): Promise<void> {
  let waiting: { data: Uint8Array; resolve: () => void }[] = [];
  let inFlightBatch: typeof waiting = [];
  let batch = 0;
  const acknowledged = [0, 0, 0];
  const onSynced = (node: number, count = 1): void => {
    acknowledged[node]! += count;
    const majority = [...acknowledged].sort((a, b) => a - b)[1]!;
    if (inFlightBatch.length === 0 || majority < batch) return;
    const done = inFlightBatch;
    inFlightBatch = [];
    flush();
    for (const { resolve } of done) resolve();
  };
  const file = await syncedFile(path, () => onSynced(0));
  const followers = ports.map((port, n) => {
    const socket = connect(port, '127.0.0.1').setNoDelay();
    return socket.on('data', (chunk: Buffer) => onSynced(n + 1, chunk.length));
  });
  await Promise.all(followers.map((socket) => once(socket, 'connect')));
  function flush(): void {
    if (inFlightBatch.length > 0 || waiting.length === 0) return;
    [inFlightBatch, waiting] = [waiting, []];
    const bytes = Buffer.alloc(4 + inFlightBatch.reduce((sum, { data }) => sum + data.byteLength, 0));
    let at = bytes.writeUInt32LE(bytes.length - 4, 0);
    for (const { data } of inFlightBatch) {
      bytes.set(data, at);
      at += data.byteLength;
    }
    batch += 1;
    for (const socket of followers) socket.write(bytes);
    file.write(bytes.subarray(4));
  }
  const propose = (data: Uint8Array): Promise<void> =>
    new Promise((resolve) => {
      waiting.push({ data, resolve });
      if (waiting.length === 1) queueMicrotask(flush);
    });
  process.on('message', ({ measure: work }: { measure: Workload }) => {
    void measure({ propose }, work).then((figures) => process.send!({ figures }));
  });
  process.on('disconnect', () => process.exit());
  process.send!({ ready: true });
}

async function startPrototype(directory: string): Promise<ChildProcess[]> {
  const followers = ['f1', 'f2'].map((name) => fork(__filename, ['follower', join(directory, name)]));
  const ports = await Promise.all(followers.map((child) => nextMessage([child], 'address')));
  const leader = fork(__filename, ['prototype', join(directory, 'leader'), ...ports.map(String)]);
  await nextMessage([leader], 'ready');
  return [leader, ...followers];
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(process.env.BENCH_DIR ?? tmpdir(), 'raft-log-bench-'));
  const { children: log } = await startLog(__filename, directory);
  const prototype = await startPrototype(directory);
  const run = async (children: readonly ChildProcess[], count: number): Promise<RunStats> => {
    const before = children.map(({ pid }) => cpuTime(pid!).own);
    const [leaderProcess, timed] = await Promise.race(
      (children === log ? children : children.slice(0, 1)).map(async (child) => {
        const figures = nextMessage([child], 'figures');
        child.send({ measure: { count, inFlight: IN_FLIGHT, bytes: BYTES } satisfies Workload });
        return [child, await figures] as const;
      }),
    );
    const cpu = children.map((child, n) => ({ child, cpu: (cpuTime(child.pid!).own - before[n]!) / count }));
    const sum = (leads: boolean): number =>
      cpu.reduce((total, sample) => total + ((sample.child === leaderProcess) === leads ? sample.cpu : 0), 0);
    return { ...timed, leaderCpu: sum(true), followersCpu: sum(false) };
  };
  await run(log, 5_000);
  await run(prototype, 5_000);
  const ratios: number[] = [];
  const format = ({ rate, p50, p99, leaderCpu, followersCpu }: RunStats): string =>
    `${rate.toFixed(0)}/s (p50 ${p50.toFixed(2)} ms, p99 ${p99.toFixed(2)} ms, CPU ${leaderCpu.toFixed(0)} + ${followersCpu.toFixed(0)} us)`;
  for (let round = 1; round <= ROUNDS; round += 1) {
    const [baseline, actual] = [await run(prototype, PROPOSALS), await run(log, PROPOSALS)];
    ratios.push(actual.rate / baseline.rate);
    print(`round ${round}: log ${format(actual)}, prototype ${format(baseline)}, ratio ${ratios.at(-1)!.toFixed(2)}`);
  }
  const median = ratios.sort((a, b) => a - b)[Math.floor(ROUNDS / 2)]!;
  print(`3 nodes, ${IN_FLIGHT} in flight, ${BYTES} bytes, median ratio ${median.toFixed(2)} (target 0.33 and above)`);
  for (const child of [...log, ...prototype]) child.disconnect();
  await Promise.all([...log, ...prototype].map((child) => once(child, 'exit')));
  rmSync(directory, { recursive: true });
}

const [role, first, ...rest] = process.argv.slice(2);
if (role === 'node') void runLogNode(first!, rest[0]!);
else if (role === 'follower') void runFollower(first!);
else if (role === 'prototype') void runPrototype(first!, rest.map(Number));
else void main();
