import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Client } from 'pg';
import { startEmbeddedPostgres } from '../../apps/server/src/database/embedded-postgres/embedded-postgres';
import { ConsensusService } from '../../apps/server/src/consensus/consensus.service';
import { users } from '../../apps/server/src/users/users.table';
import { eventually } from '../support/eventually';
import { RedisServer, withoutRedis } from '../support/redis-server';
import { cpuTime } from './cpu-time';
import type { GrowthJob } from './growth-jobs';
import { growthJobs } from './growth-jobs';
import { GrowthNode } from './growth-node';
import { routeCases, routesWithoutCase } from './growth-routes';
import { password } from './http-target';
import { printTable, quantilesOf } from './load-run';
import type { SeededData } from './queries-seed';
import { seedDatabase } from './queries-seed';

/**
 * Measures every GET route and background job on a node with 10,000 configs and on one with ten times as many.
 * `npm run bench -- growth [fewer more]`
 *
 * The figures are the combined CPU time of the node, its database and the client, so other load on the machine does not
 * affect them. A request may grow with its response size, and with the node's data only if its `scans` says why.
 */
const sizes = [Number(process.argv[2] ?? 10_000), Number(process.argv[3] ?? 100_000)] as const;
/** CPU time has a resolution of 10 ms. */
const minTotalMs = 200;
const minRuns = 5;
const maxRuns = 400;
/** Differences below these are negligible or noise. */
const negligibleMs = 1;
const tolerance = 1.6;

interface Cost {
  readonly ms: number;
  readonly bytes: number;
  readonly scans: string | undefined;
}

type Costs = Map<string, Cost>;

const print = (line: string): void => void process.stdout.write(`${line}\n`);

function cpuMs(): number {
  const { own, descendants } = cpuTime(process.pid);
  return (own + descendants) / 1_000;
}

/** The mirror is rebuilt after a start, which would be attributed to whatever is being measured. */
async function isIdle(): Promise<boolean> {
  const before = cpuMs();
  await wait(1_000);
  return cpuMs() - before < 100;
}

/** Uses the median for slow runs, because garbage collection doubles the time of some. */
async function costOf(run: (n: number) => Promise<unknown>): Promise<Pick<Cost, 'ms' | 'bytes'>> {
  let [times, bytes] = [0, Number(await run(0))];
  const timeOf = async (runs: number): Promise<number> => {
    const start = cpuMs();
    for (let n = 0; n < runs; n++) bytes = Number(await run(++times));
    return cpuMs() - start;
  };
  const samples: number[] = [];
  while (samples.length < minRuns) samples.push(await timeOf(1));
  const median = quantilesOf(samples)(0.5);
  if (median * minRuns >= minTotalMs) return { ms: median, bytes };
  // Fast runs are measured in batches.
  let [ms, runs] = [0, 0];
  for (let batch = minRuns; runs < maxRuns && ms < minTotalMs; batch *= 2) {
    ms += await timeOf(batch);
    runs += batch;
  }
  return { ms: ms / runs, bytes };
}

async function measureJobs(costs: Costs, jobs: Readonly<Record<string, GrowthJob>>): Promise<void> {
  for (const [name, { run, scans }] of Object.entries(jobs)) {
    process.stderr.write(`${name}\n`);
    if (scans === undefined) {
      costs.set(name, { ...(await costOf(run)), bytes: 0, scans });
      continue;
    }
    // A full scan takes long enough on its own, and some can run only once.
    const start = cpuMs();
    await run();
    costs.set(name, { ms: cpuMs() - start, bytes: 0, scans });
  }
}

