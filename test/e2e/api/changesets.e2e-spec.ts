import { Changesets, remove, update } from '../../support/changes/changesets';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let changesets: Changesets;
let shop: TestProject;
let stock: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  changesets = new Changesets(world, await world.aSchema());
  [shop, stock] = [await world.aProject(), await world.aProject()];
});

describe('a changeset', () => {
  it('changes configs in several projects at one index, and is available at its Location and in each project', async () => {
    const [updatedKey, deletedKey] = [await changesets.aConfig(shop), await changesets.aConfig(stock)];
    const newKey = unique('fresh');
    const items = [update(shop, updatedKey, 2), remove(stock, deletedKey), changesets.create(stock, newKey)];
    const created = await changesets.post(items, { note: 'The old port is in use.' }).expect(201);
    expect(created.body).toEqual({
      id: expect.any(String),
      title: 'Move the port',
      note: 'The old port is in use.',
      index: expect.any(Number),
      items: [
        { projectId: shop.id, key: updatedKey, operation: 'update', version: 2, previousVersion: 1 },
        { projectId: stock.id, key: deletedKey, operation: 'delete', version: 2, previousVersion: 1 },
        { projectId: stock.id, key: newKey, operation: 'create', version: 1, previousVersion: null },
      ],
      revertedBy: null,
      createdAt: expect.any(String),
      createdBy: world.admin.userId,
      createdByName: world.admin.email,
    });
    for (const [project, key] of [
      [shop, updatedKey],
      [stock, newKey],
    ] as const)
      expect((await changesets.configOf(project, key)).body.modIndex).toBe(created.body.index);
    expect((await changesets.configOf(stock, deletedKey)).status).toBe(404);
    const found = await world.asAdmin('get', String(created.headers['location'])).expect(200);
    expect(found.body).toMatchObject({
      id: created.body.id,
      items: [
        { changes: [{ pointer: '/port', kind: 'changed', before: 8080, after: 2 }] },
        { changes: [{ pointer: '', kind: 'removed', before: { port: 8080 } }] },
        { changes: [{ pointer: '', kind: 'added', after: { port: 1 } }] },
      ],
    });
    const listed = await world.asAdmin('get', `/v1/changesets?projectId=${stock.id}&limit=1`).expect(200);
    expect(listed.body.items).toEqual([created.body]);
    const revision = `/v1/projects/${shop.id}/configs/${updatedKey}/revisions/2`;
    expect((await world.asAdmin('get', revision).expect(200)).body.note).toBe('The old port is in use.');
  });

  it('reports the errors of all items and changes nothing', async () => {
    const [one, other] = [await changesets.aConfig(shop), await changesets.aConfig(shop)];
    const invalid = expectProblem(
      await changesets.post([update(shop, one, 1), update(shop, other, 'x'), changesets.create(stock, 'new', 0)]),
      422,
      'content-invalid',
    );
    expect(invalid.errors).toMatchObject([
      { pointer: '/items/1/content/port', keyword: 'type' },
      { pointer: '/items/2/content/port', keyword: 'minimum' },
    ]);
    const stale = expectProblem(
      await changesets.post([
        update(shop, one, 1, 7),
        update(shop, other, 1),
        changesets.create(stock, 'new'),
        update(shop, other + 'x', 1),
      ]),
      409,
      'version-conflict',
    );
    expect(stale.errors).toEqual([{ pointer: '/items/0', message: expect.stringContaining(one), currentVersion: 1 }]);
    for (const key of [one, other]) expect((await changesets.configOf(shop, key)).body.version).toBe(1);
    expectProblem(await changesets.configOf(stock, 'new'), 404, 'config-not-found');
  });

  it('rejects duplicate configs, reporting both items, and items with missing fields', async () => {
    const key = await changesets.aConfig(shop);
    const twice = expectProblem(
      await changesets.post([update(shop, key, 1), update(stock, key, 1), update(shop, key, 2)]),
      400,
      'validation-failed',
    );
    expect(twice.errors?.map(({ pointer }) => pointer)).toEqual(['/items/0', '/items/2']);
    const { errors } = expectProblem(
      await changesets.post([
        { projectId: shop.id, key, operation: 'rollback', content: 1, expectedVersion: 1 },
        5 as never,
      ]),
      400,
      'validation-failed',
    );
    expect(errors?.map(({ pointer }) => pointer)).toEqual(['/items/0/targetVersion', '/items/0/content', '/items/1']);
    const { expectedVersion: _omitted, ...withoutVersion } = update(shop, key, 1);
    expectProblem(await changesets.post([withoutVersion]), 428, 'version-required');
    expectProblem(await changesets.post([]), 400, 'validation-failed');
  });

  it('reports its item and size limits when they are exceeded', async () => {
    const many = Array.from({ length: 201 }, (_, n) => changesets.create(shop, `many-${n}`));
    const { detail } = expectProblem(await changesets.post(many), 413, 'payload-too-large');
    expect(detail).toMatch(/200 items and 4500000 bytes.*201 items/);
  });

  it('creates no version for a no-op item, and can still be reverted', async () => {
    const [same, other] = [await changesets.aConfig(shop), await changesets.aConfig(shop)];
    const items = [update(shop, same, 8080), update(shop, other, 9)];
    const dryRun = await changesets.post(items, { dryRun: true }).expect(200);
    const created = await changesets.post(items).expect(201);
    for (const { body } of [dryRun, created])
      expect(body.items).toMatchObject([
        { key: same, version: 1, previousVersion: 1 },
        { key: other, version: 2, previousVersion: 1 },
      ]);
    const { body } = await world.asAdmin('get', `/v1/changesets/${created.body.id}`).expect(200);
    expect(body.items).toMatchObject([{ changes: [] }, { changes: [{ pointer: '/port', after: 9 }] }]);
    const undone = await world.asAdmin('post', `/v1/changesets/${created.body.id}/revert`).send({}).expect(201);
    expect(undone.body.items).toMatchObject([{ version: 1 }, { version: 3 }]);
    expect((await changesets.configOf(shop, other)).body.content).toEqual({ port: 8080 });
  });

  it('is applied only once when retried with the same Idempotency-Key', async () => {
    const key = await changesets.aConfig(shop);
    const send = () => changesets.post([update(shop, key, 3)]).set('Idempotency-Key', key);
    const first = await send().expect(201);
    expect((await send().expect(201)).body).toEqual(first.body);
    expect((await changesets.configOf(shop, key)).body.version).toBe(2);
  });
});

