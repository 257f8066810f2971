import type { JsonValue } from '@config-guardian/values';
import { CommandLine, type CommandOutput, like } from '../../../support/cli/command-line';
import { eventually } from '../../../support/common/eventually';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let schema: Awaited<ReturnType<World['aSchema']>>;
let shell: CommandLine;

interface Config {
  readonly content: JsonValue;
  readonly version: number;
  readonly until?: string;
}

const pathOf = (key: string): string => `/v1/projects/${project.id}/configs/${key}`;
const create = (key: string, content: JsonValue) => world.aConfig(project, schema, key, content);
const read = async (key: string): Promise<Config> =>
  (await world.asAdmin('get', pathOf(key)).expect(200)).body as Config;

/** Writes a config over HTTP, as a colleague would. */
async function write(key: string, content: JsonValue): Promise<void> {
  const expectedVersion = (await read(key)).version;
  await world.asAdmin('put', pathOf(key)).send({ content, expectedVersion }).expect(200);
}

const waitForContent = (key: string, content: JsonValue, version: number): Promise<void> =>
  eventually(async (seen) => seen(await read(key)).version >= version).then(async () =>
    expect(await read(key)).toMatchObject({ content, version }),
  );

async function lastChangeOf(key: string): Promise<string> {
  const { body } = await world.asAdmin('get', `/v1/activity?projectId=${project.id}&limit=200`).expect(200);
  const { items } = body as { items: readonly { index: number; items: readonly { key: string }[] }[] };
  return String(items.find((change) => change.items.some((item) => item.key === key))?.index);
}

async function cg(...args: readonly string[]): Promise<CommandOutput> {
  const result = await shell.cg(...args);
  expect(result).toMatchObject({ code: 0, err: expect.any(String) as string });
  return result;
}

/** Runs `cg` with a time a few seconds from now, and with a later one if the machine was too slow for that. */
async function cgSoon(...args: readonly string[]): Promise<CommandOutput> {
  for (let seconds = 3; ; seconds *= 2) {
    const result = await shell.cg(...args, `+${seconds}s`);
    if (result.code === 0) return result;
    expect(result.err).toMatch(/must be (?:after now|in the future)|has passed/);
  }
}

/** Returns the keys of all items of a project's open change requests. */
async function requestedKeysIn({ id }: TestProject): Promise<readonly string[]> {
  const itemsAt = async (path: string) =>
    ((await world.asAdmin('get', path).expect(200)).body as { items: { id: string; key: string }[] }).items;
  const requests = await itemsAt(`/v1/requests?projectId=${id}&only=active`);
  const items = await Promise.all(requests.map((request) => itemsAt(`/v1/requests/${request.id}`)));
  return items.flat().map(({ key }) => key);
}

beforeAll(async () => {
  world = await sharedWorld();
  [project, schema] = [await world.aProject(), await world.aSchema({})];
  shell = CommandLine.in(world, project);
});
afterAll(() => shell.remove());

it('extends and shortens a temporary value, which still returns to its original', async () => {
  await create('log', { level: 'info' });
  await cg('set', 'log#/level', 'debug', '--until', '+1h');
  expect((await cg('set', 'log#/level', 'debug', '--until', '+3h')).err).toContain('Extended the temporary value');
  expect(Date.parse((await read('log')).until ?? '')).toBeGreaterThan(Date.now() + 2 * 3_600_000);
  await cgSoon('set', 'log#/level', 'debug', '--until');
  await waitForContent('log', { level: 'info' }, 5);
});

it('makes a temporary value permanent, but not by setting another value', async () => {
  await create('cart', { on: false, size: 1 });
  await cg('set', 'cart#/on', 'true', '--until', '+1h');
  expect((await cg('set', 'cart#/size', '1')).err).toMatch(/already has this value .*\n.* still expires on /);
  const { out } = await cg('set', 'cart#/on', 'true', '-o', 'json');
  expect(JSON.parse(out)).toMatchObject({ key: 'cart', version: 3, content: { on: true } });
  expect(await read('cart')).not.toHaveProperty('until');
  await cg('undo', await lastChangeOf('cart'));
  expect(await read('cart')).toHaveProperty('until');
});

it('ends a temporary change that is rolled back or undone', async () => {
  await create('rate', { max: 1 });
  await cg('set', 'rate#/max', '2', '--until', '+1h');
  await cg('rollback', 'rate');
  expect(await read('rate')).not.toHaveProperty('until');
  await cg('set', 'rate#/max', '3', '--until', '+1h');
  await cg('undo', await lastChangeOf('rate'));
  const config = await read('rate');
  expect(config.content).toEqual({ max: 1 });
  expect(config).not.toHaveProperty('until');
});

it('lists a running temporary change, and expires it early', async () => {
  await create('allow', { hosts: ['a'] });
  await cg('set', 'allow#/hosts/-', 'mine', '--until', '+1h');
  const [, id = ''] = /^(\w{8}) +running .* Change allow#/m.exec((await cg('requests')).out) ?? [];
  expect((await cg('requests', 'expire', id)).err).toBe('Expired Change allow#/hosts/-.\n');
  expect((await read('allow')).content).toEqual({ hosts: ['a'] });
});

