import { ChangeRequests, editRequest } from '../../support/changes/change-requests';
import { eventually } from '../../support/common/eventually';
import { freezeLogClock, inMinutes, skipMinutes } from '../../support/common/frozen-clock';
import { expectProblem } from '../../support/http/problem';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { aWorld, type Session, type TestProject, type TestSchema, unique, type World } from '../../support/node/world';

let world: World;
let requests: ChangeRequests;
let anySchema: TestSchema;
let shop: TestProject;
let menu: ValueChanges;

freezeLogClock();

const initial = { discount: 10, title: 'Menu', dishes: ['soup'] };

beforeAll(async () => {
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  anySchema = await world.aSchema({});
  requests = new ChangeRequests(world, anySchema);
});
afterAll(() => world.close());
beforeEach(async () => {
  shop = await world.aProject();
  menu = new ValueChanges(world, shop);
  await menu.create(initial, anySchema.id);
});

const discount = (value: number) => [replace('/discount', value)];
const addDish = (value: string) => [{ op: 'add', path: '/dishes/-', value }];

async function anEnvironment(name: string): Promise<ValueChanges> {
  const { body } = await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name }).expect(201);
  const environment = new ValueChanges(world, body);
  await promote(environment);
  return environment;
}
const promote = async ({ project }: ValueChanges, query = {}) =>
  (await world.asAdmin('post', `/v1/projects/${project.id}/promotions`).query(query).send({}).expect(200)).body;
const overridesOf = async ({ path }: ValueChanges) =>
  (await world.asAdmin('get', `${path}/overrides`).expect(200)).body;

describe('scheduled patches', () => {
  it('can be updated after an emergency patch of the current value has stopped them', async () => {
    const id = await menu.open(discount(50), { publishAt: inMinutes(1) });
    await menu.patch(discount(10), { emergency: 'Down' }).expect(201);
    expect(await menu.request(id)).toMatchObject({ isBehind: true });
    expect(await menu.request(id)).not.toHaveProperty('hasConflict');
    expect((await requests.decide(id, 'update', world.admin)).body).toMatchObject({ isBehind: false });
    skipMinutes(1);
    await menu.waitForState(id, 'published');
  });

  it('are outdated by another schema', async () => {
    const id = await menu.open(discount(50), { publishAt: inMinutes(1) });
    await menu.put(initial, { schemaId: (await world.aSchema({})).id });
    skipMinutes(1);
    await menu.waitForState(id, 'failed');
    expect(await menu.request(id)).toMatchObject({ problem: expect.stringContaining('another schema') });
  });

  it('are stopped by an emergency write to their path, by a re-creation, and by a long delay', async () => {
    const [stopped, unaffected, recreated] = [
      await menu.open(discount(50), { publishAt: inMinutes(1) }),
      await menu.open([replace('/title', 'Lunch')], { publishAt: inMinutes(1) }),
      await menu.open([replace('/title', 'Dinner')], { publishAt: inMinutes(5) }),
    ];
    await requests.protect(shop).expect(200);
    await menu.patch(discount(0), { emergency: 'Losing money.' }).expect(201);
    await world.asAdmin('delete', `/v1/projects/${shop.id}/protection`).expect(204);
    const { body: list } = await world.asAdmin('get', `/v1/requests?projectId=${shop.id}&key=menu`).expect(200);
    expect(list.items).toMatchObject([
      { isBehind: false },
      { isBehind: false },
      { problem: expect.stringContaining('emergency') },
    ]);
    skipMinutes(2);
    await menu.waitForState(stopped, 'failed');
    await menu.waitForState(unaffected, 'published');

    await world.asAdmin('delete', menu.path).expect(204);
    await menu.create(initial, anySchema.id);
    const late = await menu.open(discount(70), { publishAt: inMinutes(4) });
    skipMinutes(3);
    await menu.waitForState(recreated, 'failed');
    skipMinutes(20);
    await menu.waitForState(late, 'failed');
    expectProblem(await requests.decide(late, 'publish', world.admin), 409, 'request-not-ready');
    expect(await menu.request(late)).toMatchObject({
      isBehind: true,
      problem: expect.stringContaining('more than 15 minutes ago'),
      actions: expect.not.arrayContaining(['publish']),
    });
    expect(await menu.content()).toEqual(initial);
  });
});

