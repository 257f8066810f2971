import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'supertest';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { CommandLine } from '../../support/cli/command-line';
import { expectProblem } from '../../support/http/problem';
import { aWorld, type TestProject, type TestSchema, type World } from '../../support/node/world';

const mebibyte = 1024 ** 2;
const budgetBytes = 8 * mebibyte;

let world: World;
let schema: TestSchema;
let project: TestProject;
beforeEach(async () => {
  world = await aWorld({ MAX_STATE_BYTES: '8MiB' });
  schema = await world.aSchema(true);
  project = await world.aProject();
});
afterEach(() => world.close());

/** Returns a string whose config takes almost this many MiB. */
const textOf = (mebibytes: number): string => 'x'.repeat(mebibytes * mebibyte - 20_000);
const pathOf = (rest: string): string => `/v1/projects/${project.id}/${rest}`;
const post = (path: string, body: object = {}): Test => world.asAdmin('post', path).send(body);
const create = (key: string, content: unknown): Test => post(pathOf('configs'), { key, schemaId: schema.id, content });
const update = (key: string, content: unknown): Test =>
  world
    .asAdmin('put', pathOf(`configs/${key}`))
    .set('If-Match', '*')
    .send({ content });
const keysOf = (count: number, prefix = 'large'): string[] => Array.from({ length: count }, (_, n) => `${prefix}-${n}`);
const countConfigs = async (): Promise<number> => (await world.asAdmin('get', pathOf('configs'))).body.items.length;
const expectRefused = async (write: Test): Promise<void> => void expectProblem(await write, 409, 'state-too-large');

function importLarge(keys: readonly string[], query = ''): Test {
  const configs = Object.fromEntries(keys.map((key) => [key, { schema: 'imported', content: textOf(1) }]));
  return post(pathOf(`import${query}`), { format: 1, schemas: { imported: {} }, configs });
}

async function readGauge(name: string): Promise<number> {
  const { text } = await world.http('get', '/metrics');
  return Number(new RegExp(`^config_guardian_${name} (\\S+)`, 'm').exec(text)?.[1]);
}

it('refuses what grows a state that is over its budget, and nothing else', async () => {
  await create('flags', { isOn: true }).expect(201);
  await world.asAdmin('put', pathOf('secrets/db')).send({ value: 'first' }).expect(200);
  await create('db', { password: { $secret: 'db' } }).expect(201);
  for (const key of ['shrunk', 'deleted']) await create(key, textOf(1)).expect(201);
  await update('shrunk', 'small').expect(200);
  const deletion = { title: 'Delete', items: [{ projectId: project.id, key: 'deleted', operation: 'delete' }] };
  const { body: deleted } = await post('/v1/changesets', deletion).expect(201);
  await importLarge(keysOf(8)).expect(200);

  await post(`/v1/changesets/${deleted.id}/revert`).expect(201);
  await post(pathOf('configs/shrunk/rollback'), { targetVersion: 1, expectedVersion: 2 }).expect(200);
  expect(await readGauge('state_budget_bytes')).toBe(budgetBytes);
  expect(await readGauge('state_bytes')).toBeGreaterThan(budgetBytes + mebibyte);

  const items = [{ projectId: project.id, key: 'new', operation: 'create', schemaId: schema.id, content: 1 }];
  await expectRefused(create('new', 1));
  await expectRefused(update('flags', { isOn: true, text: 'x'.repeat(1_000) }));
  await expectRefused(post('/v1/changesets', { title: 'Add', items }));
  await expectRefused(post('/v1/changesets', { title: 'Add', items, dryRun: true }));
  await expectRefused(post('/v1/requests', { title: 'Add', items }));
  await expectRefused(post('/v1/schemas', { name: 'new', content: {} }));
  await expectRefused(world.asAdmin('put', pathOf('secrets/new')).send({ value: 'new' }));
  const { body: environment } = await post(pathOf('environments'), { name: 'staging' }).expect(201);
  for (const dryRun of [true, false])
    await expectRefused(post(`/v1/projects/${environment.id}/promotions`, { keys: ['flags'], dryRun }));

  await update('flags', { isOn: false }).expect(200);
  await update('large-0', textOf(1).toUpperCase()).expect(200);
  await world
    .asAdmin('put', pathOf('secrets/db'))
    .send({ value: 'x'.repeat(10_000) })
    .expect(200);
  await post('/v1/changesets', { title: 'Restore', items, isRollback: true }).expect(201);
  await world.aUser();
  for (const key of keysOf(3)) await world.asAdmin('delete', pathOf(`configs/${key}`)).expect(204);
  await create('another', 1).expect(201);
});

it('lets a stated rollback use twice the budget, and a verified undo more', async () => {
  const restore = (keys: readonly string[], fields = {}, path = '/v1/changesets'): Test => {
    const item = { projectId: project.id, operation: 'create', schemaId: schema.id, content: textOf(1) };
    return post(path, { title: 'Restore', items: keys.map((key) => ({ ...item, key })), isRollback: true, ...fields });
  };
  await create('deleted', textOf(1)).expect(201);
  const deletion = { title: 'Delete', items: [{ projectId: project.id, key: 'deleted', operation: 'delete' }] };
  const { body: deleted } = await post('/v1/changesets', deletion).expect(201);
  for (const prefix of ['a', 'b', 'c']) await restore(keysOf(4, prefix)).expect(201);
  await restore(keysOf(4), { dryRun: true }).expect(200);
  await restore(keysOf(4)).expect(201);

  await expectRefused(restore(['more']));
  await expectRefused(restore(['more'], { dryRun: true }));
  await expectRefused(restore(['more'], {}, '/v1/requests'));
  await post(`/v1/changesets/${deleted.id}/revert`, { dryRun: true }).expect(200);
  await post(`/v1/changesets/${deleted.id}/revert`).expect(201);
});

