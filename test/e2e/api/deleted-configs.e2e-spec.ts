import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let anySchema: TestSchema;
let shop: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  anySchema = await world.aSchema({});
});
beforeEach(async () => void (shop = await world.aProject()));

const configs = () => `/v1/projects/${shop.id}/configs`;
const list = (query = '') => world.asAdmin('get', `${configs()}?deleted=true${query}`);
const remove = (key: string, expectedVersion: number) =>
  world.asAdmin('delete', `${configs()}/${key}?expectedVersion=${expectedVersion}`).expect(204);

describe('the deleted configs of a project', () => {
  it('are listed in their last state, most recently deleted first, until they are recreated', async () => {
    for (const key of ['a', 'b', 'c', 'stays']) await world.aConfig(shop, anySchema, key, { n: 1 });
    await world
      .asAdmin('put', `${configs()}/b`)
      .send({ content: { n: 2 }, expectedVersion: 1 })
      .expect(200);
    const { body: before } = await world.asAdmin('get', `${configs()}/b`).expect(200);
    await remove('c', 1);
    await remove('a', 1);
    await remove('b', 2);
    const { content, ...last } = before;
    const [newest, ...others] = (await list().expect(200)).body.items;
    expect(newest).toEqual({
      ...last,
      deletedAt: expect.any(String),
      deletedBy: last.updatedBy,
      deletedByName: world.admin.email,
    });
    expect(others).toMatchObject([{ key: 'a' }, { key: 'c' }]);
    const { body: page } = await list('&limit=2').expect(200);
    expect((await list(`&limit=2&cursor=${page.nextCursor}`).expect(200)).body).toMatchObject({
      items: [{ key: 'c' }],
      nextCursor: null,
    });
    expect((await list('&prefix=c').expect(200)).body.items).toMatchObject([{ key: 'c' }]);
    await world.asAdmin('post', configs()).send({ key: 'b', schemaId: anySchema.id, content }).expect(201);
    await remove('b', 4);
    await world.asAdmin('post', configs()).send({ key: 'a', schemaId: anySchema.id, content }).expect(201);
    expect((await list().expect(200)).body.items).toMatchObject([{ key: 'b', version: 4 }, { key: 'c' }]);
  });

  it('cannot be searched or listed with content', async () => {
    const { errors } = expectProblem(await list('&q=x&include=content'), 400, 'validation-failed');
    expect(errors?.map(({ parameter }) => parameter)).toEqual(['q', 'include']);
    expectProblem(await list('&cursor=WzFd'), 400, 'validation-failed');
  });
});
