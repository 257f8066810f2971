import { LogClock } from '../../apps/server/src/consensus/log-clock';
import { expectProblem } from '../support/problem';
import { replace, ValueChanges } from '../support/value-changes';
import { aWorld } from '../support/world';
import type { World } from '../support/world';

let world: World;
let menu: ValueChanges;
let production: ValueChanges;

/** The node's clock stands still, so that a busy machine cannot make a step late. */
let nowMs = Date.now();
const inMinutes = (minutes: number): string => new Date(nowMs + minutes * 60_000).toISOString();
const skipMinutes = (minutes: number): void => void (nowMs += minutes * 60_000);

const initial = { discount: 10, title: 'Menu' };
const discount = (value: number) => [replace('/discount', value)];
const promote = async () =>
  (await world.asAdmin('post', `/v1/projects/${production.project.id}/promotions`).send({}).expect(200)).body;
const listOverrides = async () => (await world.asAdmin('get', `${production.path}/overrides`).expect(200)).body;

beforeAll(async () => {
  jest.spyOn(LogClock.prototype, 'now', 'get').mockImplementation(() => nowMs);
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
});
afterAll(() => world.close());
beforeEach(async () => {
  const shop = await world.aProject();
  menu = new ValueChanges(world, shop);
  await menu.create(initial, (await world.aSchema({})).id);
  const environment = await world
    .asAdmin('post', `/v1/projects/${shop.id}/environments`)
    .send({ name: 'production' })
    .expect(201);
  production = new ValueChanges(world, environment.body);
  await promote();
});

describe('an object that the base and an environment both add', () => {
  const add = (path: string, value: unknown) => [{ op: 'add', path, value }];

  beforeEach(async () => {
    await menu.patch(add('/delivery', { fee: 2 })).expect(201);
  });

  it('is merged by a promotion, and follows later ones', async () => {
    await production.patch(add('/delivery', { city: 'Oslo' })).expect(201);
    expect((await promote()).kept).toEqual([]);
    await menu.patch([replace('/delivery/fee', 3)]).expect(201);
    await promote();
    expect(await production.content()).toEqual({ ...initial, delivery: { fee: 3, city: 'Oslo' } });
    expect(await listOverrides()).toMatchObject([{ pointer: '/delivery/city' }]);
  });

  it('is merged in a protected environment once the promotion is approved', async () => {
    const reviewer = await world.aMember(production.project, 'editor');
    await production.patch(add('/delivery', { city: 'Oslo' })).expect(201);
    await world.asAdmin('put', `/v1/projects/${production.project.id}/protection`).send({ approvals: 1 }).expect(200);
    const request = { title: 'Promote', promotion: { projectId: production.project.id }, publishOnApproval: true };
    const { body } = await world.asAdmin('post', '/v1/requests').send(request).expect(201);
    expect(await production.content()).toEqual({ ...initial, delivery: { city: 'Oslo' } });
    await world.as(reviewer, 'post', `/v1/requests/${body.id}/approve`).send({ hash: body.hash }).expect(200);
    await production.waitForState(body.id, 'published');
    expect(await production.content()).toEqual({ ...initial, delivery: { fee: 2, city: 'Oslo' } });
    expect(await listOverrides()).toMatchObject([{ pointer: '/delivery/city' }]);
  });

  it('still expires if the environment added it temporarily', async () => {
    const id = await production.open(add('/delivery', { city: 'Oslo' }), { until: inMinutes(1) });
    expect((await promote()).kept).toMatchObject([{ pointer: '/delivery' }]);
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
    await promote();
    skipMinutes(1);
    await production.waitForState(id, 'ended');
    expect(await production.content()).toEqual({ ...initial, delivery: { fee: 2, city: 'Oslo' } });
  });
});

it('the undo of an earlier promotion names the configs that get overrides, until the base has the same values', async () => {
  await menu.patch(discount(20)).expect(201);
  const [{ index }] = (await promote()).changesets;
  await menu.patch([replace('/title', 'Lunch')]).expect(201);
  await promote();
  expect((await production.planUndo(index)).newOverrides).toEqual([{ projectId: production.project.id, key: 'menu' }]);
  await production.undo(index);
  expect(await listOverrides()).toMatchObject([{ pointer: '/discount' }]);
  await menu.patch(discount(10)).expect(201);
  await promote();
  expect(await listOverrides()).toEqual([]);
});
