import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join, resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { findWorkerPids } from '../support/delivery/read-worker-processes';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { password, prepareTarget, sampleConfig } from './http-target';
import { median, printTable } from './load-run';

/**
 * Compares the CPU time of reads with and without the log of API keys and addresses. Both sides run in the same
 * processes, in alternating rounds. A node is limited by its CPU time, so the ratio is that of the read rates.
 *
 * npm run bench -- key-log [PART OF A CASE'S NAME]            ROUNDS=40
 */
const rounds = Number(process.env['ROUNDS'] ?? 40);
const readsPerRound = 2_500;
const minWarmUpReads = 30_000;
const connectionCount = 50;
const minRatio = 0.97;

interface Case {
  readonly name: string;
  readonly addressCount: number;
  readonly variables: Readonly<Record<string, string>>;
}

const behindProxy = { TRUST_PROXY: 'loopback' };
const cases: readonly Case[] = [
  { name: 'no proxy', addressCount: 1, variables: {} },
  { name: 'proxy, 1,000 addresses', addressCount: 1_000, variables: behindProxy },
  { name: 'proxy, 100,000 addresses', addressCount: 100_000, variables: behindProxy },
  { name: 'proxy, 1,000 addresses, 2 workers', addressCount: 1_000, variables: { ...behindProxy, READ_WORKERS: '2' } },
];

/** The scheduler counts nanoseconds. The ticks of `cpuTime` are too coarse for short rounds. */
function cpuNanoseconds(pids: readonly number[]): number {
  const files = pids.flatMap((pid) =>
    readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}/schedstat`),
  );
  return files.reduce((sum, file) => sum + Number.parseInt(readFileSync(file, 'utf8'), 10), 0);
}

/** Opens keep-alive connections, whose reads come from each forwarded address in turn. */
async function openReaders(node: NodeProcess, apiKey: string, addressCount: number) {
  const port = Number(new URL(node.url).port);
  const sockets = Array.from({ length: connectionCount }, () => connect(port, '127.0.0.1').setEncoding('latin1'));
  await Promise.all(sockets.map((socket) => once(socket, 'connect')));
  let sentCount = 0;
  const nextRequest = (): string => {
    const n = sentCount++ % addressCount;
    const address = `10.${n >> 16}.${(n >> 8) & 255}.${n & 255}`;
    return `GET /v1/read/app HTTP/1.1\r\nHost: x\r\nX-API-Key: ${apiKey}\r\nX-Forwarded-For: ${address}\r\n\r\n`;
  };
  const read = (count: number): Promise<unknown> =>
    Promise.all(
      sockets.map(async (socket) => {
        for (let n = 0; n < count / connectionCount; n++) {
          socket.write(nextRequest());
          const [response] = (await once(socket, 'data')) as [string];
          if (!response.startsWith('HTTP/1.1 200')) throw new Error(`A read failed: ${response}`);
        }
      }),
    );
  return { read, close: () => sockets.forEach((socket) => socket.destroy()) };
}

/** Returns the CPU time per read in microseconds, for each round. */
async function compare(node: NodeProcess, addressCount: number) {
  const { apiKey } = await prepareTarget(node, 0, { app: sampleConfig(1) });
  const pids = [node.pid, ...findWorkerPids(node)];
  const readers = await openReaders(node, apiKey, addressCount);
  // Each address has then read once, so the rounds measure the rest of the hour.
  await readers.read(Math.max(minWarmUpReads, addressCount));
  let isOn = true;
  const measure = async (withLog: boolean): Promise<number> => {
    if (withLog !== isOn) for (const pid of pids) process.kill(pid, 'SIGWINCH');
    isOn = withLog;
    await wait(20);
    const before = cpuNanoseconds(pids);
    await readers.read(readsPerRound);
    // Workers report their reads to the node twice a second.
    if (pids.length > 1) await wait(550);
    return (cpuNanoseconds(pids) - before) / readsPerRound / 1_000;
  };
  const results: { readonly on: number; readonly off: number }[] = [];
  for (let round = 0; round < rounds; round++) {
    const isOnFirst = round % 2 === 0;
    const first = await measure(isOnFirst);
    const second = await measure(!isOnFirst);
    results.push(isOnFirst ? { on: first, off: second } : { on: second, off: first });
  }
  readers.close();
  return results;
}

async function runCase({ name, addressCount, variables }: Case): Promise<readonly string[]> {
  const NODE_OPTIONS = `--require ${resolve('test/bench/key-log-switch.cjs')}`;
  const settings = { ADMIN_PASSWORD: password, LOG_LEVEL: 'info', NODE_OPTIONS, ...variables };
  const node = await NodeProcess.on(join(createBenchDirectory(), 'node'), settings);
  await node.start();
  const results = await compare(node, addressCount).finally(() => node.stop());
  const ratio = median(results.map(({ on, off }) => off / on));
  if (ratio < minRatio) process.exitCode = 1;
  return [
    name,
    median(results.map(({ off }) => off)).toFixed(1),
    median(results.map(({ on }) => on)).toFixed(1),
    ratio.toFixed(3),
    String(node.output.match(/"API key used"/g)?.length),
    /"omittedRequests":(\d+)/.exec(node.output)?.[1] ?? '0',
  ];
}

async function main(): Promise<void> {
  const rows = [];
  for (const benchCase of cases.filter(({ name }) => name.includes(process.argv[2] ?? ''))) {
    const row = await runCase(benchCase);
    process.stderr.write(`${row.join(' | ')}\n`);
    rows.push(row);
  }
  printTable(['reads', 'CPU µs without', 'CPU µs with', `rate (at least ${minRatio})`, 'lines', 'omitted reads'], rows);
}

void main();
