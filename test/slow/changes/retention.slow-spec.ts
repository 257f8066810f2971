import { appendFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { writeBackup } from '../../../apps/server/src/node/backup/write-backup';
import { historyFile, installSnapshot } from '../../../apps/server/src/storage/consensus/snapshots/install-snapshot';
import { readHistory } from '../../../apps/server/src/storage/consensus/snapshots/read-history';
import { takeSnapshot } from '../../../apps/server/src/storage/consensus/snapshots/take-snapshot';
import { NodeDatabase } from '../../../apps/server/src/storage/database/node-database';
import { createRegistry } from '../../../apps/server/src/node/app/features';
import { HistoryPruner } from '../../../apps/server/src/changes/retention/history-pruner';
import { sampleUnlessNightly } from '../../support/runner/cases';
import { ChangeRequests } from '../../support/changes/change-requests';
import { queryOnce, temporaryDirectory } from '../../support/postgres/postgres-directory';
import { aMigratedDatabase, openedDataSource } from '../../support/storage/persisted-node';
import { expectProblem } from '../../support/http/problem';
import { aConsumer } from '../../support/delivery/linked-projects';
import { longStages, Rollouts } from '../../support/safety/rollouts';
import { downloadBackup, tablesContaining } from '../../support/storage/stored-values';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { aWorld, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

const engines = {
  raft: {},
  database: { CONSENSUS: 'database', JWT_SECRETS: `test:${'x'.repeat(32)}` },
};

// `test/e2e/retention.e2e-spec.ts` covers the main paths with Raft.
const sample = sampleUnlessNightly(['raft', 'database'] as const, (engine) => engine === 'database');

describe.each(sample)('retention with CONSENSUS=%s', (engine) => {
  let world: World;
  let requests: ChangeRequests;
  let schema: TestSchema;
  let menu: ValueChanges;

  beforeAll(async () => {
    world = await aWorld(engines[engine]);
    schema = await world.aSchema({});
    requests = new ChangeRequests(world, schema);
  });
  afterAll(() => world.close());
  beforeEach(async () => {
    menu = new ValueChanges(world, await world.aProject());
    await menu.create({ n: 1 }, schema.id);
  });
  afterEach(() => {
    expect(world.fatal).toEqual([]);
  });

  const projectPath = ({ project } = menu): string => `/v1/projects/${project.id}`;
  const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
  const post = (path: string, body: object = {}) => world.asAdmin('post', path).send(body);
  const setPolicy = (policy: object, config = menu) =>
    world.asAdmin('put', `${projectPath(config)}/retention`).send(policy);
  const erase = (versions: readonly number[], fields: object = {}, config = menu) =>
    post(`${config.path}/erasures`, { versions, ...fields });
  const inAnHour = (): string => new Date(Date.now() + 60 * 60_000).toISOString();
  const promote = (environment: ValueChanges) => post(`${projectPath(environment)}/promotions`).expect(200);
  const withdraw = (id: string) => post(`/v1/requests/${id}/withdraw`).expect(200);
  const tablesWith = (value: string) => tablesContaining((text) => queryOnce(world.databaseUrl, text), value);
  const revisions = async (
    config = menu,
  ): Promise<{ version: number; modIndex: number; createdAt: string; contentRemoved?: string }[]> =>
    (await get(`${config.path}/revisions?limit=200&changes=true`)).items.toReversed();
  const keptVersions = async (config = menu) =>
    (await revisions(config)).flatMap(({ version, contentRemoved }) => (contentRemoved ? [] : version));

  async function write(...contents: readonly object[]): Promise<void> {
    for (const content of contents) expect((await menu.put(content, { note: 'Because.' })).status).toBe(200);
  }

  async function prune(versions: number, days = 0): Promise<void> {
    await setPolicy({ versions, days }).expect(200);
    await world.app.get(HistoryPruner).prune();
  }

  function startBackup(spool: string): AsyncGenerator<string, void> {
    const origin = { clusterId: 'c', nodeId: 'n', release: '0', takenAt: '', spool };
    return writeBackup(world.app.get(NodeDatabase).dataSource, createRegistry().tables, origin);
  }

  async function anEnvironment(): Promise<ValueChanges> {
    const { body } = await post(`${projectPath()}/environments`, { name: 'staging' }).expect(201);
    const environment = new ValueChanges(world, body);
    await promote(environment);
    return environment;
  }

  /** Comments on a change request for another key, and returns the path of its comments and the comment's ID. */
  async function aComment(text: string): Promise<{ path: string; id: number }> {
    const { body } = await requests
      .open(world.admin, [requests.create(menu.project, unique('other'))], { publishOnApproval: true })
      .expect(201);
    const path = `/v1/requests/${body.id}/comments`;
    return { path, id: (await post(path, { text }).expect(200)).body.id };
  }

  async function expectRefusal(version: number, keyword: string): Promise<void> {
    const response = await erase([version]);
    expectProblem(response, 409, 'version-in-use');
    expect(response.body.errors).toContainEqual({
      pointer: '/versions/0',
      keyword,
      message: expect.stringContaining('; '),
    });
  }

  it('keeps what was current within the days, and the last content of a deleted config', async () => {
    await write({ n: 2 }, { n: 3 }, { n: 4 });
    await world.asAdmin('delete', `${menu.path}?expectedVersion=4`).expect(204);
    await prune(1, 1);
    expect(await keptVersions()).toEqual([1, 2, 3, 4, 5]);
    // Version 1 was replaced long ago. Version 2 is as old, but was current until today.
    await queryOnce(
      world.databaseUrl,
      `UPDATE config_revisions SET created_at = created_at - interval '2 days' WHERE project_id = '${menu.project.id}' AND version <= 2`,
    );
    await prune(1, 1);
    expect(await keptVersions()).toEqual([2, 3, 4, 5]);
    await prune(1);
    expect(await keptVersions()).toEqual([4, 5]);
    expectProblem(await erase([4, 5]), 404, 'revision-not-found');
    await erase([4]).expect(200);
    expect(await keptVersions()).toEqual([5]);
  });

  it('answers 410 wherever a pruned content is needed, and marks it in lists', async () => {
    const { body: changeset } = await menu.patch([replace('/n', 2)]).expect(201);
    await write({ n: 3 }, { n: 4 }, { n: 5 });
    await prune(2);
    const at = changeset.createdAt;
    for (const send of [
      () => world.asAdmin('get', `${menu.path}/revisions/2`),
      () => world.asAdmin('get', `${menu.path}/diff?from=3&to=4`),
      () => world.asAdmin('get', `${menu.path}?at=${at}`),
      () => world.asAdmin('get', `${projectPath()}/configs?at=${at}&include=content`),
      () => world.asAdmin('get', `/v1/compare?left=${menu.project.id}@${at}&right=${menu.project.id}`),
      () => post(`${menu.path}/rollback`, { targetVersion: 2, expectedVersion: 5 }),
      () => post(`${projectPath()}/restorations`, { at }),
      () => post(`/v1/activity/${changeset.index}/undo`),
      () => post(`/v1/changesets/${changeset.id}/revert`),
    ])
      expectProblem(await send(), 410, 'version-gone');
    expect((await get(`${projectPath()}/configs?at=${at}`)).items).toMatchObject([{ version: 2 }]);
    expect((await get(`/v1/changesets/${changeset.id}`)).items).toMatchObject([
      { contentRemoved: 'pruned', changes: [] },
    ]);
    const gone = { isUndone: false, undo: null, items: [{ contentRemoved: 'pruned', changes: [] }] };
    expect(await menu.activity()).toMatchObject([{ items: [{ changes: [{ after: 5 }] }] }, gone, gone, gone, gone]);
    expect((await menu.undo(await menu.lastIndex())).status).toBe(201);
    expect(await menu.content()).toEqual({ n: 4 });
  });

  it('names the configs that block a point in time, and compares or restores the others on request', async () => {
    const [deleted, kept] = [
      new ValueChanges(world, menu.project, 'deleted'),
      new ValueChanges(world, menu.project, 'kept'),
    ];
    for (const config of [deleted, kept]) await config.create({ n: 1 }, schema.id);
    await kept.put({ n: 2 });
    const [{ at }] = await menu.activity();
    for (const config of [menu, kept]) await config.put({ n: 3 });
    await world.asAdmin('delete', deleted.path).expect(204);
    for (const config of [menu, deleted, kept]) await erase([1], {}, config).expect(200);

    for (const keys of [undefined, ['menu', 'kept', 'deleted']]) {
      const restore = (skipRemoved?: true) => post(`${projectPath()}/restorations`, { at, keys, skipRemoved });
      expect(expectProblem(await restore(), 410, 'version-gone').detail).toMatch(/back deleted, menu: .*skipRemoved/);
      expect((await restore(true)).body).toMatchObject({
        items: [{ key: 'kept', content: { n: 2 } }],
        skippedKeys: ['deleted', 'menu'],
      });
    }
    const comparison = `/v1/compare?differing=true&markRemoved=true&left=${menu.project.id}@${at}&right=${menu.project.id}`;
    expect((await get(comparison)).items).toMatchObject([
      { key: 'deleted', contentRemoved: 'erased', changes: [], right: null },
      { key: 'kept', changes: [{ before: 2, after: 3 }] },
      { key: 'menu', contentRemoved: 'erased', changes: [] },
    ]);
    expect((await get(`${comparison}@${at}`)).items).toEqual([]);
  });

  it('compares an environment whose earlier base was pruned, and rejects only that item of a rollback', async () => {
    const staging = await anEnvironment();
    const [{ at }] = await staging.activity();
    await write({ n: 2 });
    await promote(staging);
    await prune(1);
    const { items } = await get(`/v1/compare?left=${staging.project.id}@${at}&right=${staging.project.id}`);
    expect(items).toMatchObject([{ changes: [{ before: 1, after: 2 }], right: { ownValues: [] } }]);
    expect(items[0].left).not.toHaveProperty('ownValues');
    const { body } = await post(`${projectPath(staging)}/restorations`, { at }).expect(200);
    expect(body.preview).toMatchObject([{ errors: [{ message: expect.stringContaining('pruned or erased') }] }]);
  });

  it('keeps what an open change request and a temporary change need', async () => {
    const item = {
      projectId: menu.project.id,
      key: menu.key,
      operation: 'update',
      content: { n: 1, m: 1 },
      expectedVersion: 1,
    } as const;
    const { body: open } = await requests.open(world.admin, [item], { publishAt: inAnHour() }).expect(201);
    await write({ n: 2 }, { n: 3 });
    const temporary = await menu.open([replace('/n', 99)], { until: inAnHour() });
    await write({ n: 99, a: 1 }, { n: 99, a: 2 });
    await prune(1);
    expect(await keptVersions()).toEqual([1, 3, 4, 6]);
    await expectRefusal(1, 'request');
    await expectRefusal(3, 'expiry');
    await menu.expire(temporary).expect(200);
    expect((await requests.decide(open.id, 'update', world.admin)).body.items).toMatchObject([
      { content: { n: 3, a: 2, m: 1 } },
    ]);
    await withdraw(open.id);
    await write({ n: 8 });
    await prune(1);
    expect(await keptVersions()).toEqual([8]);
    expect(await menu.request(open.id)).toMatchObject({
      title: open.title,
      items: [{ contentRemoved: 'pruned', content: null, changes: [] }],
    });
    const sql = `SELECT FROM request_items WHERE project_id = '${menu.project.id}' AND content IS NOT NULL`;
    expect(await queryOnce(world.databaseUrl, sql)).toEqual([]);
  });

  it('promotes a config whose newest version comes from a secret rotation', async () => {
    const staging = await anEnvironment();
    const rotate = (value: string, config = menu) =>
      world.asAdmin('put', `${projectPath(config)}/secrets/token`).send({ value });
    for (const config of [menu, staging]) await rotate('first', config);
    await write({ n: { $secret: 'token' } });
    for (const value of ['second', 'third']) await rotate(value);
    await prune(1);
    expect(await keptVersions()).toEqual([1, 2, 4]);
    await expectRefusal(2, 'current');
    await promote(staging);
    expect(await staging.content()).toEqual({ n: { $secret: 'token' } });
  });

  it('publishes a requested undo, even if a config that it leaves out was pruned', async () => {
    const other = new ValueChanges(world, await world.aProject());
    await other.create({ n: 1 }, schema.id);
    const both = [menu, other].map((config) => config.item(replace('/n', 2)));
    await post('/v1/changesets', { title: 'Both', items: both }).expect(201);
    const index = await menu.lastIndex();
    await write({ n: 2, a: 1 });
    const { items, reverts } = await menu.planUndo(index);
    const chosen = items.filter(({ projectId }: { projectId: string }) => projectId === menu.project.id);
    const { body: undo } = await requests.open(world.admin, chosen, { reverts, stages: longStages }).expect(201);
    await setPolicy({ versions: 1, days: 0 }, other).expect(200);
    await prune(1);
    expect([await keptVersions(), await keptVersions(other)]).toEqual([[1, 2, 3], [2]]);
    await expectRefusal(1, 'request');
    await post('/v1/rollouts', { requestId: undo.id, hash: undo.hash, unstaged: true }).expect(201);
    expect(await menu.content()).toEqual({ n: 1, a: 1 });
    expect((await other.activity())[0]).toMatchObject({ index, isUndone: false, isPartlyUndone: true });
  });

  it('keeps the undo window, also the base that undoing a promotion restores', async () => {
    const staging = await anEnvironment();
    await write({ n: 2 }, { n: 3 });
    for (const { project } of [menu, staging]) await requests.protect(project).expect(200);
    const emergency = { emergency: 'Down.' };
    await post(`${projectPath(staging)}/promotions`, emergency).expect(200);
    expect((await menu.put({ n: 4 }, emergency)).status).toBe(200);
    await prune(1);
    expect(await keptVersions()).toEqual([1, 3, 4]);
    await expectRefusal(1, 'undo-window');
    await expectRefusal(3, 'undo-window');
    expect((await staging.undo(await staging.lastIndex())).status).toBe(201);
    expect(await staging.content()).toEqual({ n: 1 });
  });

  it('lets an emergency change block an erasure only if another user can acknowledge it', async () => {
    const leaked = unique('leaked');
    await write({ password: leaked });
    await requests.protect(menu.project).expect(200);
    await world.aMember(menu.project, 'viewer');
    await menu.put({ n: 3 }, { emergency: 'Leak.' });
    await expectRefusal(2, 'undo-window');
    for (const n of [4, 5]) await menu.put({ n }, { emergency: 'Leak.' });
    await erase([2]).expect(200);
    expect((await tablesWith(leaked)).filter((table) => table !== 'log_entries')).toEqual([]);
    const [, second, first] = await menu.activity();
    expect(await menu.request(first.changeRequestId)).toMatchObject({
      isSeen: false,
      items: [{ contentRemoved: 'erased' }],
    });

    const editor = await world.aMember(menu.project, 'editor');
    await expectRefusal(3, 'request');
    for (const { changeRequestId } of [first, second])
      await world.as(editor, 'post', `/v1/requests/${changeRequestId}/seen`).send({}).expect(200);
    await erase([3]).expect(200);
  });

  it('names a rollout that needs the version', async () => {
    const rollouts = new Rollouts(world, menu.project);
    await rollouts.connect({ instance: 'pod', keys: menu.key });
    const id = await menu.open([replace('/n', 2)], { stages: longStages });
    expect((await rollouts.start(id)).status).toBe(201);
    await expectRefusal(1, 'rollout');
    await rollouts.control(id, 'halt');
    await rollouts.close();
  });

  it('erases a value from a promotion that was never published, and from no other change request of the environment', async () => {
    const leaked = unique('hunter2-promoted');
    const staging = await anEnvironment();
    const other = await staging.open([replace('/n', 'unrelated')], { publishAt: inAnHour() });
    await withdraw(other);
    await requests.protect(staging.project).expect(200);
    await write({ password: leaked });
    const request = { title: 'Promote', promotion: { projectId: staging.project.id } };
    const { body: promotion } = await post('/v1/requests', request).expect(201);
    await write({ n: 3 });
    await expectRefusal(2, 'request');
    await withdraw(promotion.id);

    expect((await erase([2]).expect(200)).body).toMatchObject({ isSearchComplete: true, remainingCopies: [] });
    for (const value of [leaked, promotion.hash])
      expect((await tablesWith(value)).filter((table) => table !== 'log_entries')).toEqual([]);
    expect((await staging.request(promotion.id)).items).toMatchObject([{ contentRemoved: 'erased', content: null }]);
    expect((await staging.request(other)).items).toMatchObject([{ content: { n: 'unrelated' } }]);
  });

  it('finds a password in a URL whose other parts have changed', async () => {
    const urls = ['shop:s3cret-pw@db-1', 'shop:s3cret-pw@db-2', 'shop@db-3', 'shop@db-4'];
    await write(...urls.map((url) => ({ url: `postgres://${url}/orders-2026` })));
    expect((await erase([2]).expect(200)).body).toMatchObject({
      isSearchComplete: true,
      remainingCopies: [{ version: 3, match: 'value' }],
    });
  });

  it.each([
    ['is still in the current version', 'leaked-password', 'leaked-password'],
    ['is short', 'hunter2', 'replaced'],
    ['is a number', 1234567890, 0],
  ])('reports an incomplete search if the value %s', async (_case, leaked, current) => {
    await write({ password: leaked }, { password: leaked, n: 3 }, { password: current, n: 4 });
    expect((await erase([2]).expect(200)).body.isSearchComplete).toBe(false);
  });

  it('erases a value from the error with which an instance halted a rollout', async () => {
    const leaked = unique('hunter2-rejected');
    const rollouts = new Rollouts(world, menu.project);
    await rollouts.connect({ instance: 'pod', keys: menu.key });
    const id = await menu.open([replace('/n', leaked)], { stages: longStages });
    await rollouts.start(id);
    const [holder] = await rollouts.holdersOf(id);
    await holder?.reject(`cannot log in with ${leaked}`);
    await rollouts.waitFor(id, { state: 'halted' });
    await rollouts.close();
    await withdraw(id);
    await write({ n: 2 });
    await revisions();
    expect(await tablesWith(leaked)).toContain('rollout_events');
    await erase([1]).expect(200);
    expect((await tablesWith(leaked)).filter((table) => table !== 'log_entries')).toEqual([]);
    expect(await rollouts.get(id)).toMatchObject({ state: 'halted', reason: expect.stringContaining('erased') });
  });

  it('finds a password in a comment, which a deletion removes from the history', async () => {
    const leaked = unique('hunter2-comment');
    await write({ n: 2 });
    const { path, id } = await aComment(`Log in with\n"${leaked}".`);
    const findCopies = async () =>
      (await erase([1], { dryRun: true, find: `"${leaked}"` }).expect(200)).body.remainingCopies;
    expect(await findCopies()).toMatchObject([{ projectId: menu.project.id, commentId: id }]);
    // The database engine trims its log about a minute later.
    const log = engine === 'database' ? ['log_entries'] : [];
    expect(await tablesWith(leaked)).toEqual([...log, 'request_comments']);
    await world.asAdmin('delete', `${path}/${id}`).expect(204);
    expect([await tablesWith(leaked), await findCopies()]).toEqual([log, []]);
    expect(await get('/v1/audit/verify')).toMatchObject({ valid: true });
  });

  it('erases in a database that missed the erasure, when it installs a snapshot', async () => {
    const leaked = unique('hunter2-missed');
    const comment = await aComment(leaked);
    await write({ password: leaked }, { n: 3 });
    await revisions();
    const [source, registry, directory] = [
      world.app.get(NodeDatabase).dataSource,
      createRegistry(),
      temporaryDirectory(),
    ];
    const database = await aMigratedDatabase();
    const { url } = database;
    const target = await openedDataSource(url);
    const transfer = async (after: number): Promise<number> => {
      const { index } = await takeSnapshot(source, registry.tables, 0, directory.path);
      const file = join(directory.path, historyFile);
      writeFileSync(file, '');
      let cursor: string | null = null;
      do {
        const { lines, next } = await readHistory(source, registry.tables, { after, upTo: index }, cursor);
        appendFileSync(file, lines);
        cursor = next;
      } while (cursor !== null);
      const options = after === 0 ? { newOwner: { clusterId: 'c', nodeId: 'n', incarnation: 'i' } } : {};
      await installSnapshot(target, registry, directory.path, { index, membership: '' }, options);
      return index;
    };
    const copiesInTarget = () => tablesContaining((text) => queryOnce(url, text), leaked);
    const index = await transfer(0);
    expect((await copiesInTarget()).toSorted()).toEqual(['config_revisions', 'request_comments']);
    await world.asAdmin('delete', `${comment.path}/${comment.id}`).expect(204);
    await erase([2]).expect(200);
    await transfer(index);
    directory.remove();
    await target.destroy();
    expect(await copiesInTarget()).toEqual([]);
    await database.drop();
  });

  it('fails a backup that overlaps with an erasure while no project has a policy', async () => {
    for (const { project_id: id } of await queryOnce(world.databaseUrl, 'SELECT project_id FROM retention_policies'))
      await world
        .asAdmin('put', `/v1/projects/${String(id)}/retention`)
        .send({ versions: null, days: null })
        .expect(200);
    await write({ n: 2 });
    await revisions();
    const spool = temporaryDirectory();
    const backup = startBackup(spool.path);
    await backup.next();
    await erase([1]).expect(200);
    await expect(readText(backup)).rejects.toThrow('take it again');
    spool.remove();
  });

  it('restores a backup with comments, and pruned and erased versions', async () => {
    const { path, id } = await aComment('Deleted.');
    await post(path, { text: 'Kept.' }).expect(200);
    await world.asAdmin('delete', `${path}/${id}`).expect(204);
    await write({ n: 2 }, { n: 3 });
    await prune(1);
    await erase([2]).expect(200);
    const { file } = await downloadBackup(world.url, `Bearer ${world.admin.accessToken}`);
    const restored = await aWorld(engines[engine]);
    try {
      await restored.asAdmin('post', '/v1/cluster/restore').type('application/gzip').send(file).expect(200);
      const admin = await restored.logIn(world.admin.email, world.admin.password);
      const { body } = await restored.as(admin, 'get', `${menu.path}/revisions`).expect(200);
      expect(body.items).toMatchObject([
        { content: { n: 3 } },
        { contentRemoved: 'erased' },
        { contentRemoved: 'pruned' },
      ]);
      expect((await restored.as(admin, 'get', path)).body.items).toMatchObject([{ text: null }, { text: 'Kept.' }]);
      const rollback = restored.as(admin, 'post', `${menu.path}/rollback`);
      expectProblem(await rollback.send({ targetVersion: 1, expectedVersion: 3 }), 410, 'version-gone');
      expect((await restored.as(admin, 'get', '/v1/audit/verify')).body).toMatchObject({ valid: true });
    } finally {
      await restored.close();
    }
  });

  it('reports the source of an erased copy, and a copy whose source is pruned', async () => {
    const password = unique('leaked-in-links');
    const key = menu.path.split('/').at(-1) ?? '';
    const consumer = await aConsumer(world, menu.project, key);
    await write({ password, n: 2 }, { password, n: 3 }, { n: 4 });
    await prune(2);
    const copyErasure = post(`/v1/projects/${consumer.id}/configs/${key}/erasures`, { versions: [3], dryRun: true });
    const responses = [await copyErasure.expect(200), await erase([3]).expect(200)];
    expect(responses.map(({ body }) => body.remainingCopies)).toMatchObject([
      [
        { projectId: consumer.id, version: 2 },
        { projectId: menu.project.id, version: 3 },
      ],
      [{ projectId: consumer.id, version: 2 }],
    ]);
  });

  it('erases a shared version in current and former consumers, and restores their links from a backup', async () => {
    const leaked = unique('leaked-in-copies');
    const [current, former] = [await world.aProject(), await world.aProject()];
    const key = menu.path.split('/').at(-1);
    for (const { id } of [current, former]) {
      await world.asAdmin('put', `${projectPath()}/shares/${key}/${id}`).expect(200);
      const link = world.asAdmin('put', `/v1/projects/${id}/links/${key}`);
      await link.send({ sourceProjectId: menu.project.id }).expect(200);
    }
    await write({ password: leaked });
    await world.asAdmin('delete', `/v1/projects/${former.id}/links/${key}?confirm=true`).expect(204);
    await write({ n: 3 });
    expect((await erase([2]).expect(200)).body.remainingCopies).toEqual([]);
    const { file, text } = await downloadBackup(world.url, `Bearer ${world.admin.accessToken}`);
    expect(text).toContain(current.id);
    expect(text).not.toContain(leaked);

    const restored = await aWorld(engines[engine]);
    try {
      await restored.asAdmin('post', '/v1/cluster/restore').type('application/gzip').send(file).expect(200);
      const admin = await restored.logIn(world.admin.email, world.admin.password);
      await restored
        .as(admin, 'put', menu.path)
        .send({ content: { n: 4 }, expectedVersion: 3 })
        .expect(200);
      const revisionsIn = async ({ id }: TestProject) =>
        (await restored.as(admin, 'get', `/v1/projects/${id}/configs/${key}/revisions`).expect(200)).body.items;
      const firstTwo = [{ contentRemoved: 'erased', source: { version: 2 } }, { content: { n: 1 } }];
      expect(await revisionsIn(current)).toMatchObject([{ content: { n: 4 } }, { content: { n: 3 } }, ...firstTwo]);
      expect(await revisionsIn(former)).toMatchObject([{ operation: 'delete' }, ...firstTwo]);
    } finally {
      await restored.close();
    }
  });

  it('keeps a backup consistent while pruning goes on', async () => {
    await write({ n: 'in the backup' });
    await prune(1);
    const spool = temporaryDirectory();
    const backup = startBackup(spool.path);
    await backup.next();
    await write({ n: 3 });
    await prune(1);
    expect(await keptVersions()).toEqual([3]);
    const text = await readText(backup);
    spool.remove();
    expect(
      text.split('\n').filter((line) => line.includes('config_revisions') && line.includes('in the backup')),
    ).toHaveLength(1);
  });
});
