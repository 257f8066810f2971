import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { portSchema, type Session, type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let [shop, other]: TestProject[] = [];
let owner: Session;
beforeAll(async () => {
  world = await sharedWorld();
  [shop, other] = [await world.aProject(), await world.aProject()];
  owner = await world.aMember(shop, 'admin');
});

const create = (fields: object = {}) =>
  world.as(owner, 'post', '/v1/schemas').send({ name: unique('owned'), content: portSchema, ...fields });
async function anOwnedSchema() {
  const { body } = await create({ projectId: shop?.id }).expect(201);
  return { ...body, path: `/v1/schemas/${body.id}` };
}
const stricter = { ...portSchema, properties: { port: { type: 'integer', minimum: 1024 } } };
const looser = { ...portSchema, properties: { ...portSchema.properties, name: { type: 'string' } } };

describe('a project admin', () => {
  it('can create schemas for the project, and gets an error if the project is missing or is an environment', async () => {
    expect(await anOwnedSchema()).toMatchObject({ version: 1, projectId: shop?.id });
    expect(expectProblem(await create(), 403, 'forbidden').detail).toContain(
      `you administer: "${shop?.name}" (${shop?.id})`,
    );
    expectProblem(await create({ projectId: other?.id }), 404, 'project-not-found');
    const environments = `/v1/projects/${shop?.id}/environments`;
    const { body: live } = await world
      .as(owner, 'post', environments)
      .send({ name: unique('live') })
      .expect(201);
    const { errors } = expectProblem(await create({ projectId: live.id }), 400, 'validation-failed');
    expect(errors).toEqual([{ pointer: '/projectId', message: expect.stringContaining(`"${shop?.name}"`) }]);
  });

  it('can update them, but cannot break or learn about configs in other projects', async () => {
    const schema = await anOwnedSchema();
    const secret = unique('secret-plan');
    await world.aConfig(other as TestProject, schema, secret, { port: 80 });
    const impact = (content: object) => world.as(owner, 'post', `${schema.path}/impact`).send({ content }).expect(200);
    expect((await impact(stricter)).body).toEqual({ breaks: [], checked: 0, hidden: 1, warnings: [] });
    const update = (content: object) => world.as(owner, 'put', schema.path).send({ content, expectedVersion: 1 });
    const rejected = await update(stricter);
    expect(expectProblem(rejected, 409, 'schema-breaks-configs')).toMatchObject({ breaks: [], hidden: 1 });
    const inUse = await world.as(owner, 'delete', schema.path);
    expectProblem(inUse, 409, 'schema-in-use');
    expect(rejected.text + inUse.text).not.toMatch(new RegExp(`${secret}|${other?.id}|${other?.name}`));
    expect((await impact(looser)).body).toMatchObject({ checked: 1, hidden: 0 });
    expect((await update(looser).expect(200)).body).toMatchObject({ version: 2, projectId: shop?.id });
    const audit = await world.as(owner, 'get', `/v1/audit?projectId=${shop?.id}&command=schema.update`).expect(200);
    expect(audit.body.items[0]).toMatchObject({ summary: `update schema ${schema.name}`, outcome: 'applied' });
  });

  it("can tighten one that a system administrator's import created", async () => {
    const name = unique('imported');
    const file = { format: 1, schemas: { [name]: portSchema }, configs: {} };
    await world.asAdmin('post', `/v1/projects/${shop?.id}/import`).send(file).expect(200);
    const [{ id }] = (await world.as(owner, 'get', `/v1/schemas?q=${name}`).expect(200)).body.items;
    await world.as(owner, 'put', `/v1/schemas/${id}`).send({ content: stricter, expectedVersion: 1 }).expect(200);
  });

  it('sees which deleted configs need one before deleting it, by name only in their own projects', async () => {
    const schema = await anOwnedSchema();
    const [own, foreign] = [shop as TestProject, other as TestProject];
    const [key, recreated] = [unique('gone'), unique('back')];
    for (const [project, name] of [
      [own, key],
      [own, recreated],
      [foreign, key],
    ] as const) {
      await world.aConfig(project, schema, name, { port: 80 });
      await world.asAdmin('delete', `/v1/projects/${project.id}/configs/${name}`).expect(204);
    }
    await world.aConfig(own, await world.aSchema(), recreated);
    const { body } = await world.as(owner, 'delete', `${schema.path}?dryRun=true`).expect(200);
    expect(body.deletedConfigs).toEqual({ count: 2, names: [`${key} in ${own.name}`] });
  });

  it('can list and restore deleted ones', async () => {
    const schema = await anOwnedSchema();
    await world.as(owner, 'delete', schema.path).expect(204);
    const list = async (session: Session) =>
      (await world.as(session, 'get', `/v1/schemas?deleted=true&q=${schema.name}`).expect(200)).body.items;
    expect(await list(owner)).toMatchObject([{ id: schema.id, projectId: shop?.id, deletedByName: owner.email }]);
    expect(await list(await world.aMember(other as TestProject, 'admin'))).toEqual([]);
    await world.as(owner, 'post', `${schema.path}/restore`).expect(200);
  });
});

it('shows a schema without an owner, and with a different ETag, while its project is deleted', async () => {
  const project = await world.aProject();
  const input = { name: unique('owned'), content: true, projectId: project.id };
  const { body: schema } = await world.asAdmin('post', '/v1/schemas').send(input).expect(201);
  const read = () => world.asAdmin('get', `/v1/schemas/${schema.id}`);
  const listed = async () => (await world.asAdmin('get', `/v1/schemas?projectId=${project.id}`)).body.items.length;
  const before = await read().expect(200);
  await world.asAdmin('delete', `/v1/projects/${project.id}`).expect(204);
  const withoutOwner = await read().set('If-None-Match', String(before.headers['etag'])).expect(200);
  expect([before.body.projectId, withoutOwner.body.projectId, await listed()]).toEqual([project.id, null, 0]);
  await world.asAdmin('post', `/v1/projects/${project.id}/restore`).expect(200);
  expect([(await read()).body.projectId, await listed()]).toEqual([project.id, 1]);
});