describe('a temporary change', () => {
  it('names the change that replaced it, also after its planned expiry', async () => {
    const first = await menu.open(discount(50), { until: inMinutes(1) });
    const second = await menu.open(discount(50), { title: 'Extend', until: inMinutes(5) });
    const [{ index, at }] = await menu.activity();
    const replacedBy = { index, at, title: 'Extend', requestId: second };
    expect(await menu.request(first)).toMatchObject({ replacedBy });
    await menu.put({ ...initial, discount: 30 });
    skipMinutes(1);
    await eventually(async () => (await menu.request(first)).events.at(-1).type === 'ended');
    const { body } = await world.asAdmin('get', `/v1/requests?projectId=${shop.id}`).expect(200);
    expect(body.items).toMatchObject([{ replacedBy: { title: null, requestId: null } }, { replacedBy }]);
  });

  it('gets its value back when the takeover is undone, or the original if it is overdue', async () => {
    const id = await menu.open(discount(50), { until: inMinutes(5) });
    await menu.patch(discount(50)).expect(201);
    expect((await menu.read()).until).toBeUndefined();
    expect((await menu.undo(await menu.lastIndex())).status).toBe(201);
    expect(await menu.read()).toMatchObject({ content: { discount: 50 }, untilBy: id });

    await menu.patch(discount(30)).expect(201);
    skipMinutes(6);
    expect((await menu.undo(await menu.lastIndex())).status).toBe(201);
    expect(await menu.content()).toEqual(initial);
  });

  it('leaves a config that was deleted and created again', async () => {
    const item = { projectId: shop.id, key: 'new', operation: 'create', schemaId: anySchema.id, content: 1 } as const;
    const { id } = (await requests.open(world.admin, [item], { until: inMinutes(1) }).expect(201)).body;
    const created = new ValueChanges(world, shop, 'new');
    await world.asAdmin('delete', created.path).expect(204);
    await created.create(1, anySchema.id);
    skipMinutes(1);
    await eventually(async () => (await menu.request(id)).events.at(-1).type === 'ended');
    expect(await created.content()).toBe(1);
  });

  it('restores a schema, and keeps a change of it when it is updated', async () => {
    const other = await world.aSchema({ type: 'object' });
    const item = {
      projectId: shop.id,
      key: 'menu',
      operation: 'update',
      schemaId: other.id,
      content: initial,
      expectedVersion: 1,
    } as const;
    const { id } = (
      await requests.open(world.admin, [item], { publishAt: inMinutes(1), until: inMinutes(2) }).expect(201)
    ).body;
    await menu.patch(discount(20)).expect(201);
    expect((await requests.decide(id, 'update', world.admin)).body.items).toMatchObject([{ schema: { id: other.id } }]);
    skipMinutes(1);
    await menu.waitForState(id, 'published');
    skipMinutes(1);
    await menu.waitForState(id, 'ended');
    expect(await menu.read()).toMatchObject({ schemaId: anySchema.id, content: { discount: 20 } });
  });

  it('restores what it can, and stays failed until the rest is settled', async () => {
    const schema = await world.aSchema({
      if: { properties: { strict: { const: true } } },
      then: { properties: { a: { minimum: 2 } } },
    });
    const config = new ValueChanges(world, shop, unique('config'));
    await config.create({ a: 1, b: 1, strict: false }, schema.id);
    const id = await config.open([replace('/a', 2), replace('/b', 2)], { until: inMinutes(1) });
    await config.patch([replace('/strict', true)]).expect(201);
    skipMinutes(1);
    await config.waitForState(id, 'failed');
    expect(await config.request(id)).toMatchObject({
      isLive: true,
      problem: expect.stringMatching(/Could not restore .*\/a/),
    });
    expect(await config.content()).toEqual({ a: 2, b: 1, strict: true });
    await config.patch([replace('/strict', false)]).expect(201);
    skipMinutes(1);
    await config.waitForState(id, 'ended');
    expect(await config.content()).toEqual({ a: 1, b: 1, strict: false });
  });

  it('turns a config that it created into the promoted one, once the schema allows that', async () => {
    const production = await anEnvironment('production');
    const schema = await world.aSchema({ properties: { limit: { maximum: 2 } } });
    const sale = new ValueChanges(world, production.project, 'sale');
    const item = { projectId: production.project.id, key: 'sale', content: { limit: 1 } };
    const creation = { ...item, operation: 'create', schemaId: schema.id };
    const { id } = (await requests.open(world.admin, [creation], { until: inMinutes(1) }).expect(201)).body;
    await new ValueChanges(world, shop, 'sale').create({ limit: 3 }, anySchema.id);
    await promote(production);
    skipMinutes(1);
    await sale.waitForState(id, 'failed');
    expect(await sale.request(id)).toMatchObject({ problem: expect.stringContaining('must be at most 2') });
    expect(await sale.content()).toEqual({ limit: 1 });

    const items = [{ ...item, operation: 'update', schemaId: anySchema.id, expectedVersion: 2 }];
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Switch the schema', items }).expect(201);
    skipMinutes(1);
    await sale.waitForState(id, 'ended');
    expect(await sale.content()).toEqual({ limit: 3 });
    expect(await overridesOf(sale)).toEqual([]);
  });

  it('is not promoted, and returns to the value that was promoted in the meantime', async () => {
    const production = await anEnvironment('production');
    const inBase = await menu.open(discount(50), { until: inMinutes(60) });
    expect(await promote(production, { accept: 'promotion-incomplete' })).toMatchObject({
      changesets: [],
      skipped: [{ key: 'menu', untilBy: inBase }],
    });
    expect((await menu.expire(inBase).expect(200)).body).toMatchObject({ state: 'ended' });

    const id = await production.open(discount(50), { until: inMinutes(1) });
    await menu.patch(discount(20)).expect(201);
    await promote(production);
    expect(await production.content()).toMatchObject({ discount: 50 });
    skipMinutes(1);
    await production.waitForState(id, 'ended');
    expect(await production.content()).toMatchObject({ discount: 20 });
    expect(await overridesOf(production)).toEqual([]);
  });
});

