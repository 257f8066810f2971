import { strictEqual } from 'node:assert';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { maxCopiesPerEntry } from '../../apps/server/src/content/configs/copies/copy-limits.rules';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { call, password } from './http-target';
import { median, printTable } from './load-run';

/**
 * Measures the whole access review, and the slowest read of a config meanwhile. Each project has three environments
 * and one team of ten users, each of whom has a token. As many productions as possible link one config. The second company
 * also makes all users viewers of every production. Its review has over ten times as many entries, so only the limit
 * for reads applies to it.
 * `npm run bench -- access-review [PROJECTS USERS ROUNDS]`
 */
const [projectCount = 250, userCount = 500, rounds = 5] = process.argv.slice(2).map(Number);
const teamSize = 10;
const limits = { reviewMs: 2_000, readMs: 100 };

interface Project {
  readonly id: string;
  readonly apiKey: string;
  readonly environments: readonly { readonly id: string; readonly name: string }[];
}

class Company {
  readonly userIds: string[] = [];
  readonly productionIds: string[] = [];

  constructor(
    readonly url: string,
    readonly authorization: string,
  ) {}

  post<Body = { readonly id: string }>(path: string, body: object): Promise<Body> {
    return call<Body>(this.url + path, 'POST', body, this.authorization);
  }

  async put(path: string, body: object = {}): Promise<void> {
    const headers = { authorization: this.authorization, 'content-type': 'application/json' };
    const response = await fetch(this.url + path, { method: 'PUT', headers, body: JSON.stringify(body) });
    strictEqual(response.ok, true, await response.text());
  }

  async addTeam(name: string, userIds: readonly string[]): Promise<string> {
    const { id } = await this.post('/v1/teams', { name });
    for (const userId of userIds) await this.put(`/v1/teams/${id}/members/${userId}`);
    return id;
  }
}

async function logIn(url: string, email: string): Promise<string> {
  const { accessToken } = await call<{ accessToken: string }>(`${url}/v1/auth/login`, 'POST', { email, password });
  return `Bearer ${accessToken}`;
}

/** Returns an API key that reads the shared config. */
async function setUp(company: Company): Promise<string> {
  const { url, userIds, productionIds } = company;
  for (let n = 0; n < userCount; n++) {
    const email = `user-${n}@example.com`;
    const { id } = await company.post('/v1/users', { email, password });
    await call(`${url}/v1/users/${id}/tokens`, 'POST', { name: 'deploy' }, await logIn(url, email));
    userIds.push(id);
  }
  const teamIds: string[] = [];
  for (let start = 0; start < userCount; start += teamSize)
    teamIds.push(await company.addTeam(`team-${start}`, userIds.slice(start, start + teamSize)));
  const template = await company.post<Project>('/v1/projects', { name: 'platform' });
  for (const name of ['development', 'staging', 'production'])
    await company.post(`/v1/projects/${template.id}/environments`, { name });
  const { id: schemaId } = await company.post('/v1/schemas', { name: 'kafka', content: {} });
  await company.post(`/v1/projects/${template.id}/configs`, { key: 'kafka', schemaId, content: { port: 9092 } });
  for (let n = 0; n < projectCount; n++) {
    const { id, environments } = await company.post<Project>('/v1/projects', {
      name: `service-${n}`,
      like: template.id,
    });
    const grant = { teamId: teamIds[n % teamIds.length], role: 'editor', allEnvironments: true };
    await company.post(`/v1/projects/${id}/team-roles`, grant);
    productionIds.push(...environments.flatMap((each) => (each.name === 'production' ? each.id : [])));
  }
  for (const id of productionIds.slice(0, maxCopiesPerEntry)) {
    await company.put(`/v1/projects/${template.id}/shares/kafka/${id}`);
    await company.put(`/v1/projects/${id}/links/kafka`, { sourceProjectId: template.id });
  }
  return template.apiKey;
}

interface ReviewPage {
  readonly items: readonly { readonly access: readonly object[] }[];
  readonly nextCursor: string | null;
}

/** Returns the number of entries. */
async function readReview({ url, authorization }: Company): Promise<number> {
  let entryCount = 0;
  for (let query: string | null = ''; query !== null;) {
    const page: ReviewPage = await call(`${url}/v1/access-review?limit=200${query}`, 'GET', undefined, authorization);
    for (const { access } of page.items) entryCount += access.length;
    query = page.nextCursor && `&cursor=${page.nextCursor}`;
  }
  return entryCount;
}

/** Reads a config again and again until the work is done. Returns the duration of the slowest read. */
async function measureSlowestReadMs(url: string, apiKey: string, work: Promise<unknown>): Promise<number> {
  const isDone = new AbortController();
  void work.finally(() => isDone.abort());
  let slowestMs = 0;
  while (!isDone.signal.aborted) {
    const start = performance.now();
    const response = await fetch(`${url}/v1/read/kafka`, { headers: { 'x-api-key': apiKey } });
    await response.arrayBuffer();
    strictEqual(response.status, 200);
    slowestMs = Math.max(slowestMs, performance.now() - start);
    await delay(2);
  }
  return slowestMs;
}

/** Returns a row of the table, and fails the run if a limit is exceeded. */
async function measure(name: string, company: Company, apiKey: string, maxReviewMs = Infinity): Promise<string[]> {
  const samples = { reviewMs: [] as number[], readMs: [] as number[], idleReadMs: [] as number[] };
  const entryCount = await readReview(company);
  for (let round = 0; round < rounds; round++) {
    const start = performance.now();
    samples.readMs.push(await measureSlowestReadMs(company.url, apiKey, readReview(company)));
    const durationMs = performance.now() - start;
    samples.reviewMs.push(durationMs);
    samples.idleReadMs.push(await measureSlowestReadMs(company.url, apiKey, delay(durationMs)));
  }
  const [reviewMs, readMs] = [median(samples.reviewMs), Math.max(...samples.readMs)];
  if (reviewMs > maxReviewMs || readMs > limits.readMs) process.exitCode = 1;
  return [name, String(entryCount), ...[reviewMs, readMs, Math.max(...samples.idleReadMs)].map((ms) => ms.toFixed(0))];
}

async function main(): Promise<void> {
  const node = await NodeProcess.on(join(createBenchDirectory(), 'node'), {
    ADMIN_PASSWORD: password,
    ACCESS_TOKEN_TTL: '24h',
    // Hashing the passwords of the users would otherwise take minutes.
    NODE_OPTIONS: `--require ${resolve('test/support/runner/low-bcrypt-cost.cjs')}`,
  });
  try {
    await node.start();
    const company = new Company(node.url, await logIn(node.url, 'admin@example.com'));
    const apiKey = await setUp(company);
    const rows = [await measure('one team each', company, apiKey, limits.reviewMs)];
    const teamId = await company.addTeam('everyone', company.userIds);
    for (const id of company.productionIds)
      await company.post(`/v1/projects/${id}/team-roles`, { teamId, role: 'viewer' });
    rows.push(await measure('all view production', company, apiKey));
    const headings = [
      'entries',
      'review, median ms',
      `slowest read, ms (at most ${limits.readMs})`,
      'without a review, ms',
    ];
    printTable([`${projectCount} projects, ${userCount} users`, ...headings], rows);
  } finally {
    await node.stop();
  }
}

void main();
