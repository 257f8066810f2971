import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import { Client } from 'pg';
import { startEmbeddedPostgres } from '../../apps/server/src/database/embedded-postgres/embedded-postgres';
import { NodeProcess } from '../support/node-process';
import { cpuTime } from './cpu-time';
import { loadOrSeed } from './cached-seed';
import { password } from './http-target';
import { printTable, quantilesOf } from './load-run';
import type { QueryKind } from './query-kinds';
import { queryKinds } from './query-kinds';

/**
 * Measures every kind of query on a large database, and reports which tables get sequential scans.
 * `npm run bench -- queries [name filters]`. CONFIGS and REVISIONS set the data size; REQUESTS and CLIENTS set the load. DATA
 * names a directory that the first run seeds and later runs reuse.
 */
const configs = Number(process.env['CONFIGS'] ?? 100_000);
const revisions = Number(process.env['REVISIONS'] ?? 1_000_000);
const requests = Number(process.env['REQUESTS'] ?? 500);
const clients = Number(process.env['CLIENTS'] ?? 2);
const filters = process.argv.slice(2);
const dataDirectory = process.env['DATA'];
const print = (line: string): void => void process.stdout.write(`${line}\n`);
/** PostgreSQL's statistics can lag a sequential scan by up to ten seconds. */
const statisticsDelayMs = 11_000;
/** Below this row count, a sequential scan is faster than an index scan. */
const largeTableRows = 10_000;

async function timed<T>(label: string, work: () => Promise<T>): Promise<T> {
  const startedAt = performance.now();
  const result = await work();
  print(`${label}: ${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
  return result;
}

/** Warm-up requests, so that the JIT has compiled the code, as on a long-running node. */
const warmUpRequests = 50;

/** Runs a few clients in a closed loop. */
async function measure(url: string, headers: Record<string, string>, kind: QueryKind, requests: number) {
  const times: number[] = [];
  let sent = 0;
  const runClient = async (): Promise<void> => {
    for (let n = sent++; n < requests; n = sent++) {
      const startedAt = performance.now();
      const response = await fetch(`${url}${kind(n)}`, { headers });
      const text = await response.text();
      if (!response.ok) throw new Error(`GET ${kind(n)}: ${response.status} ${text}`);
      times.push(performance.now() - startedAt);
    }
  };
  await Promise.all(Array.from({ length: clients }, runClient));
  return times;
}

interface TableScans {
  readonly name: string;
  readonly rows: number;
  readonly scans: number;
}

async function tableScans(database: Client): Promise<readonly TableScans[]> {
  const { rows } = await database.query<{ name: string; rows: string; scans: string }>(
    'SELECT relname AS name, n_live_tup AS rows, seq_scan AS scans FROM pg_stat_user_tables ORDER BY n_live_tup DESC',
  );
  return rows.map((row) => ({ name: row.name, rows: Number(row.rows), scans: Number(row.scans) }));
}

async function main(): Promise<void> {
  const directory =
    dataDirectory === undefined ? mkdtempSync(join(tmpdir(), 'config-guardian-queries-')) : resolve(dataDirectory);
  mkdirSync(directory, { recursive: true });
  const log = (level: string, message: string): void => (level === 'info' ? undefined : print(message));
  const postgres = await startEmbeddedPostgres({ dataDirectory: join(directory, 'postgres'), log });
  const variables = {
    DATA_DIR: join(directory, 'node'),
    DATABASE_URL: postgres.connectionUrl,
    ADMIN_PASSWORD: password,
    LOG_LEVEL: 'warn',
    NODE_OPTIONS: process.env['NODE_OPTIONS'] ?? '',
  };
  const seeded = await timed(`${configs} configs, ${revisions} revisions`, () =>
    loadOrSeed(directory, variables, { configs, revisions }),
  );
  const database = new Client({ connectionString: postgres.connectionUrl });
  await database.connect();
  // Autovacuum would do this within minutes on a running node.
  await timed('VACUUM ANALYZE', () => database.query('VACUUM ANALYZE'));
  const node = await NodeProcess.on(variables.DATA_DIR, variables);
  await timed('boot until ready', () => node.start());
  const login = await fetch(`${node.url}/v1/auth/login`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ email: 'admin@example.com', password }),
  });
  const { accessToken } = (await login.json()) as { accessToken: string };
  await wait(statisticsDelayMs);
  const before = new Map((await tableScans(database)).map(({ name, scans }) => [name, scans]));
  const headers = { authorization: `Bearer ${accessToken}` };
  /** CPU time of the node and its database in milliseconds. It is less sensitive to background load than latency is. */
  const cpuTimeMs = (): number => {
    const { own, descendants } = cpuTime(postgres.processId ?? 0);
    return (cpuTime(node.pid).own + own + descendants) / 1_000;
  };
  const rows: string[][] = [];
  for (const [name, kind] of Object.entries(queryKinds(seeded))) {
    if (filters.length > 0 && !filters.some((word) => name.includes(word))) continue;
    await measure(node.url, headers, kind, warmUpRequests);
    const startedAt = cpuTimeMs();
    const quantile = quantilesOf(await measure(node.url, headers, kind, requests));
    const cpuPerRequest = (cpuTimeMs() - startedAt) / requests;
    rows.push([name, ...[quantile(0.5), quantile(0.95), quantile(1), cpuPerRequest].map((ms) => ms.toFixed(1))]);
  }
  printTable(['query', 'p50 ms', 'p95 ms', 'max ms', 'CPU ms'], rows);
  await wait(statisticsDelayMs);
  const scanned = (await tableScans(database)).map(({ name, rows: rowCount, scans }) => ({
    name,
    rowCount,
    scans: scans - (before.get(name) ?? 0),
  }));
  printTable(
    ['table', 'rows', 'sequential scans'],
    scanned.map(({ name, rowCount, scans }) => [name, String(rowCount), String(scans)]),
  );
  const slow = rows.filter((row) => Number(row[2]) >= 50).map(([name]) => name);
  const seqScanned = scanned
    .filter(({ rowCount, scans }) => rowCount >= largeTableRows && scans > 0)
    .map(({ name }) => name);
  print(`queries with p95 of 50 ms or more: ${slow.join(', ') || 'none'}`);
  print(`large tables with sequential scans: ${seqScanned.join(', ') || 'none'}`);
  await node.stop();
  await database.end();
  await postgres.stop();
  if (dataDirectory === undefined) rmSync(directory, { recursive: true, force: true });
}

main().catch((error: unknown) => {
  print(error instanceof Error ? (error.stack ?? error.message) : String(error));
  process.exit(1);
});