it('previews and restores deleted configs with cg in a state that is over its budget', async () => {
  const shell = CommandLine.in(world, project);
  try {
    for (const key of ['web', 'mail'])
      await create(key, { password: 'Tr0ub4dor&3-horse' }).query('accept=plain-password').expect(201);
    await importLarge(keysOf(8)).expect(200);
    const items = [
      { projectId: project.id, key: 'excess', operation: 'create', schemaId: schema.id, content: textOf(1) },
    ];
    await post('/v1/changesets', { title: 'Restore', items, isRollback: true }).expect(201);
    const beforeDeletions = new Date(world.app.get(ConsensusService).now).toISOString();
    for (const key of ['web', 'mail']) await world.asAdmin('delete', pathOf(`configs/${key}`)).expect(204);

    const preview = await shell.cg('rollback', '--as-of', beforeDeletions);
    expect(preview.err).toContain('[plain-password]');
    expect(await shell.cg('restore', 'web')).toMatchObject({
      code: 0,
      err: expect.stringContaining('[plain-password]'),
    });
    await world.asAdmin('get', pathOf('configs/web')).expect(200);
  } finally {
    shell.remove();
  }
});

it('lets only as many concurrent writes pass as fit together', async () => {
  await importLarge(keysOf(6)).expect(200);
  const responses = await Promise.all(keysOf(6, 'more').map((key) => create(key, textOf(1))));
  expect(responses.map(({ status }) => status).sort((a, b) => a - b)).toEqual([201, 201, 409, 409, 409, 409]);
});

it('refuses an import whose first changeset would fit as a whole, and so does its dry run', async () => {
  await create('existing', textOf(1)).expect(201);
  for (const query of ['?dryRun=true', '']) await expectRefused(importLarge(keysOf(8), query));
  expect(await countConfigs()).toBe(1);
  expect((await world.asAdmin('get', '/v1/schemas')).text).not.toContain('imported');

  for (const query of ['?dryRun=true', '']) await importLarge(keysOf(7), query).expect(200);
  expect(await readGauge('state_bytes')).toBeLessThan(budgetBytes);
  // Nothing stays reserved.
  const freeBytes = budgetBytes - (await readGauge('state_bytes'));
  expect(() => world.app.get(ConsensusService).budget.require(freeBytes)).not.toThrow();
});

it('completes one of two concurrent imports that do not fit together, and writes nothing of the other', async () => {
  await importLarge([]).expect(200);
  const responses = await Promise.all(['a', 'b'].map((prefix) => importLarge(keysOf(6, prefix))));
  expect(responses.map(({ status }) => status).sort((a, b) => a - b)).toEqual([200, 409]);
  expect(await countConfigs()).toBe(6);
});

it('refuses cg apply --in-parts as a whole', async () => {
  const shell = CommandLine.in(world);
  try {
    const keys = keysOf(9);
    mkdirSync(join(shell.folder, 'configs'));
    for (const key of keys) shell.write(`configs/${key}.json`, JSON.stringify(textOf(1)));
    const apply = (...flags: string[]) => shell.cg('apply', 'configs', '-p', project.name, '--in-parts', ...flags);
    const refusal = { code: 2, err: expect.stringContaining('its budget of 8.0 MiB') };
    expect(await apply('--infer-schema', '--dry-run')).toMatchObject(refusal);
    shell.write('configs/.schemas.yaml', keys.map((key) => `${key}: ${schema.id}\n`).join(''));
    expect(await apply('--dry-run')).toMatchObject(refusal);
    expect(await apply()).toMatchObject(refusal);
    expect(await countConfigs()).toBe(0);
  } finally {
    shell.remove();
  }
});

it('refuses to restore a backup that needs over twice the budget', async () => {
  await importLarge(keysOf(3)).expect(200);
  const { body: backup } = await world.asAdmin('get', '/v1/cluster/backup').responseType('blob').expect(200);
  const small = await aWorld({ MAX_STATE_BYTES: '1MiB' });
  try {
    await expectRefused(small.asAdmin('post', '/v1/cluster/restore').type('application/gzip').send(backup));
    await small.aProject();
  } finally {
    await small.close();
  }
});

it('reports the memory that a deleted project still holds, and how to free it', async () => {
  await importLarge(keysOf(8)).expect(200);
  const [large, other] = [project, await world.aProject()];
  const createInOther = (): Test =>
    post(`/v1/projects/${other.id}/configs`, { key: 'new', schemaId: schema.id, content: textOf(1) });
  const refusal = async (): Promise<unknown> => expectProblem(await createInOther(), 409, 'state-too-large').detail;
  expect(await refusal()).not.toContain('Deleted projects');

  await world.asAdmin('delete', `/v1/projects/${large.id}`).expect(204);
  expect(await refusal()).toMatch(/Deleted projects and schemas still hold 7\.\d MiB.* restore it, delete its configs/);
  expect(await refusal()).not.toContain(large.name);

  await post(pathOf('restore')).expect(200);
  for (const key of keysOf(8)) {
    const items = [{ projectId: large.id, key, operation: 'delete' }];
    await post('/v1/changesets', { title: 'Delete', items }).expect(201);
  }
  await world.asAdmin('delete', `/v1/projects/${large.id}`).expect(204);
  await createInOther().expect(201);
});