describe('an undo', () => {
  it('names what it leaves alone, and accepts only its own plan', async () => {
    const creation = await menu.lastIndex();
    await menu.patch([...discount(20), replace('/title', 'Lunch')]).expect(201);
    const edit = await menu.lastIndex();
    await menu.patch(discount(30)).expect(201);
    expect(await menu.planUndo(creation)).toMatchObject({
      items: [],
      leftAlone: [{ key: 'menu', pointer: '', reason: 'changed' }],
    });
    const { items, leftAlone } = await menu.planUndo(edit);
    expect(leftAlone).toMatchObject([{ pointer: '/discount' }]);
    const forged = { title: 'Undo', reverts: edit, items: [{ ...items[0], content: {} }] };
    expectProblem(await world.asAdmin('post', '/v1/changesets').send(forged), 409, 'version-conflict');
    expect((await menu.undo(edit)).status).toBe(201);
    expect(await menu.content()).toEqual({ ...initial, discount: 30 });
    expect((await menu.activity()).at(-2)).toMatchObject({ index: edit, isUndone: false, isPartlyUndone: true });
  });

  it('restores a promoted value after the config has lost its base version', async () => {
    const production = await anEnvironment('production');
    await production.patch(discount(20)).expect(201);
    const index = await production.lastIndex();
    const content = { ...initial, discount: 20 };
    const item = { projectId: production.project.id, key: 'menu', operation: 'update', content, expectedVersion: 2 };
    const body = { title: 'Detach', items: [{ ...item, baseVersion: null }] };
    await world.asAdmin('post', '/v1/changesets').send(body).expect(201);
    expect((await production.undo(index)).status).toBe(201);
    expect(await production.content()).toEqual(initial);
  });

  it('of a promotion leaves no overrides, also by change request and after a later edit', async () => {
    const production = await anEnvironment('production');
    await menu.patch(discount(20)).expect(201);
    const [{ index }] = (await promote(production)).changesets;
    await production.patch([replace('/title', 'Own')]).expect(201);
    const { items, reverts, newOverrides } = await production.planUndo(index);
    expect(newOverrides).toBeUndefined();
    expect(
      (await requests.open(world.admin, items, { reverts, publishOnApproval: true }).expect(201)).body,
    ).toMatchObject({
      state: 'published',
      reverts,
    });
    expect(await overridesOf(production)).toMatchObject([{ pointer: '/title' }]);
  });
});

