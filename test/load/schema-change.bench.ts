import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startEmbeddedPostgres } from '../../apps/server/src/database/embedded-postgres/embedded-postgres';
import { NodeProcess } from '../support/node-process';
import { cpuTime } from './cpu-time';
import { json, password } from './http-target';
import { printTable, quantilesOf } from './load-run';
import { contentOf, seedDatabase, keyOf } from './queries-seed';

/**
 * Measures how long it takes to update a schema that all configs use while they are being written, and the latency of
 * `GET /health` during the update. `npm run bench -- schema-change [-- configs writesPerSecond...]`
 */
const [configs = 100_000, ...rateArgs] = process.argv.slice(2).map(Number);
const rates = rateArgs.length > 0 ? rateArgs : [0, 30, 200];
const print = (line: string): void => void process.stdout.write(`${line}\n`);
/** The first project has half of all configs. */
const writtenConfigs = Math.ceil(configs / 2);

/** Caps concurrent requests, so that they do not arrive faster than the node completes them. */
const maxInFlight = 200;

interface Measurement {
  readonly outcome: string;
  readonly seconds: number;
  /** The node's CPU time during the update. Unlike the duration, it is meaningful on a busy machine. */
  readonly cpuSeconds: number;
  readonly writesPerSecond: number;
  readonly slowestWrite: number;
  readonly health: (quantile: number) => number;
}

/** Starts `perSecond` calls per second, as long as earlier ones complete. Returns the achieved rate. */
async function runAtRate(
  perSecond: number,
  isDone: () => boolean,
  work: (n: number) => Promise<void>,
): Promise<number> {
  const startedAt = performance.now();
  const inFlight = new Set<Promise<void>>();
  let [started, done] = [0, 0];
  while (!isDone()) {
    const due = ((performance.now() - startedAt) * perSecond) / 1000;
    while (started < due && inFlight.size < maxInFlight) {
      const call: Promise<void> = work(started++).then(() => {
        inFlight.delete(call);
        done++;
      });
      inFlight.add(call);
    }
    await wait(2);
  }
  const rate = (done * 1000) / (performance.now() - startedAt);
  await Promise.all(inFlight);
  return rate;
}

async function measure(
  { url, pid }: NodeProcess,
  authorization: string,
  version: number,
  rate: number,
): Promise<Measurement> {
  const headers = { ...json, authorization };
  let isDone = false;
  let slowestWrite = 0;
  const health: number[] = [];
  const timed = async (work: () => Promise<Response>): Promise<{ answer: Response; text: string; ms: number }> => {
    const startedAt = performance.now();
    const response = await work();
    return { answer: response, text: await response.text(), ms: performance.now() - startedAt };
  };
  const write = async (n: number): Promise<void> => {
    const index = (n * 7_919) % writtenConfigs;
    const body = `{"content":${contentOf(index, rate + n)}}`;
    const path = `/v1/projects/project-0/configs/${keyOf(index)}`;
    const {
      answer: response,
      text,
      ms,
    } = await timed(() => fetch(url + path, { method: 'PUT', headers: { ...headers, 'if-match': '*' }, body }));
    if (!response.ok) throw new Error(`write failed: ${response.status} ${text}`);
    slowestWrite = Math.max(slowestWrite, ms);
  };
  const writing = runAtRate(rate, () => isDone, write);
  const probing = runAtRate(
    50,
    () => isDone,
    async () => void health.push((await timed(() => fetch(`${url}/health`))).ms),
  );
  await wait(1_000);
  const content = { type: 'object', required: ['name'], properties: { note: { maxLength: 1_000 + version } } };
  const body = JSON.stringify({ content, expectedVersion: version });
  const before = cpuTime(pid).own;
  const {
    answer: response,
    text,
    ms,
  } = await timed(() => fetch(`${url}/v1/schemas/schema-0`, { method: 'PUT', headers, body }));
  const cpuSeconds = (cpuTime(pid).own - before) / 1e6;
  isDone = true;
  const outcome = response.ok ? 'changed' : `${response.status} ${(JSON.parse(text) as { code: string }).code}`;
  const [writesPerSecond] = await Promise.all([writing, probing]);
  return { outcome, seconds: ms / 1000, cpuSeconds, writesPerSecond, slowestWrite, health: quantilesOf(health) };
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-schema-change-'));
  const log = (level: string, message: string): void => (level === 'info' ? undefined : print(message));
  const postgres = await startEmbeddedPostgres({ dataDirectory: join(directory, 'postgres'), log });
  const variables = {
    DATA_DIR: join(directory, 'node'),
    DATABASE_URL: postgres.connectionUrl,
    ADMIN_PASSWORD: password,
    LOG_LEVEL: 'error',
    REQUEST_TIMEOUT: '120s',
  };
  const node = await NodeProcess.on(variables.DATA_DIR, variables);
  try {
    await seedDatabase(variables, { configs, revisions: configs, schemas: 1 });
    await node.start(600_000);
    await measureAll(node);
  } finally {
    if (node.isRunning) await node.stop();
    await postgres.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

async function measureAll(node: NodeProcess): Promise<void> {
  const credentials = JSON.stringify({ email: 'admin@example.com', password });
  const login = await fetch(`${node.url}/v1/auth/login`, { method: 'POST', headers: json, body: credentials });
  const { accessToken } = (await login.json()) as { accessToken: string };
  const rows: string[][] = [];
  let version = 1;
  for (const rate of rates) {
    const result = await measure(node, `Bearer ${accessToken}`, version, rate);
    if (result.outcome === 'changed') version++;
    const times = [result.slowestWrite, result.health(0.5), result.health(0.99), result.health(1)];
    const row = [
      result.writesPerSecond.toFixed(0),
      result.outcome,
      result.seconds.toFixed(2),
      result.cpuSeconds.toFixed(2),
    ];
    rows.push([...row, ...times.map((ms) => ms.toFixed(0))]);
    print(`${rate} writes/s: ${row.join(', ')}`);
  }
  print(`a schema with ${configs.toLocaleString('en')} configs`);
  printTable(['writes/s', 'outcome', 's', 'CPU s', 'slowest write ms', '/health p50 ms', 'p99 ms', 'max ms'], rows);
}

main().catch((error: unknown) => {
  print(error instanceof Error ? (error.stack ?? error.message) : String(error));
  process.exit(1);
});