async function measure(variables: Readonly<Record<string, string>>, seeded: SeededData): Promise<Costs> {
  const costs: Costs = new Map();
  const start = cpuMs();
  const node = await GrowthNode.start(variables);
  costs.set('boot', { ms: cpuMs() - start, bytes: 0, scans: 'every row of the state' });
  await node.logIn();
  await eventually('the node is idle', isIdle);
  const cases = routeCases(seeded);
  const missing = routesWithoutCase(cases);
  if (missing.length > 0) print(`GET routes without a case in test/load/growth-routes.ts: ${missing.join(', ')}`);
  for (const [name, { path, headers, isPublic, scans }] of Object.entries(cases)) {
    process.stderr.write(`${name}\n`);
    costs.set(name, { ...(await costOf((n) => node.get(path(n), headers, isPublic))), scans });
  }
  const { state } = node.app.get(ConsensusService, { strict: false });
  const adminId = state.of(users).find('email', 'admin@example.com')?.id ?? '';
  await measureJobs(costs, growthJobs(node, seeded, adminId));
  await node.close();
  return costs;
}

/** Autovacuum would run within minutes, and be attributed to whatever is being measured. */
async function vacuum(connectionString: string): Promise<void> {
  const database = new Client({ connectionString });
  await database.connect();
  await database.query('VACUUM ANALYZE');
  await database.end();
}

async function costsAt(configs: number, redisUrl: string | undefined): Promise<Costs> {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-growth-'));
  const log = (level: string, message: string): void => (level === 'info' ? undefined : print(message));
  const postgres = await startEmbeddedPostgres({ dataDirectory: join(directory, 'postgres'), log });
  try {
    const variables = {
      DATA_DIR: join(directory, 'node'),
      DATABASE_URL: postgres.connectionUrl,
      ADMIN_PASSWORD: password,
      LOG_LEVEL: 'error',
      REQUEST_TIMEOUT: '5m',
      ACCESS_TOKEN_TTL: '1d',
    };
    const start = performance.now();
    const seeded = await seedDatabase(variables, { configs, revisions: configs * 1.1, logins: configs / 10 });
    print(`${configs} configs: seeded in ${((performance.now() - start) / 1_000).toFixed(0)} s`);
    await vacuum(postgres.connectionUrl);
    return await measure(
      { ...variables, ...(redisUrl !== undefined && { REDIS_URL: redisUrl, REDIS_MIRROR: 'true' }) },
      seeded,
    );
  } finally {
    await postgres.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Builds a table row, and checks whether the cost grows faster than allowed. */
function compareCosts(
  name: string,
  few: Cost,
  many: Cost,
): { readonly cells: string[]; readonly growsTooFast: boolean } {
  const growth = many.ms / few.ms;
  const dataGrowth = sizes[1] / sizes[0];
  const allowed = many.scans === undefined ? Math.max(1, many.bytes / Math.max(1, few.bytes)) : dataGrowth;
  const growsTooFast = many.ms - few.ms * allowed > negligibleMs && growth > allowed * tolerance;
  const note = growsTooFast ? 'GROWS FASTER' : (many.scans ?? '');
  return {
    cells: [name, few.ms.toFixed(2), many.ms.toFixed(2), growth.toFixed(1), allowed.toFixed(1), note],
    growsTooFast,
  };
}

async function main(): Promise<void> {
  const redis = withoutRedis === undefined ? await RedisServer.start() : undefined;
  try {
    const few = await costsAt(sizes[0], redis?.url);
    // Otherwise the second cluster would find the first one's mirror.
    await redis?.client.flushall();
    const many = await costsAt(sizes[1], redis?.url);
    const rows = [...many].map(([name, cost]) => compareCosts(name, few.get(name) ?? cost, cost));
    const titles = sizes.map((size) => `ms at ${size}`);
    printTable(
      ['route or job', ...titles, 'growth', 'allowed', 'scans'],
      rows.map(({ cells }) => cells),
    );
    print(
      `grows faster than its data: ${
        rows
          .filter(({ growsTooFast }) => growsTooFast)
          .map(({ cells }) => cells[0])
          .join(', ') || 'nothing'
      }`,
    );
  } finally {
    await redis?.close();
  }
}

main().catch((error: unknown) => {
  print(error instanceof Error ? (error.stack ?? error.message) : String(error));
  process.exit(1);
});
