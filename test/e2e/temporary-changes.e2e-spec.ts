import { freezeLogClock, inMinutes, skipMinutes } from '../support/common/frozen-clock';
import { expectProblem } from '../support/http/problem';
import { replace, ValueChanges } from '../support/changes/value-changes';
import { aWorld, type TestProject, type TestSchema, type World } from '../support/node/world';

let world: World;
let anySchema: TestSchema;
let shop: TestProject;
let menu: ValueChanges;

freezeLogClock();

const initial = { discount: 10, title: 'Menu', dishes: ['soup'] };

beforeAll(async () => {
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  anySchema = await world.aSchema({});
});
afterAll(() => world.close());
beforeEach(async () => {
  shop = await world.aProject();
  menu = new ValueChanges(world, shop);
  await menu.create(initial, anySchema.id);
});

const discount = (value: number) => [replace('/discount', value)];
const addDish = (value: string) => [{ op: 'add', path: '/dishes/-', value }];

describe('scheduled patches', () => {
  it('follow each other on one value, and survive edits of other values', async () => {
    const last = await menu.open(discount(10), { publishAt: inMinutes(3) });
    const first = await menu.open(discount(50), { publishAt: inMinutes(1) });
    const title = [replace('/title', 'Lunch')];
    expect((await menu.patch(title, { dryRun: true })).body.items[0].affectedRequests).toBeUndefined();
    expect((await menu.patch(discount(20), { dryRun: true })).body.items[0].affectedRequests).toMatchObject([
      { id: last, pointer: '/discount' },
      { id: first },
    ]);
    await menu.patch(title).expect(201);
    expect(await menu.request(first)).toMatchObject({
      isBehind: false,
      items: [{ content: { title: 'Lunch', discount: 50 } }],
    });
    skipMinutes(4);
    await menu.waitForState(last, 'published');
    expect(await menu.read()).toMatchObject({ version: 4, content: { discount: 10, title: 'Lunch' } });
    expect((await menu.request(last)).items).toMatchObject([
      { patch: discount(10), changes: [{ before: 50, after: 10 }] },
    ]);
  });
});

describe('a temporary change', () => {
  it('restores only what nobody has written since, even if the value is the same again', async () => {
    const id = await menu.open([...discount(50), replace('/title', 'Sale'), ...addDish('cake')], {
      until: inMinutes(1),
    });
    await menu.patch([...discount(30), ...addDish('tea')]).expect(201);
    await menu.put({ discount: 50, title: 'Sale', dishes: ['soup', 'cake', 'tea'] });
    skipMinutes(1);
    await menu.waitForState(id, 'ended');
    expect(await menu.content()).toEqual({ discount: 50, title: 'Menu', dishes: ['soup', 'tea'] });
    expect((await menu.activity()).at(-2)).toMatchObject({ changesetId: id, isUndone: false, isPartlyUndone: true });
  });

  it('is extended by another one, which still returns to the original value', async () => {
    const first = await menu.open(discount(50), { until: inMinutes(1) });
    const other = await menu.open([replace('/title', 'Sale')], { until: inMinutes(2) });
    const second = await menu.open(discount(50), { until: inMinutes(5) });
    expect(await menu.request(first)).toMatchObject({ state: 'ended', isLive: false });
    const { body: active } = await world.asAdmin('get', `/v1/requests?projectId=${shop.id}&only=active`).expect(200);
    expect(active.items).toMatchObject([{ id: second, isLive: true, actions: ['expire'] }, { id: other }]);
    skipMinutes(2);
    await menu.waitForState(other, 'ended');
    expect(await menu.read()).toMatchObject({ content: { discount: 50, title: 'Menu' }, untilBy: second });
    skipMinutes(3);
    await menu.waitForState(second, 'ended');
    expect(await menu.content()).toEqual(initial);
  });

  it('keeps the secret that it will restore', async () => {
    const secret = `/v1/projects/${shop.id}/secrets/old`;
    await world.asAdmin('put', secret).send({ value: 'x' });
    await menu.patch([replace('/title', { $secret: 'old' })]).expect(201);
    await menu.open([replace('/title', 'plain')], { until: inMinutes(60) });
    expectProblem(await world.asAdmin('delete', secret), 409, 'secret-in-use');
  });
});
