import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let [loose, strict]: readonly TestSchema[] = [];
beforeAll(async () => {
  world = await sharedWorld();
  [loose, strict] = [await world.aSchema({}), await world.aSchema({ properties: { n: { minimum: 2 } } })];
});

const post = (path: string, body: object) => world.asAdmin('post', path).send(body);
const promote = (live: TestProject, body: object = {}) => post(`/v1/projects/${live.id}/promotions`, body).expect(200);

/**
 * Creates an environment with the first version of a config, then switches the base project's config to another schema.
 */
async function aShop(content: unknown): Promise<TestProject> {
  const project = await world.aProject();
  const live = (await post(`/v1/projects/${project.id}/environments`, { name: 'live' }).expect(201)).body;
  await post(`/v1/projects/${project.id}/configs`, { key: 'app', schemaId: loose?.id, content: { n: 1 } }).expect(201);
  await promote(live);
  const change = { content, schemaId: strict?.id, expectedVersion: 1 };
  await world.asAdmin('put', `/v1/projects/${project.id}/configs/app`).send(change).expect(200);
  return live;
}

const schemaRefOf = (schema: TestSchema | undefined) => ({ id: schema?.id, name: schema?.name, version: 1 });

describe('a promotion', () => {
  it('reports a schema switch in its dry run', async () => {
    const { body } = await promote(await aShop({ n: 2 }), { dryRun: true });
    const schemas = { previousSchema: schemaRefOf(loose), schema: schemaRefOf(strict) };
    expect(body.changesets[0].items).toMatchObject([{ key: 'app', operation: 'update', errors: [], ...schemas }]);
  });
});

describe('a rollback with withSchema', () => {
  it('also restores the base version, so the config can be promoted again', async () => {
    const live = await aShop({ n: 2 });
    await promote(live);
    const path = `/v1/projects/${live.id}/configs/app`;
    const rollback = (fields: object) => post(`${path}/rollback`, { targetVersion: 1, expectedVersion: 2, ...fields });
    expectProblem(await rollback({}), 422, 'content-invalid');
    const send = () => rollback({ withSchema: true, note: 'Too early.' }).set('Idempotency-Key', path);
    const { body } = await send().expect(200);
    expect(body).toMatchObject({ version: 3, content: { n: 1 }, schemaId: loose?.id, schemaName: loose?.name });
    expect((await send().expect(200)).body).toEqual(body);
    expect((await world.asAdmin('get', `${path}/revisions/3`).expect(200)).body).toMatchObject({
      operation: 'update',
      targetVersion: 1,
      baseVersion: 1,
      schemaId: loose?.id,
      note: 'Too early.',
    });
    expect((await world.asAdmin('get', `${path}/overrides`).expect(200)).body).toEqual([]);
    const again = await promote(live);
    expect(again.body.changesets[0].items).toMatchObject([{ key: 'app', operation: 'update', version: 4 }]);
  });
});