describe('a change of two environments, one of which is deleted and restored', () => {
  let staging: ValueChanges;
  let production: ValueChanges;
  let items: readonly object[];

  beforeEach(async () => {
    [staging, production] = [await anEnvironment('staging'), await anEnvironment('production')];
    items = [staging, production].map((config) => config.item(...discount(50)));
  });

  async function withoutProduction(action: () => Promise<unknown>): Promise<void> {
    await world.asAdmin('delete', `/v1/projects/${production.project.id}`).expect(204);
    await action();
    await world.asAdmin('post', `/v1/projects/${production.project.id}/restore`).send({}).expect(200);
  }

  it('does not regain the project that an edit has removed', async () => {
    const id = await staging.open([], { items, publishAt: inMinutes(5) });
    await withoutProduction(() => editRequest(world, world.admin, id, { title: 'Edit', items: [items[0]] }));
    expect(await staging.request(id)).toMatchObject({ projectIds: [staging.project.id] });
  });
});

describe('in a protected project', () => {
  let [ada, bob] = [] as Session[] as [Session, Session];
  beforeEach(async () => {
    [ada, bob] = [await world.aMember(shop, 'editor'), await world.aMember(shop, 'editor')];
    await requests.protect(shop).expect(200);
  });

  async function publish(patch: readonly object[], fields: object = {}): Promise<string> {
    const id = await menu.open(patch, { publishOnApproval: true, ...fields }, ada);
    expect((await requests.decide(id, 'approve', bob)).body).toMatchObject({ state: 'published' });
    return id;
  }

  it('an approval survives edits of other values, but not of the same value', async () => {
    const [other, same] = [
      await menu.open([replace('/title', 'Lunch')], {}, ada),
      await menu.open(discount(30), {}, ada),
    ];
    for (const id of [other, same]) await requests.decide(id, 'approve', bob);
    await publish(discount(20));
    expect((await requests.decide(other, 'publish', ada)).status).toBe(200);
    expectProblem(await requests.decide(same, 'publish', ada), 409, 'version-conflict');
    expect(await menu.request(same)).toMatchObject({
      isBehind: true,
      hasConflict: true,
      problem: expect.stringContaining('/discount'),
    });
    expectProblem(await requests.decide(same, 'update', ada), 409, 'version-conflict');
  });

  it('nobody makes a temporary value permanent alone', async () => {
    const id = await publish(discount(50), { until: inMinutes(60) });
    expectProblem(await menu.patch(discount(50), {}, ada), 403, 'approval-required');
    await publish([replace('/title', 'Lunch')]);
    expectProblem(await menu.patch([replace('/title', 'Menu'), ...discount(50)], {}, ada), 403, 'approval-required');
    expectProblem(await menu.expire(id, ada), 403, 'approval-required');

    await publish(discount(30));
    expectProblem(await menu.put({ ...initial, title: 'Lunch', discount: 50 }, {}, ada), 403, 'approval-required');
    expect((await menu.undo(await menu.lastIndex(), ada)).status).toBe(201);
    expect(await menu.read()).toMatchObject({ content: { discount: 50 }, untilBy: id });
  });

  it('nobody makes a temporary value permanent by undoing the emergency that ended it', async () => {
    const id = await publish(discount(50), { until: inMinutes(60) });
    await menu.expire(id).send({ emergency: 'Too cheap.' }).expect(200);
    expectProblem(await menu.undo(await menu.lastIndex(), ada), 403, 'approval-required');
    expectProblem(await menu.put({ ...initial, discount: 50 }, {}, ada), 403, 'approval-required');
  });
});

