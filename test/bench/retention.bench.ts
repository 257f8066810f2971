import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { type IncomingMessage, request as httpRequest } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { Client } from 'pg';
import { windowLength } from '../../apps/server/src/storage/consensus/outcome-window';
import { startEmbeddedPostgres } from '../../apps/server/src/storage/database/embedded-postgres/embedded-postgres';
import { eventually } from '../support/common/eventually';
import { NodeProcess } from '../support/node/node-process';
import { WebhookReceiver } from '../support/delivery/webhook-receiver';
import { createBenchDirectory } from './bench-directory';
import { cpuTime } from './cpu-time';
import { json, password } from './http-target';
import { printTable, quantilesOf } from './load-run';
import { apiKey, key, largeContent, otherProjectId, projectId, SimulatedYear, smallContent } from './retention-year';

/**
 * Simulates a script that writes a config every minute for a year, and measures what remains and how long pruning
 * delays other requests. `npm run bench -- retention [LARGE_DAYS [DAYS]]`
 *
 * The first LARGE_DAYS have contents of 20 kB and a webhook. The other days have tiny contents, which leave the same
 * rows once they are pruned, in a fraction of the time. `retention 365` writes 20 kB all year.
 */
const [largeDays = 6, days = 365] = process.argv.slice(2).map(Number);
const writesPerDay = 1_440;
const writesPerYear = 365 * writesPerDay;
const policy = { versions: 100, days: 1 };
/** From this day on, pruning frees as much as the script writes. */
const steadyDay = 3;
const backlogDays = Math.ceil(Math.min(14, largeDays) / 2);
const closedRequests = (days * writesPerDay) / 10;
/** A quarter of the default election timeout. */
const maxWaitMs = 250;

type Sizes = ReadonlyMap<string, { readonly rows: number; readonly bytes: number }>;

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1);
const sizeOf = (sizes: Sizes, table: string) => sizes.get(table) ?? { rows: Number.NaN, bytes: Number.NaN };

function announce(step: string): void {
  const { own, descendants } = cpuTime(process.pid);
  print(`\n[${(performance.now() / 1e3).toFixed(0)} s, CPU ${((own + descendants) / 1e6).toFixed(0)} s] ${step}`);
}

function check(isMet: boolean, claim: string): void {
  print(`${isMet ? 'ok' : 'FAILED'}: ${claim}`);
  if (!isMet) process.exitCode = 1;
}

async function numberOf(database: Client, sql: string): Promise<number> {
  return Number((await database.query<[unknown]>({ text: sql, rowMode: 'array' })).rows[0]?.[0]);
}

/** PostgreSQL stores large contents in a TOAST table, which is the only part of the history that pruning frees. */
const contentBytesSql = `SELECT pg_total_relation_size(reltoastrelid) FROM pg_class WHERE oid = 'config_revisions'::regclass`;

/** Returns the size of each table with its indexes, but without its TOAST table. */
async function tableSizes(database: Client): Promise<Sizes> {
  const { rows: tables } = await database.query<{ name: string; bytes: string }>(
    `SELECT relname AS name, pg_relation_size(oid) + pg_indexes_size(oid) AS bytes FROM pg_class
      WHERE relnamespace = 'public'::regnamespace AND relkind = 'r' ORDER BY relname`,
  );
  const sizes = new Map<string, { rows: number; bytes: number }>();
  for (const { name, bytes } of tables)
    sizes.set(name, { rows: await numberOf(database, `SELECT count(*) FROM ${name}`), bytes: Number(bytes) });
  return sizes;
}