it('names the values that an undo leaves alone, and exits with 1', async () => {
  await create('pool', { min: 1, max: 1 });
  await write('pool', { min: 2, max: 2 });
  const change = await lastChangeOf('pool');
  await write('pool', { min: 2, max: 3 });
  expect(await shell.cg('undo', change)).toEqual({
    code: 1,
    out: '~ pool\n    /min 2 → 1\n',
    err: like(/^Leaving pool#\/max alone: it was changed later\.\nChanged 1 config\.\n.* cannot be fully undone/),
  });
  expect((await cg('activity', '-n', '200')).out).toMatch(new RegExp(`^${change} .*\\n +\\(partly undone\\)$`, 'm'));
});

it('warns that undoing an earlier promotion leaves overrides', async () => {
  const base = await world.aProject();
  const inBase = (...args: readonly string[]) => cg(...args, '-p', base.name);
  await world.aConfig(base, schema, 'pool', { min: 1, max: 1 });
  const live = await world.asAdmin('post', `/v1/projects/${base.id}/environments`).send({ name: 'live' }).expect(201);
  const promote = async (): Promise<number> =>
    (await world.asAdmin('post', `/v1/projects/${live.body.id}/promotions`).send({}).expect(200)).body.changesets[0]
      .index;
  await promote();
  await inBase('set', 'pool#/min', '2');
  const change = await promote();
  await inBase('set', 'pool#/max', '2');
  await promote();
  expect((await inBase('undo', String(change))).err).toMatch(/^Warning: pool.* the restored values become overrides/);
});

it('shows a removal that is repeated as one step', async () => {
  await create('limits', { n: 1 });
  const path = '/old';
  const patch = [
    { op: 'add', path, value: null },
    { op: 'replace', path, value: null },
    { op: 'remove', path },
  ];
  const items = [{ projectId: project.id, key: 'limits', operation: 'patch', patch }];
  const publishAt = new Date(Date.now() + 3_600_000).toISOString();
  const { body } = await world.asAdmin('post', '/v1/requests').send({ title: 'Keep', items, publishAt }).expect(201);
  const { out } = await cg('requests', 'show', body.id);
  expect(out.match(/\/old .*/g)).toEqual(['/old is removed']);
});

it('refuses a second rollback, and names the version that goes further back', async () => {
  await create('menu', { n: 1 });
  for (const n of [2, 3]) await write('menu', { n });
  expect((await cg('rollback', 'menu')).err).toBe('');
  expect((await shell.cg('rollback', 'menu')).err).toMatch(/content from version 3,.*\n.* run: cg rollback menu 1\n/);
});

it.each([
  ['the previous version', 'toggle', []],
  ['an older version', 'dial', ['1']],
])('refuses a rollback after a change request has returned to %s', async (_name, key, version) => {
  await create(key, { n: 1 });
  for (const n of [2, 3]) await write(key, { n });
  await cg('rollback', key, ...version, '--publish-on-approval');
  const { code, err } = await shell.cg('rollback', key);
  expect([code, err]).toEqual([2, expect.stringContaining(`To restore version 3, run: cg rollback ${key} 3\n`)]);
  expect(await read(key)).toMatchObject({ version: 4 });
});

it('schedules and applies a rollback of more configs than fit in one changeset', async () => {
  const large = await world.aProject();
  const at = new Date().toISOString();
  await eventually('the clock has advanced', () => new Date().toISOString() > at);
  const items = Array.from({ length: 201 }, (_, n) => ({
    projectId: large.id,
    key: `c${n}`,
    operation: 'create',
    schemaId: schema.id,
    content: n,
  }));
  for (const batch of [items.slice(0, 200), items.slice(200)])
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Fill', items: batch }).expect(201);
  const rollback = ['rollback', '--as-of', at, '-p', large.name];
  await cg(...rollback, '--at', '+1h');
  expect((await requestedKeysIn(large)).toSorted()).toEqual(items.map(({ key }) => key).toSorted());
  const { out, err } = await cg(...rollback, '--yes', '-o', 'json');
  expect(err).toMatch(/^Warning: .* also changes .* and 197 more\.\n/);
  expect(err).toMatch(/^(Warning: .*\nChange request .* is no longer scheduled\.\n){2}Changed 201 configs\.\n$/);
  expect(JSON.parse(out)).toMatchObject({ items: { length: 201 }, hasMore: false });
});

it('opens change requests for all of an undo that does not fit in one', async () => {
  const large = await world.aProject();
  const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
  for (const key of keys) await world.aConfig(large, schema, key, {});
  const add = (path: string, value: string, someKeys: readonly string[]) => {
    const patch = [{ op: 'add', path, value }];
    const items = someKeys.map((key) => ({ projectId: large.id, key, operation: 'patch', patch }));
    return world.asAdmin('post', '/v1/changesets').send({ title: 'Add', items }).expect(201);
  };
  const { body } = await add('/small', 'x', keys);
  // An undo contains whole configs, so it grows with them.
  for (const key of keys) await add('/large', 'x'.repeat(800_000), [key]);
  await world.asAdmin('put', `/v1/projects/${large.id}/protection`).send({ approvals: 1 }).expect(200);
  const { err } = await cg('undo', String(body.index), '--request');
  expect(err.match(/^Opened change request/gm)?.length).toBeGreaterThan(1);
  expect((await requestedKeysIn(large)).toSorted()).toEqual(keys);
});