describe('a dry run', () => {
  it('returns the diff and errors without writing', async () => {
    const [good, bad, stale] = [
      await changesets.aConfig(shop),
      await changesets.aConfig(shop),
      await changesets.aConfig(shop),
    ];
    const items = [
      update(shop, good, 1),
      update(shop, bad, 'x'),
      update(shop, stale, 1, 9),
      changesets.create(shop, good + '-new'),
    ];
    const { body, headers } = await changesets.post(items, { dryRun: true }).expect(200);
    expect(headers).not.toHaveProperty('location');
    expect(body).not.toHaveProperty('id');
    expect(body).toMatchObject({
      valid: false,
      items: [
        { version: 2, previousVersion: 1, changes: [{ pointer: '/port', before: 8080, after: 1 }], errors: [] },
        { version: null, previousVersion: 1, changes: [], errors: [{ pointer: '/items/1/content/port' }] },
        { version: null, changes: [], errors: [{ pointer: '/items/2', currentVersion: 1 }] },
        { version: 1, previousVersion: null, changes: [{ pointer: '', after: { port: 1 } }], errors: [] },
      ],
    });
    expect((await changesets.configOf(shop, good)).body.version).toBe(1);
    expect((await changesets.post([items[0] ?? {}], { dryRun: true }).expect(200)).body.valid).toBe(true);
  });
});

describe('reverting a changeset', () => {
  it('restores all configs, works only once, and can itself be reverted', async () => {
    const [updatedKey, deletedKey, newKey] = [
      await changesets.aConfig(shop),
      await changesets.aConfig(shop),
      unique('fresh'),
    ];
    const items = [update(shop, updatedKey, 2), remove(shop, deletedKey), changesets.create(shop, newKey)];
    const { body: created } = await changesets.post(items).expect(201);
    expect((await changesets.revert(created.id, { dryRun: true }).expect(200)).body).toMatchObject({ valid: true });
    const { body: undone } = await changesets.revert(created.id, { note: 'Too early.' }).expect(201);
    expect(undone).toMatchObject({ title: 'Revert: Move the port', note: 'Too early.', revertedBy: null });
    for (const key of [updatedKey, deletedKey])
      expect((await changesets.configOf(shop, key)).body).toMatchObject({ version: 3, content: { port: 8080 } });
    expect((await changesets.configOf(shop, newKey)).status).toBe(404);
    expect((await world.asAdmin('get', `/v1/changesets/${created.id}`)).body.revertedBy).toBe(undone.id);

    const { errors, detail } = expectProblem(await changesets.revert(created.id), 409, 'version-conflict');
    expect(errors?.map(({ currentVersion }) => currentVersion)).toEqual([3, 3, 2]);
    const alreadyReverted = `The changeset was reverted already, by ${undone.id}.`;
    expect(detail).toBe(`/items/0: ${alreadyReverted}`);
    const { body: dryRun } = await changesets.revert(created.id, { dryRun: true }).expect(200);
    expect(dryRun).toMatchObject({
      valid: false,
      items: items.map(() => ({ errors: [{ message: alreadyReverted }] })),
    });
    await changesets.revert(undone.id).expect(201);
    const changedSince = expectProblem(await changesets.revert(created.id), 409, 'version-conflict');
    expect(changedSince.detail).toBe(`/items/0: Expected version 2 of ${updatedKey}, but the current version is 4.`);
    expect((await changesets.configOf(shop, updatedKey)).body.content).toEqual({ port: 2 });
    expect((await changesets.configOf(shop, newKey)).body).toMatchObject({ version: 3, content: { port: 1 } });
  });

  it('says that a config was deleted, instead of naming the version of its deletion', async () => {
    const key = await changesets.aConfig(shop);
    await world.asAdmin('delete', `/v1/projects/${shop.id}/configs/${key}`).expect(204);
    const { errors } = expectProblem(await changesets.post([update(shop, key, 2, 1)]), 409, 'version-conflict');
    expect(errors).toMatchObject([{ message: expect.stringContaining(`${key} was deleted`), currentVersion: 2 }]);
  });
});

it('keeps the audit log verifiable after a changeset', async () => {
  await changesets.post([changesets.create(shop, unique('new'))]).expect(201);
  expect((await world.asAdmin('get', '/v1/audit/verify').expect(200)).body).toMatchObject({
    valid: true,
    firstBroken: null,
  });
});
