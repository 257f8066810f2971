import { sharedWorld } from '../../support/runner/shared-node';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import type { World } from '../../support/node/world';

let world: World;
let menu: ValueChanges;
let sale: ValueChanges;
let requestId: string;
let takeoverIndex: number;

beforeAll(async () => {
  world = await sharedWorld();
});

beforeEach(async () => {
  const [shop, schema] = [await world.aProject(), await world.aSchema({})];
  [menu, sale] = [new ValueChanges(world, shop), new ValueChanges(world, shop, 'sale')];
  await menu.create({ title: 'Menu' }, schema.id);
  const content = { discount: 50, title: 'Sale' };
  const creation = { projectId: shop.id, key: 'sale', operation: 'create', schemaId: schema.id, content };
  const until = new Date(Date.now() + 3_600_000).toISOString();
  requestId = await menu.open([], { items: [menu.item(replace('/title', 'Sale')), creation], until });
  await sale.patch([replace('/discount', 30)]).expect(201);
  takeoverIndex = await sale.lastIndex();
});

/** Returns the activity entry of the temporary change. */
async function undoTakeoverAndExpire(): Promise<unknown> {
  expect((await sale.undo(takeoverIndex)).status).toBe(201);
  await menu.expire(requestId).expect(200);
  expect(await menu.content()).toEqual({ title: 'Menu' });
  return (await menu.activity()).find(({ changesetId }: { changesetId: string }) => changesetId === requestId);
}

describe('a temporary change that created a config, whose first edit is undone', () => {
  it('deletes the config when it expires, and is shown as undone', async () => {
    expect(await undoTakeoverAndExpire()).toMatchObject({ isUndone: true, isPartlyUndone: false });
    await world.asAdmin('get', sale.path).expect(404);
  });

  it('is shown as partly undone if a second edit keeps the config', async () => {
    await sale.patch([replace('/title', 'Outlet')]).expect(201);
    expect(await undoTakeoverAndExpire()).toMatchObject({ isUndone: false, isPartlyUndone: true });
    expect(await sale.content()).toEqual({ discount: 50, title: 'Outlet' });
  });
});