describe('a temporary change combined with other features', () => {
  it('gives an included override back to its environment', async () => {
    const [staging, production] = [await anEnvironment('staging'), await anEnvironment('production')];
    await staging.patch(discount(20)).expect(201);
    const overrides = await overridesOf(staging);
    const include = [{ key: 'menu', pointer: '/discount' }];
    const promotion = { projectId: production.project.id, from: 'staging', include };
    const body = { title: 'Try', promotion, until: inMinutes(10) };
    const { id } = (await world.asAdmin('post', '/v1/requests').send(body).expect(201)).body;
    skipMinutes(11);
    await menu.waitForState(id, 'ended');
    const path = `/v1/projects/${production.project.id}/promotions`;
    await world.asAdmin('post', path).send({ from: 'staging' }).expect(200);
    await promote(staging);
    expect(await overridesOf(staging)).toEqual(overrides);
    expect([await menu.content(), await production.content()]).toEqual([initial, initial]);
  });

  it('blocks a switch to a schema that rejects the original value', async () => {
    const { id: schemaId } = await world.aSchema({ properties: { discount: { maximum: 5 } } });
    const id = await menu.open(discount(5), { until: inMinutes(10) });
    const switched = await menu.put({ ...initial, discount: 5 }, { schemaId });
    expect([switched.status, switched.body.errors]).toMatchObject([422, [{ message: expect.stringContaining(id) }]]);
    expect((await menu.put({ ...initial, discount: 4 }, { schemaId })).status).toBe(200);
  });

  const warningsOf = async (item: object) => {
    const body = { title: 'Preview', dryRun: true, items: [{ projectId: shop.id, key: 'menu', ...item }] };
    const [preview] = (await world.asAdmin('post', '/v1/changesets').send(body)).body.items;
    expect(preview.errors).toEqual([]);
    return preview.expiryWarnings;
  };

  it('is named by the dry run of a write that ends its expiry', async () => {
    const requestId = await menu.open(discount(50), { until: inMinutes(10) });
    const warning = { requestId, kind: 'takes-over', message: expect.stringContaining('menu#/discount') };
    expect(await warningsOf(menu.item(...discount(50)))).toEqual([warning]);
    expect(await warningsOf({ operation: 'delete' })).toMatchObject([{ requestId }]);
    expect(await warningsOf(menu.item(...addDish('tea')))).toBeUndefined();
    expect(await warningsOf(menu.item(...discount(10)))).toBeUndefined();
  });

  it('is named by the dry run of a rollback or restore that brings its value back', async () => {
    const rollBack = (targetVersion: number, expectedVersion: number) =>
      warningsOf({ operation: 'rollback', targetVersion, expectedVersion });
    const expired = await menu.open(discount(30), { until: inMinutes(10) });
    await menu.expire(expired).expect(200);
    expect(await rollBack(2, 3)).toEqual([{ requestId: expired, kind: 'brings-back', message: expect.any(String) }]);

    const requestId = await menu.open(discount(50), { until: inMinutes(10) });
    await menu.patch(discount(60)).expect(201);
    expect(await rollBack(4, 5)).toMatchObject([{ requestId, undoIndex: await menu.lastIndex() }]);
    expect(await rollBack(1, 5)).toBeUndefined();
    const undoIndex = await menu.lastIndex();
    expect((await menu.planUndo(undoIndex)).preview[0].expiryWarnings).toBeUndefined();

    await menu.undo(undoIndex);
    await world.asAdmin('delete', `${menu.path}?expectedVersion=6`).expect(204);
    const restore = { operation: 'create', schemaId: anySchema.id, content: { ...initial, discount: 50 } };
    expect(await warningsOf(restore)).toMatchObject([{ requestId, undoIndex: await menu.lastIndex() }]);
  });

  it('is named by a replacement if its expiry brings the text back, like a scheduled change', async () => {
    const temporary = await menu.open([replace('/title', 'Closed')], { until: inMinutes(10) });
    const scheduled = await menu.open(addDish('Menu of the day'), { publishAt: inMinutes(10) });
    const search = async (find: string) =>
      (await world.asAdmin('post', '/v1/replacements').send({ find, replace: 'x', projectIds: [shop.id] })).body;
    expect((await search('Menu')).returningMatches).toMatchObject([
      { requestId: temporary, kind: 'expiry' },
      { requestId: scheduled, kind: 'request' },
    ]);
    expect(await search('dishes')).not.toHaveProperty('returningMatches');
  });
});

it('updating a change request keeps the schema of a re-creation that someone else made with another one', async () => {
  await world.asAdmin('delete', menu.path).expect(204);
  const item = {
    projectId: shop.id,
    key: 'menu',
    operation: 'create',
    schemaId: anySchema.id,
    content: initial,
  } as const;
  const { id } = (await requests.open(world.admin, [item], { publishAt: inMinutes(1) }).expect(201)).body;
  await menu.create(initial, (await world.aSchema({ type: 'object' })).id);
  const { body } = await requests.decide(id, 'update', world.admin);
  expect(body.items).toMatchObject([{ operation: 'update', schema: { id: anySchema.id } }]);
});

