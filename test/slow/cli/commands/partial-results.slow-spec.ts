// Commands that would do less, or more, than they are asked to.
import { CommandLine, like } from '../../../support/cli/command-line';
import { Rollouts } from '../../../support/safety/rollouts';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../../support/node/world';

let world: World;
let base: TestProject;
let staging: TestProject;
let production: TestProject;
let shell: CommandLine;
let schema: string;

const fromStaging = ['promote', 'production', '--from', 'staging'];
const stages = [{ percent: 100, seconds: 3_600 }];

/** Runs a command that must succeed. */
async function cg(...args: readonly string[]) {
  const result = await shell.cg(...args);
  expect(result).toMatchObject({ code: 0, err: result.code === 0 ? result.err : '' });
  return result;
}

const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
const configOf = ({ id }: TestProject) => get(`/v1/projects/${id}/configs/app`);
const listConfigs = () => Promise.all([base, staging, production].map(({ id }) => get(`/v1/projects/${id}/configs`)));
const set = ({ id }: TestProject, path: string, value: unknown, ...flags: readonly string[]) =>
  cg('set', path, JSON.stringify(value), '-p', id, ...flags);

async function expectRefusal(args: readonly string[], warning: RegExp): Promise<void> {
  const before = await listConfigs();
  expect(await shell.cg(...args)).toEqual({ code: 2, out: expect.any(String), err: like(warning) });
  expect(await listConfigs()).toEqual(before);
}

async function createEverywhere(content: unknown): Promise<void> {
  await set(base, 'app', content, '--schema', schema);
  for (const name of ['staging', 'production']) await cg('promote', name);
}

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  base = await world.aProject();
  schema = unique('any');
  await world.aSchema({}, schema);
  shell = CommandLine.in(world, base);
  const create = async (name: string): Promise<TestProject> =>
    (await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name }).expect(201)).body;
  staging = await create('staging');
  production = await create('production');
});
afterEach(() => shell.remove());

