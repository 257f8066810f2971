import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import type { TestProject, World } from '../../support/node/world';

let world: World;
let shop: TestProject;
let menu: ValueChanges;

const initial = { discount: 10, title: 'Menu' };

beforeAll(async () => {
  world = await sharedWorld();
});
beforeEach(async () => {
  shop = await world.aProject();
  menu = new ValueChanges(world, shop);
  await menu.create(initial, (await world.aSchema({})).id);
});

describe('a patch', () => {
  it('loses no edit when 16 clients patch one config at once', async () => {
    const names = Array.from({ length: 16 }, (_, index) => `field${index}`);
    await Promise.all(names.map((name) => menu.patch([{ op: 'add', path: `/${name}`, value: 1 }]).expect(201)));
    expect(await menu.content()).toEqual({ ...initial, ...Object.fromEntries(names.map((name) => [name, 1])) });
  });

  it.each([0, 100_000])('keeps every digit, in a body with %i more bytes', async (padding) => {
    const patch = `[{"op":"replace","path":"/discount","value":9223372036854775807},{"op":"replace","path":"/title","value":"${'x'.repeat(padding)}"}]`;
    const body = `{"title":"Edit","items":[{"projectId":"${shop.id}","key":"menu","operation":"patch","patch":${patch}}]}`;
    const response = await world.asAdmin('post', '/v1/changesets').type('json').send(body).expect(201);
    expect(response.body.items).toMatchObject([{ operation: 'update', version: 2 }]);
    expect((await world.asAdmin('get', menu.path)).text).toContain('"discount":9223372036854775807');
  });

  it('names the path that does not fit, and the operation that is malformed', async () => {
    expect(
      expectProblem(await menu.patch([replace('/discount', 1), replace('/a/b', 1)]), 409, 'version-conflict').errors,
    ).toEqual([{ pointer: '/items/0/patch/1/path', message: '/a/b does not exist' }]);
    const moved = await menu.patch([{ op: 'move', from: '/title', path: '/name' }]);
    expect(expectProblem(moved, 400, 'validation-failed').errors).toMatchObject([{ pointer: '/items/0/patch/0/op' }]);
    expect(await menu.read()).toMatchObject({ version: 1 });
  });
});