const directoryBytes = (directory: string): number =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' }).reduce(
    (sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

/** Prints each table that gained rows, with its growth per operation. */
function printGrowth(before: Sizes, after: Sizes, count: number, unit: string): void {
  const rows = [...after].flatMap(([table, { rows: rowCount, bytes }]) => {
    const start = sizeOf(before, table);
    const each = (bytes - start.bytes) / count;
    const cells = [String(rowCount - start.rows), each.toFixed(0), megabytes(each * writesPerYear)];
    return rowCount > start.rows && table !== 'command_outcomes' ? [[table, ...cells]] : [];
  });
  printTable(['table, with indexes', 'new rows', `bytes per ${unit}`, 'MB per 525,600 (extrapolated)'], rows);
  print(`Not listed: command_outcomes, which holds only the last ${windowLength} commands.`);
}

async function writeLargeDays(year: SimulatedYear, database: Client, dataDirectory: string): Promise<void> {
  announce(`Days 1 to ${largeDays}: 20 kB a minute, one webhook, policy ${JSON.stringify(policy)}`);
  print('Pruned every simulated hour. VACUUM runs every simulated day, because autovacuum follows the real clock.');
  const receiver = await WebhookReceiver.start();
  const samples: { readonly day: number; readonly kept: number; readonly bytes: number; readonly log: number }[] = [];
  let steady: Sizes = new Map();
  try {
    await year.addWebhook(receiver.url);
    let delivered = 0;
    for (let day = 1; day <= largeDays; day++) {
      for (let hour = 0; hour < 24; hour++) {
        await year.write(60, largeContent);
        await year.prune();
      }
      await year.flush();
      await database.query('VACUUM config_revisions');
      delivered += receiver.received.splice(0).length;
      if (day === steadyDay) steady = await tableSizes(database);
      if (day > steadyDay && day < largeDays && day % Math.ceil(largeDays / 6) !== 0) continue;
      const kept = await numberOf(database, 'SELECT count(content) FROM config_revisions');
      samples.push({ day, kept, bytes: await numberOf(database, contentBytesSql), log: directoryBytes(dataDirectory) });
    }
    printTable(
      ['day', 'contents kept', 'MB of contents on disk', 'MB in DATA_DIR'],
      samples.map(({ day, kept, bytes, log }) => [String(day), String(kept), megabytes(bytes), megabytes(log)]),
    );
    const [steadyBytes = 0, ...later] = samples.filter(({ day }) => day >= steadyDay).map(({ bytes }) => bytes);
    check(Math.max(...later) < steadyBytes * 1.25, `the contents stop growing after day ${steadyDay}`);
    const writes = largeDays * writesPerDay;
    await eventually('every write is delivered', () => delivered + receiver.received.length >= writes, 600_000);
    const recorded = await eventually('the deliveries are recorded', () =>
      numberOf(database, 'SELECT nullif(count(*), 0) FROM webhook_deliveries').then((count) => count || undefined),
    );
    check(recorded <= 200, `${writes} webhook deliveries left ${recorded} rows`);
    print(`\nMeasured growth from day ${steadyDay} to day ${largeDays}:`);
    printGrowth(steady, await tableSizes(database), (largeDays - steadyDay) * writesPerDay, 'write');
    await year.removeWebhook();
  } finally {
    await receiver.stop();
  }
}

async function writeSmallDays(year: SimulatedYear, database: Client, dataDirectory: string): Promise<void> {
  announce(`The other ${days - largeDays} days: tiny contents, no webhook`);
  for (let day = largeDays + 1; day <= days; day++) {
    await year.write(writesPerDay, smallContent);
    if (day % 7 !== 0 && day < days) continue;
    await year.prune();
    await year.flush();
    if (day % 28 === 0) await database.query('VACUUM config_revisions');
  }
  const sizes = [...(await tableSizes(database))].filter(([, { rows }]) => rows >= 100);
  print(`Measured after ${days} days and ${year.version} versions (tables with at least 100 rows):`);
  printTable(
    ['table, with indexes', 'rows', 'MB', 'bytes per row'],
    sizes.map(([table, { rows, bytes }]) => [table, String(rows), megabytes(bytes), (bytes / rows).toFixed(0)]),
  );
  print(`DATA_DIR, with the Raft log and snapshots: ${megabytes(directoryBytes(dataDirectory))} MB`);
  print('In real time, a pass every five minutes would leave 105,120 content_removals a year.');
}

async function closeRequests(year: SimulatedYear, database: Client): Promise<void> {
  announce(`${closedRequests} withdrawn change requests with one tiny item each, in a project without a policy`);
  const before = await tableSizes(database);
  for (let left = closedRequests; left > 0; left -= 480)
    await year.closeRequests(otherProjectId, Math.min(left, 480), smallContent);
  await year.flush();
  printGrowth(before, await tableSizes(database), closedRequests, 'request');
}

async function writeBacklog(year: SimulatedYear): Promise<void> {
  announce(`A backlog of ${backlogDays} days without a policy: 20 kB a minute, and a closed change request per 10`);
  await year.setPolicy(null);
  for (let hour = 0; hour < backlogDays * 24; hour++) {
    await year.closeRequests(projectId, 6, largeContent);
    await year.write(60, largeContent);
  }
}

/** Repeats each request with a short pause until `work` ends, and returns the latencies in milliseconds. */
async function latenciesDuring(
  requests: Readonly<Record<string, () => Promise<unknown>>>,
  work: () => Promise<unknown>,
): Promise<readonly (readonly [string, readonly number[]])[]> {
  const status = { isDone: false };
  const repeat = async ([name, request]: [string, () => Promise<unknown>]) => {
    const latencies: number[] = [];
    for (; !status.isDone; await wait(10)) {
      const start = performance.now();
      await request();
      latencies.push(performance.now() - start);
    }
    return [name, latencies] as const;
  };
  const done = work().finally(() => (status.isDone = true));
  return (await Promise.all([Promise.all(Object.entries(requests).map(repeat)), done]))[0];
}

async function measureWaits(url: string, database: Client, lastVersion: number): Promise<void> {
  announce('Pruning the backlog in the background, on a node in its own process with the real clock');
  // `fetch` allocates so much that this process's garbage collections would be measured as the node's latency.
  const call = async (method: string, path: string, body?: object, headers = {}): Promise<string> => {
    const sent = httpRequest(`${url}/v1${path}`, { method, headers: { ...json, ...headers } });
    const [response] = (await once(sent.end(body && JSON.stringify(body)), 'response')) as [IncomingMessage];
    const received = await text(response);
    if (response.statusCode !== 200) throw new Error(`${method} ${path}: ${response.statusCode} ${received}`);
    return received;
  };
  const login = await call('POST', '/auth/login', { email: 'admin@example.com', password });
  const authorization = `Bearer ${(JSON.parse(login) as { accessToken: string }).accessToken}`;
  const config = `/projects/${projectId}/configs/${key}`;
  const requests = {
    'read the config': () => call('GET', `/read/${apiKey}/${key}`),
    'read its history': () => call('GET', `${config}/revisions?limit=1`, undefined, { authorization }),
    'write 20 kB to it': () => call('PUT', config, { content: largeContent() }, { authorization, 'if-match': '*' }),
  };
  const prunedSql = 'SELECT last_version FROM content_removals ORDER BY index DESC LIMIT 1';
  const prunedBefore = await numberOf(database, prunedSql);
  // Collect the simulation's garbage now, and let V8 compile the node's code, which competes for the CPU.
  globalThis.gc?.();
  await latenciesDuring(requests, () => wait(30_000));
  const idle = await latenciesDuring(requests, () => wait(10_000));
  const start = performance.now();
  const pruning = await latenciesDuring(requests, async () => {
    await call('PUT', `/projects/${projectId}/retention`, { versions: 100, days: 0 }, { authorization });
    for (; (await numberOf(database, prunedSql)) < lastVersion; await wait(100))
      if (performance.now() - start > 300_000) throw new Error('the backlog was not pruned within five minutes');
  });
  print(
    `Measured: ${lastVersion - prunedBefore} versions pruned in ${((performance.now() - start) / 1e3).toFixed(1)} s`,
  );
  const rowsOf = (phase: string, results: typeof idle): string[][] =>
    results.map(([name, latencies]) => [
      `${name}, ${phase}`,
      String(latencies.length),
      ...[0.5, 0.99, 1].map((q) => quantilesOf(latencies)(q).toFixed(1)),
    ]);
  printTable(
    ['request', 'count', 'p50 ms', 'p99 ms', 'max ms'],
    [...rowsOf('no pruning', idle), ...rowsOf('while pruning', pruning)],
  );
  const maxOf = (results: typeof idle): number => Math.max(...results.flatMap(([, latencies]) => latencies));
  check(maxOf(pruning) <= maxWaitMs, `no request takes more than ${maxWaitMs} ms while pruning`);
  if (maxOf(idle) > maxWaitMs) print('Requests were that slow without pruning too. Repeat this on an idle machine.');
}

const itemsReadSql = `SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'request_items'`;

/** Counts rows, so it does not depend on the machine. Connections report their statistics when they close. */
async function checkRequestItems(database: Client, readBefore: number): Promise<void> {
  const othersSql = `SELECT count(*) - 1 FROM pg_stat_activity WHERE backend_type = 'client backend'`;
  await eventually('the node has disconnected', async () => (await numberOf(database, othersSql)) === 0);
  const read = (await numberOf(database, itemsReadSql)) - readBefore;
  const ofProject = `FROM request_items WHERE project_id = '${projectId}'`;
  const [items, kept] = [
    await numberOf(database, `SELECT count(*) ${ofProject}`),
    await numberOf(database, `SELECT count(content) ${ofProject}`),
  ];
  check(kept === 0, `${items - kept} of the backlog's ${items} change requests are pruned`);
  check(read <= items * 5, `pruning read ${read} rows of request_items, which has ${items + closedRequests}`);
}

/** Returns the last version of the backlog. */
async function simulate(
  variables: Readonly<Record<string, string>>,
  database: Client,
  dataDirectory: string,
): Promise<number> {
  const year = await SimulatedYear.start(
    { ...variables, DATA_DIR: dataDirectory },
    (days + backlogDays) * writesPerDay,
  );
  try {
    await year.setPolicy(policy);
    await writeLargeDays(year, database, dataDirectory);
    await writeSmallDays(year, database, dataDirectory);
    await closeRequests(year, database);
    await writeBacklog(year);
    await year.flush();
    return year.version;
  } finally {
    await year.close();
  }
}

async function main(): Promise<void> {
  if (!Number.isInteger(largeDays) || !Number.isInteger(days) || largeDays <= steadyDay || days < largeDays)
    throw new Error(`Usage: npm run bench -- retention [LARGE_DAYS [DAYS]], with ${steadyDay} < LARGE_DAYS <= DAYS`);
  const directory = createBenchDirectory();
  const log = (level: string, message: string): void => (level === 'info' ? undefined : print(message));
  const postgres = await startEmbeddedPostgres({ dataDirectory: join(directory, 'postgres'), log });
  const database = new Client({ connectionString: postgres.connectionUrl });
  const dataDirectory = join(directory, 'node');
  const variables = {
    DATABASE_URL: postgres.connectionUrl,
    ADMIN_PASSWORD: password,
    LOG_LEVEL: 'error',
    WEBHOOK_ALLOWED_HOSTS: '127.0.0.1',
  };
  try {
    await database.connect();
    const lastVersion = await simulate(variables, database, dataDirectory);
    // A year's maintenance would otherwise be left for the measurement.
    await database.query('VACUUM ANALYZE');
    await database.query('CHECKPOINT');
    await database.query('SELECT pg_stat_force_next_flush()');
    const readBefore = await numberOf(database, itemsReadSql);
    const node = await NodeProcess.on(dataDirectory, variables);
    try {
      await node.start();
      await measureWaits(node.url, database, lastVersion);
    } finally {
      if (node.isRunning) await node.stop();
    }
    await checkRequestItems(database, readBefore);
    announce('Done');
  } finally {
    await database.end();
    await postgres.stop();
  }
}

void main();