describe('promote', () => {
  it('refuses a field that would stop following the base, and the whole config follows it', async () => {
    await createEverywhere({ on: false });
    for (const on of [true, false]) {
      await set(base, 'app#/on', on);
      await cg('promote', 'staging');
      await expectRefusal([...fromStaging, 'app#/on'], /stop following the base\. Promote the whole config/);
      await cg(...fromStaging, 'app');
      expect((await configOf(production)).content).toEqual({ on });
    }
  });

  it('refuses to replace an override that the path does not name', async () => {
    const content = (host: string, pool: number) => ({ db: { host, pool }, replicas: [{ host, pool }] });
    await createEverywhere(content('base', 1));
    await set(staging, 'app', content('stage', 2));
    await set(production, 'app', content('live', 1));
    await expectRefusal([...fromStaging, 'app#/replicas/0/pool'], /use cg set in production/);
    await expectRefusal([...fromStaging, 'app#/replicas'], /replaces all of it/);
    await expectRefusal([...fromStaging, 'app#/db'], /replaces the override of app#\/db\/host/);
    await cg(...fromStaging, 'app#/db/host', 'app#/db/pool');
  });

  it('refuses to skip a config with a temporary value, whether or not it is named', async () => {
    await createEverywhere({ a: 1 });
    await set(base, 'app#/a', 2, '--until', '+1h');
    for (const keys of [['app'], []])
      await expectRefusal(['promote', 'production', ...keys], /skips app: it holds a temporary value/);
    await cg('promote', 'production', '--accept', 'promotion-incomplete');
  });

  it('refuses to skip a deletion that overrides block, but only if its key is named', async () => {
    await createEverywhere('a\nb\n');
    await set(production, 'app', 'a\nlive\n');
    await cg('delete', 'app', '--yes');
    await expectRefusal(['promote', 'production', 'app'], /skips app: the base project deleted it/);
    await cg('promote', 'production');
  });

  it('merges an edited text, and refuses to skip one that conflicts', async () => {
    await createEverywhere('a\nb\nc\n');
    await set(production, 'app', 'a\nb\nlive\n');
    await set(base, 'app', 'A\nb\nc\n');
    await cg('promote', 'production');
    expect((await cg('get', 'app', '--text', '-p', production.id)).out).toBe('A\nb\nlive\n');
    await set(base, 'app', 'A\nb\nC\n');
    for (const keys of [['app'], []])
      await expectRefusal(['promote', 'production', ...keys], /skips app: .*--keep-conflicts/s);
  });

  it("prints the target's own diff of a merged text", async () => {
    await createEverywhere('port 1\nlog:\n info\ndebug:\n on\n');
    await set(production, 'app', 'port 1\nlog:\n info\n');
    await set(base, 'app', 'port 2\nlog:\n info\ndebug:\n on\n trace\n');
    const { out } = await cg('promote', 'production', '--keep-conflicts');
    expect(out.match(/(?<=^ +)[+-].+$/gm)).toEqual(['-port 1', '+port 2']);
  });

  it('names --include on every attempt to promote a config that staging created', async () => {
    await set(staging, 'app', { on: true }, '--schema', schema);
    for (const selection of [[], ['app'], ['app#'], ['app#/on']]) {
      const { err } = await shell.cg(...fromStaging, ...selection);
      expect(err).toContain('--include');
      expect(err).not.toMatch(/by its path|whole config|Run first/);
    }
    await cg(...fromStaging, 'app', '--include', 'app');
    expect((await configOf(production)).content).toEqual({ on: true });
  });

  it('refuses a path whose value would still expire, until cg set keeps it', async () => {
    await createEverywhere({ limits: { a: 1, b: 1 }, same: 1 });
    await set(staging, 'app#/limits', { a: 2, b: 2 });
    await cg(...fromStaging, 'app#/limits/a', '--until', '+1h');
    for (const path of ['app#/limits/a', 'app#/limits'])
      await expectRefusal([...fromStaging, path], /app#\/limits\/a is temporary .* use cg set/s);
    await cg(...fromStaging, 'app#/same', 'app#/limits/b');
    await set(production, 'app#/limits/a', 2);
    await cg(...fromStaging, 'app#/limits');
  });

  it('refuses a key whose promotion would still expire', async () => {
    await createEverywhere({ a: 1, b: 1 });
    await set(base, 'app#/a', 2);
    await cg('promote', 'production', 'app', '--until', '+1h');
    await expectRefusal(['promote', 'production', 'app'], /its temporary values still expire/);
  });
});

it('every write refuses to end or move the expiry of a value that it does not set', async () => {
  await createEverywhere({ on: true });
  const limits = { acme: 1000, host: 'old' };
  await set(production, 'app#/limits', limits, '--until', '+1h');
  await set(staging, 'app#/limits', { ...limits, host: 'new' });
  const inProduction = ['-p', production.id];
  for (const args of [
    ['set', 'app#/limits/beta', '5'],
    ['set', 'app#/limits/host', 'old'],
    ['unset', 'app#/limits/host'],
    ['replace', 'old', 'new', '--request'],
    [...fromStaging, 'app#/limits/host'],
  ])
    await expectRefusal([...args, ...inProduction], /also ends the expiry of app#\/limits\/acme/);
  const later = ['--until', '+9h'];
  await expectRefusal(['set', 'app#/limits/beta', '5', ...later, ...inProduction], /also moves the expiry/);
  await set(production, 'app#/limits', { ...limits, beta: 5 }, ...later);
});

it('set points out a misspelled field, and publishes it', async () => {
  await createEverywhere({ timeoutSeconds: 5 });
  expect((await set(base, 'app#/timeoutSecnds', 30)).err).toContain('Did you mean timeoutSeconds?');
});

it('set refuses the published value while instances use that of a rollout', async () => {
  await createEverywhere({ port: 1 });
  const rollouts = new Rollouts(world, base);
  try {
    await rollouts.connectMany(2);
    await set(base, 'app#/port', 2, '--stages', '100%/1h', '--detach');
    await expectRefusal(['set', 'app#/port', '1'], /cg rollout halt/);
  } finally {
    await rollouts.close();
  }
});

it('schema change names the environment of the only config that it breaks', async () => {
  await set(staging, 'app', 1, '--schema', schema);
  expect((await shell.cg('schema', 'change', schema, '{"type": "string"}')).err).toContain(`${base.name}/staging app`);
});

describe('replace', () => {
  it('refuses a text that an expiry brings back', async () => {
    await createEverywhere({ a: 'old', b: 'old' });
    await set(base, 'app#/a', 'standby', '--until', '+1h');
    await expectRefusal(['replace', 'old', 'new', '--request'], /text returns to app/);
  });

  it('names the environment of a single match', async () => {
    const host = unique('host');
    await set(staging, 'app', host, '--schema', schema);
    expect((await cg('replace', host, 'new', '--everywhere')).out).toContain(`${base.name}/staging`);
  });

  it('names the environments that require stages, and --split opens a change request for each', async () => {
    const host = unique('host');
    await createEverywhere({ host });
    for (const { id } of [staging, production])
      await world.asAdmin('put', `/v1/projects/${id}/safeguards`).send({ stages }).expect(200);
    const replace = ['replace', host, 'new', '--everywhere'];
    const hint = /rollout in \S+\/production, \S+\/staging\. Use --split/;
    expect((await cg(...replace)).err).toMatch(hint);
    for (const flag of ['--yes', '--request', '--stages']) await expectRefusal([...replace, flag], hint);

    const { out, err } = await cg(...replace, '--split', '-o', 'json');
    const requests: { id: string; projectIds: string[] }[] = JSON.parse(out).items;
    const staged = { title: 'Find and replace', state: 'approved', stages };
    expect(requests).toMatchObject([staged, staged, { state: 'approved', projectIds: [base.id] }]);
    await cg('publish', requests[2]!.id);
    expect((await configOf(production)).content).toEqual({ host });
    for (const { id } of requests.slice(0, 2)) {
      expect(err).toContain(`cg rollout start ${id.slice(0, 8)}`);
      await cg('rollout', 'start', id, '--unstaged');
    }
    expect((await configOf(production)).content).toEqual({ host: 'new' });
    await cg('promote', 'production', 'app');
    expect(await get(`/v1/projects/${production.id}/configs/app/overrides`)).toEqual([]);
  });
});
