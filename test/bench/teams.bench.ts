import { deepStrictEqual, strictEqual } from 'node:assert';
import { join } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { call, password } from './http-target';
import { median, printTable } from './load-run';
import { prepareRoleChecks, type RoleKind } from './role-checks';

/**
 * Compares what a member's Home and a permission check cost with team roles and with direct roles. Each kind has a
 * state of its own, so that the baseline pays nothing for teams. The check runs in this process, because the cost of
 * HTTP would hide it. The two kinds take turns.
 * `npm run bench -- teams [PROJECTS TEAMS ROUNDS]`
 */
const [projectCount = 250, teamCount = 50, rounds = 500] = process.argv.slice(2).map(Number);
const maxRatio = 1.2;
const environmentNames = ['development', 'staging', 'production'];
/** Each user is in every tenth team, so the member has 25 of 250 projects through five teams. */
const userCount = 10;

interface Copy {
  readonly id: string;
  readonly environments: readonly { readonly id: string }[];
}

/** A node on which the first user is logged in. */
interface Company {
  readonly url: string;
  readonly authorization: string;
}

async function logIn(url: string, email: string): Promise<string> {
  const { accessToken } = await call<{ accessToken: string }>(`${url}/v1/auth/login`, 'POST', { email, password });
  return `Bearer ${accessToken}`;
}

async function setUpCompany(url: string, kind: RoleKind): Promise<Company> {
  const authorization = await logIn(url, 'admin@example.com');
  const post = <Body = { readonly id: string }>(path: string, body: object): Promise<Body> =>
    call<Body>(url + path, 'POST', body, authorization);
  const userIds: string[] = [];
  for (let n = 0; n < userCount; n++)
    userIds.push((await post('/v1/users', { email: `user-${n}@example.com`, password })).id);
  const teamIds: string[] = [];
  for (let n = 0; kind === 'team' && n < teamCount; n++) {
    const { id } = await post('/v1/teams', { name: `team-${n}` });
    const memberUrl = `${url}/v1/teams/${id}/members/${userIds[n % userCount]}`;
    strictEqual((await fetch(memberUrl, { method: 'PUT', headers: { authorization } })).status, 204);
    teamIds.push(id);
  }
  const template = await post('/v1/projects', { name: 'template' });
  for (const name of environmentNames) await post(`/v1/projects/${template.id}/environments`, { name });

  for (let n = 0; n < projectCount; n++) {
    const { id, environments } = await post<Copy>('/v1/projects', { name: `service-${n}`, like: template.id });
    const familyIds = [id, ...environments.map((environment) => environment.id)];
    const team = n % teamCount;
    const user = team % userCount;
    if (kind === 'team')
      await post(`/v1/projects/${id}/team-roles`, { teamId: teamIds[team], role: 'editor', allEnvironments: true });
    else
      for (const each of familyIds) await post(`/v1/projects/${each}/roles`, { userId: userIds[user], role: 'editor' });
  }
  return { url, authorization: await logIn(url, 'user-0@example.com') };
}

const homePath = '/v1/overview?sort=name&limit=50&grouped=true';

async function measureHomeMs({ url, authorization }: Company): Promise<number> {
  const start = performance.now();
  const response = await fetch(url + homePath, { headers: { authorization } });
  await response.arrayBuffer();
  strictEqual(response.status, 200);
  return performance.now() - start;
}

async function namesOnHome({ url, authorization }: Company): Promise<readonly string[]> {
  const home = await call<{ items: { name: string }[] }>(url + homePath, 'GET', undefined, authorization);
  return home.items.map(({ name }) => name).sort();
}

/** Returns a row of the table, and fails the run if team roles cost too much. */
async function takeTurns(name: string, measureMs: (kind: RoleKind) => number | Promise<number>): Promise<string[]> {
  const samples: Record<RoleKind, number[]> = { direct: [], team: [] };
  // The first half of the rounds is the warm-up.
  for (let round = 0; round < 2 * rounds; round++)
    for (const kind of round % 2 === 0 ? (['direct', 'team'] as const) : (['team', 'direct'] as const))
      samples[kind].push(await measureMs(kind));
  const directMs = median(samples.direct.slice(rounds));
  const teamMs = median(samples.team.slice(rounds));
  const ratio = teamMs / directMs;
  if (ratio > maxRatio) process.exitCode = 1;
  return [name, (1_000 * directMs).toFixed(1), (1_000 * teamMs).toFixed(1), ratio.toFixed(2)];
}

async function compare(companies: Readonly<Record<RoleKind, Company>>): Promise<void> {
  const names = await namesOnHome(companies.direct);
  deepStrictEqual(await namesOnHome(companies.team), names);
  const size = { projectCount, teamCount, userCount };
  const checks = { direct: prepareRoleChecks('direct', size), team: prepareRoleChecks('team', size) };
  const rows = [
    await takeTurns(`Home with ${names.length} projects`, (kind) => measureHomeMs(companies[kind])),
    await takeTurns('permission check', (kind) => checks[kind]()),
  ];
  const title = `${projectCount} projects, ${teamCount} teams`;
  printTable([title, 'direct roles, median µs', 'team roles, median µs', `ratio (at most ${maxRatio})`], rows);
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const nodes: NodeProcess[] = [];
  const startCompany = async (kind: RoleKind): Promise<Company> => {
    const node = await NodeProcess.on(join(directory, kind), { ADMIN_PASSWORD: password });
    nodes.push(node);
    await node.start();
    return setUpCompany(node.url, kind);
  };
  try {
    await compare({ direct: await startCompany('direct'), team: await startCompany('team') });
  } finally {
    await Promise.all(nodes.map((node) => node.stop()));
  }
}

void main();
