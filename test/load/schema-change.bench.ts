import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { startEmbeddedPostgres } from '../../apps/server/src/database/embedded-postgres/embedded-postgres';
import { NodeProcess } from '../support/node-process';
import { cpuTime } from './cpu-time';
import { json, password } from './http-target';
import { printTable, quantilesOf } from './load-run';
import { contentOf, fill, keyOf } from './queries-fill';

/**
 * Measures how long it takes to update a schema that all configs use while they are being written, and the latency of
 * `GET /health` during the update. `npm run bench:schema-change [-- configs writesPerSecond...]`
 */
const [configs = 100_000, ...given] = process.argv.slice(2).map(Number);
const rates = given.length > 0 ? given : [0, 30, 200];
const print = (line: string): void => void process.stdout.write(`${line}\n`);
/** The first project has half of all configs. */
const written = Math.ceil(configs / 2);

/** Caps concurrent requests, so that they do not arrive faster than the node completes them. */
const mostUnderWay = 200;

interface Measured {
  readonly outcome: string;
  readonly seconds: number;
  /** The node's CPU time during the update. Unlike the duration, it is meaningful on a busy machine. */
  readonly cpuSeconds: number;
  readonly writesPerSecond: number;
  readonly slowestWrite: number;
  readonly health: (quantile: number) => number;
}

/** Starts `perSecond` calls per second, as long as earlier ones complete. Returns the achieved rate. */
async function beside(perSecond: number, isOver: () => boolean, work: (n: number) => Promise<void>): Promise<number> {
  const startedAt = performance.now();
  const underWay = new Set<Promise<void>>();
  let [begun, done] = [0, 0];
  while (!isOver()) {
    const due = ((performance.now() - startedAt) * perSecond) / 1000;
    while (begun < due && underWay.size < mostUnderWay) {
      const working: Promise<void> = work(begun++).then(() => {
        underWay.delete(working);
        done++;
      });
      underWay.add(working);
    }
    await wait(2);
  }
  const rate = (done * 1000) / (performance.now() - startedAt);
  await Promise.all(underWay);
  return rate;
}

async function measure(
  { url, pid }: NodeProcess,
  authorization: string,
  version: number,
  rate: number,
): Promise<Measured> {
  const headers = { ...json, authorization };
  let isOver = false;
  let slowestWrite = 0;
  const health: number[] = [];
  const timed = async (work: () => Promise<Response>): Promise<{ answer: Response; text: string; ms: number }> => {
    const startedAt = performance.now();
    const answer = await work();
    return { answer, text: await answer.text(), ms: performance.now() - startedAt };
  };
  const write = async (n: number): Promise<void> => {
    const place = (n * 7_919) % written;
    const body = `{"content":${contentOf(place, rate + n)}}`;
    const path = `/v1/projects/project-0/configs/${keyOf(place)}`;
    const { answer, text, ms } = await timed(() =>
      fetch(url + path, { method: 'PUT', headers: { ...headers, 'if-match': '*' }, body }),
    );
    if (!answer.ok) throw new Error(`write failed: ${answer.status} ${text}`);
    slowestWrite = Math.max(slowestWrite, ms);
  };
  const writing = beside(rate, () => isOver, write);
  const probing = beside(
    50,
    () => isOver,
    async () => void health.push((await timed(() => fetch(`${url}/health`))).ms),
  );
  await wait(1_000);
  const content = { type: 'object', required: ['name'], properties: { note: { maxLength: 1_000 + version } } };
  const body = JSON.stringify({ content, expectedVersion: version });
  const before = cpuTime(pid).own;
  const { answer, text, ms } = await timed(() => fetch(`${url}/v1/schemas/schema-0`, { method: 'PUT', headers, body }));
  const cpuSeconds = (cpuTime(pid).own - before) / 1e6;
  isOver = true;
  const outcome = answer.ok ? 'changed' : `${answer.status} ${(JSON.parse(text) as { code: string }).code}`;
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
    await fill(variables, { configs, revisions: configs, schemas: 1 });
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
    const found = await measure(node, `Bearer ${accessToken}`, version, rate);
    if (found.outcome === 'changed') version++;
    const times = [found.slowestWrite, found.health(0.5), found.health(0.99), found.health(1)];
    const row = [
      found.writesPerSecond.toFixed(0),
      found.outcome,
      found.seconds.toFixed(2),
      found.cpuSeconds.toFixed(2),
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
