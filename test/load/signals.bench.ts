import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import express from 'express';
import { systemClock } from '../../libs/client/src/clock';
import { ProcessSignals } from '../../libs/client/src/process-signals';
import { printTable } from './load-run';

/**
 * Measures how many requests per second a service loses because the SDK counts its responses. Two processes, or two
 * long runs, differ by more than that. So wrk saturates this one process, which switches the counter behind the
 * `signals` option on and off in pairs of short rounds. `npm run bench -- signals [seconds for each service]`
 */
const [seconds = 28] = process.argv.slice(2).map(Number);
const warmUpSeconds = 3;
const roundMs = 10;
const userAgent =
  'Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36';

/** The handlers do no work, which is the worst case. */
const services: Readonly<Record<string, RequestListener>> = {
  'node:http': (_request, response) => void response.setHeader('Content-Type', 'application/json').end('{"ok":true}'),
  Express: express().get('/', (_request, response) => void response.json({ ok: true })),
};

/** The requests per second in two adjacent rounds. */
type Pair = Record<'off' | 'on', number>;

let requests = 0;

const meanOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;

async function measureRound(isCounting: boolean): Promise<number> {
  const signals = isCounting ? ProcessSignals.acquire(systemClock) : undefined;
  const [before, startedAt] = [requests, performance.now()];
  await wait(roundMs);
  const [served, elapsedMs] = [requests - before, performance.now() - startedAt];
  const counted = signals?.read().responses?.all ?? served;
  signals?.release();
  if (counted !== served) throw new Error(`the SDK counted ${counted} of ${served} responses`);
  return (served * 1_000) / elapsedMs;
}

async function measurePairs(durationSeconds: number): Promise<readonly Pair[]> {
  const pairs: Pair[] = [];
  for (const end = performance.now() + durationSeconds * 1_000; performance.now() < end;) {
    // A fixed order could fall into step with garbage collection.
    const isOnFirst = Math.random() < 0.5;
    const [first, second] = [await measureRound(isOnFirst), await measureRound(!isOnFirst)];
    pairs.push(isOnFirst ? { on: first, off: second } : { on: second, off: first });
  }
  return pairs;
}

function describePairs(pairs: readonly Pair[]): readonly string[] {
  const baseline = meanOf(pairs.map(({ off }) => off));
  const costs = pairs.map(({ off, on }) => (100 * (off - on)) / baseline);
  const cost = meanOf(costs);
  const margin = 1.96 * Math.sqrt(meanOf(costs.map((value) => (value - cost) ** 2)) / (costs.length - 1));
  return [
    baseline.toFixed(0),
    meanOf(pairs.map(({ on }) => on)).toFixed(0),
    `${cost.toFixed(2)} ± ${margin.toFixed(2)}`,
  ];
}

async function measureService(listener: RequestListener): Promise<readonly string[]> {
  const server = createServer((request, response) => {
    requests++;
    listener(request, response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const duration = `-d${warmUpSeconds + seconds + 10}s`;
  const wrk = spawn('wrk', ['-t1', '-c32', duration, '-H', `User-Agent: ${userAgent}`, url], { stdio: 'ignore' });
  try {
    await once(wrk, 'spawn').catch((cause: unknown) => {
      throw new Error('Could not start wrk. Install it to run this benchmark.', { cause });
    });
    await measurePairs(warmUpSeconds);
    const before = performance.eventLoopUtilization();
    const pairs = await measurePairs(seconds);
    // Idle time would hide the cost.
    const busyPercent = 100 * performance.eventLoopUtilization(before).utilization;
    return [...describePairs(pairs), String(pairs.length), busyPercent.toFixed(0)];
  } finally {
    wrk.kill();
    server.close().closeAllConnections();
  }
}

async function main(): Promise<void> {
  const rows: (readonly string[])[] = [];
  for (const [name, listener] of Object.entries(services)) rows.push([name, ...(await measureService(listener))]);
  printTable(
    ['requests per second', 'not counting', 'counting', 'cost in % (95% confidence)', 'pairs', 'busy %'],
    rows,
  );
}

void main();
