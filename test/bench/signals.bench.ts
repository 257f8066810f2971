import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises';
import express from 'express';
import { systemClock } from '../../libs/client/src/common/clock';
import { ProcessSignals } from '../../libs/client/src/signals/process-signals';
import { subscribeSafely } from '../../libs/client/src/signals/channels';
import { IncomingRequests } from '../../libs/client/src/signals/incoming-requests';
import { printTable } from './load-run';

/**
 * Measures the CPU time that the SDK's counting adds to a request. Two processes, or two long runs, differ by more than
 * that. So wrk saturates this one process, which switches the counting on and off in pairs of short rounds. Then it
 * checks that abandoned requests are released. `npm run bench -- signals [pairs] [requests per round] [abandoned]`
 */
const [pairCount = 500, roundSize = 500, abandonedCount = 1_000_000] = process.argv.slice(2).map(Number);
const warmUpRequests = 20_000;
const connections = 32;
const pipelineDepth = 20;
const userAgent =
  'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36';

const respond: RequestListener = (_request, response) =>
  void response.setHeader('Content-Type', 'application/json').end('{"ok":true}');

/** The handlers do no work, which is the worst case. */
const services: Readonly<Record<string, RequestListener>> = {
  'node:http': respond,
  'node:http, overlapping': (request, response) => void setImmediate(respond, request, response),
  Express: express().get('/', (_request, response) => void response.json({ ok: true })),
};

/** The microseconds of CPU time per request in two adjacent rounds. */
type Pair = Record<'off' | 'on', number>;

/** It outlives the rounds, because references from old objects cost the garbage collector more. */
const counter = new IncomingRequests(systemClock);
let onRequest = (): void => undefined;

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;

function untilRequests(count: number): Promise<void> {
  let remaining = count;
  return new Promise((resolve) => (onRequest = () => (--remaining === 0 ? resolve() : undefined)));
}

async function listen(listener: RequestListener): Promise<{ readonly server: Server; readonly port: number }> {
  const server = createServer((request, response) => {
    onRequest();
    listener(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

async function measureRound(isCounting: boolean): Promise<number> {
  const subscribers = isCounting ? Object.entries(counter.subscribers) : [];
  const subscriptions = subscribers.map(([channel, subscriber]) => subscribeSafely(channel, subscriber));
  // The switch slows down the first requests.
  await untilRequests(connections);
  const before = process.cpuUsage();
  await untilRequests(roundSize);
  const { user, system } = process.cpuUsage(before);
  // The counter must see the end of each request whose start it saw.
  const [unsubscribeStart, ...others] = subscriptions;
  unsubscribeStart?.();
  await nextTurn();
  for (const unsubscribe of others) unsubscribe();
  return (user + system) / roundSize;
}

async function measurePairs(count: number): Promise<readonly Pair[]> {
  const countResponses = (): number => counter.read().responses?.all ?? 0;
  const countedBefore = countResponses();
  const pairs: Pair[] = [];
  while (pairs.length < count) {
    // A fixed order could fall into step with garbage collection.
    const isOnFirst = Math.random() < 0.5;
    const [first, second] = [await measureRound(isOnFirst), await measureRound(!isOnFirst)];
    pairs.push(isOnFirst ? { on: first, off: second } : { on: second, off: first });
  }
  assert(countResponses() - countedBefore >= count * roundSize, 'the SDK did not count every response');
  return pairs;
}

function describePairs(pairs: readonly Pair[]): readonly string[] {
  const baseline = meanOf(pairs.map(({ off }) => off));
  const costs = pairs.map(({ off, on }) => on - off);
  const cost = meanOf(costs);
  const margin = 1.96 * Math.sqrt(meanOf(costs.map((value) => (value - cost) ** 2)) / (costs.length - 1));
  const toPercent = (microseconds: number): string => ((100 * microseconds) / (baseline + cost)).toFixed(1);
  return [
    baseline.toFixed(1),
    `${cost.toFixed(2)} ± ${margin.toFixed(2)}`,
    `${toPercent(cost)} ± ${toPercent(margin)}`,
  ];
}

async function measureService(listener: RequestListener): Promise<readonly string[]> {
  const { server, port } = await listen(listener);
  const flags = ['-t1', `-c${connections}`, '-d30m', '-H', `User-Agent: ${userAgent}`];
  const wrk = spawn('wrk', [...flags, `http://127.0.0.1:${port}/`], { stdio: 'ignore' });
  try {
    await once(wrk, 'spawn').catch((cause: unknown) => {
      throw new Error('Could not start wrk. Install it to run this benchmark.', { cause });
    });
    await measurePairs(Math.ceil(warmUpRequests / roundSize));
    return describePairs(await measurePairs(pairCount));
  } finally {
    wrk.kill();
    server.close().closeAllConnections();
  }
}

async function abandonRequests(port: number, count: number): Promise<void> {
  for (let sent = 0; sent < count; sent += pipelineDepth) {
    const socket = connect(port, '127.0.0.1');
    socket.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(pipelineDepth));
    await untilRequests(pipelineDepth);
    socket.resetAndDestroy();
  }
}

async function measureAbandoned(): Promise<void> {
  const signals = ProcessSignals.acquire(systemClock);
  const { server, port } = await listen(() => undefined);
  const measureHeapAfter = async (count: number): Promise<number> => {
    await abandonRequests(port, count);
    await wait(1_000);
    global.gc?.();
    return process.memoryUsage().heapUsed;
  };
  const before = await measureHeapAfter(warmUpRequests);
  const growth = (await measureHeapAfter(abandonedCount)) - before;
  const failed = (signals.read().responses?.bad ?? 0) - warmUpRequests;
  signals.release();
  server.close();
  printTable(
    ['abandoned requests', 'counted as failed', 'heap growth (kB)'],
    [[String(abandonedCount), String(failed), (growth / 1_000).toFixed(0)]],
  );
  assert(failed >= abandonedCount && growth < 1_000_000, 'the SDK did not release every abandoned request');
}

async function main(): Promise<void> {
  // This comes first, because the release of the other measurements' compiled code could hide a leak.
  if (abandonedCount > 0) await measureAbandoned();
  if (pairCount === 0) return;
  const rows: (readonly string[])[] = [];
  for (const [name, listener] of Object.entries(services)) rows.push([name, ...(await measureService(listener))]);
  printTable(['CPU time per request', 'not counting (µs)', 'added (µs, 95% confidence)', 'rate lost (%)'], rows);
}

void main();