it('advises to restore a deleted config, because editing the change request cannot help', async () => {
  const content = { ...initial, title: 'Lunch' };
  const item = { projectId: shop.id, key: 'menu', operation: 'update', content, expectedVersion: 1 } as const;
  const { body: wholeContent } = await requests.open(world.admin, [item], { publishAt: inMinutes(1) }).expect(201);
  const patchId = await menu.open(discount(50), { publishAt: inMinutes(1) });
  await world.asAdmin('delete', menu.path).expect(204);
  for (const id of [wholeContent.id, patchId])
    expect((await requests.decide(id, 'update', world.admin)).body.errors).toMatchObject([
      { message: 'menu has been deleted since; restore it, or withdraw the change request' },
    ]);
});

describe('the list of change requests', () => {
  it('shows a scheduled change that a changed schema rejects', async () => {
    const schema = await world.aSchema({ properties: { discount: { maximum: 100 } } });
    const sale = new ValueChanges(world, shop, 'sale');
    await sale.create(initial, schema.id);
    await sale.open(discount(90), { publishAt: inMinutes(10) });
    const listed = async () => (await world.asAdmin('get', `/v1/requests?projectId=${shop.id}`)).body.items[0];
    expect(await listed()).not.toHaveProperty('isInvalid');
    const body = { content: { properties: { discount: { maximum: 50 } } }, expectedVersion: 1 };
    await world.asAdmin('put', `/v1/schemas/${schema.id}`).send(body).expect(200);
    expect(await listed()).toMatchObject({ isInvalid: true, problem: expect.stringContaining('validation') });
  });
});

describe('an object that the base and an environment both add', () => {
  const add = (path: string, value: unknown) => [{ op: 'add', path, value }];

  let production: ValueChanges;

  beforeEach(async () => {
    production = await anEnvironment('production');
    await menu.patch(add('/delivery', { fee: 2 })).expect(201);
  });

  it('still expires if the environment added it temporarily', async () => {
    const id = await production.open(add('/delivery', { city: 'Oslo' }), { until: inMinutes(1) });
    expect((await promote(production)).kept).toMatchObject([{ pointer: '/delivery' }]);
    skipMinutes(1);
    await production.waitForState(id, 'ended');
    expect(await production.content()).toEqual({ ...initial, delivery: { fee: 2 } });
  });

  it('is a conflict for a scheduled promotion if the environment then adds it temporarily', async () => {
    const request = { title: 'Promote', promotion: { projectId: production.project.id }, publishAt: inMinutes(60) };
    const { body } = await world.asAdmin('post', '/v1/requests').send(request).expect(201);
    await production.open(add('/delivery', { city: 'Oslo' }), { until: inMinutes(120) });
    const response = await world.asAdmin('post', `/v1/requests/${body.id}/update`).send({ hash: body.hash });
    expect(expectProblem(response, 409, 'version-conflict').errors).toMatchObject([
      { message: expect.stringContaining('menu/delivery') },
    ]);
  });

  it.each([
    ['a field in it', add('/delivery/fee', 0)],
    ['a null in its place', [replace('/delivery', null)]],
  ])('gets the promoted fields when %s expires', async (_name, patch) => {
    await production.patch(add('/delivery', { city: 'Oslo' })).expect(201);
    const id = await production.open(patch, { until: inMinutes(1) });
    await promote(production);
    skipMinutes(1);
    await production.waitForState(id, 'ended');
    expect(await production.content()).toEqual({ ...initial, delivery: { fee: 2, city: 'Oslo' } });
  });
});

it('the undo of an earlier promotion names the configs that get overrides, until the base has the same values', async () => {
  const production = await anEnvironment('production');
  await menu.patch(discount(20)).expect(201);
  const [{ index }] = (await promote(production)).changesets;
  await menu.patch([replace('/title', 'Lunch')]).expect(201);
  await promote(production);
  expect((await production.planUndo(index)).newOverrides).toEqual([{ projectId: production.project.id, key: 'menu' }]);
  await production.undo(index);
  expect(await overridesOf(production)).toMatchObject([{ pointer: '/discount' }]);
  await menu.patch(discount(10)).expect(201);
  await promote(production);
  expect(await overridesOf(production)).toEqual([]);
});

it('a rollback to a change separates it from later changes with the same timestamp', async () => {
  const index = await menu.lastIndex();
  await world.aConfig(shop, anySchema, 'later');
  const [later, earlier] = await menu.activity();
  expect(later.at).toBe(earlier.at);
  const { body } = await world.asAdmin('post', `/v1/projects/${shop.id}/restorations`).send({ index }).expect(200);
  expect(body.items).toMatchObject([{ key: 'later', operation: 'delete' }]);
});
