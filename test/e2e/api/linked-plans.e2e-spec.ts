import { eventually } from '../../support/common/eventually';
import { expectProblem } from '../../support/http/problem';
import type { TestProject, TestSchema, World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let schema: TestSchema;
let owner: TestProject;
let consumer: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({});
});
beforeEach(async () => {
  [owner, consumer] = await Promise.all([world.aProject(), world.aProject()]);
  await world.aConfig(owner, schema, 'kafka', { host: 'old' });
});

const pathOf = ({ id }: TestProject): string => `/v1/projects/${id}`;
const post = (path: string, input: object = {}) => world.asAdmin('post', path).send(input);
const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;
const update = (project: TestProject, key: string, expectedVersion: number, content: unknown) =>
  world
    .asAdmin('put', `${pathOf(project)}/configs/${key}`)
    .send({ content, expectedVersion })
    .expect(200);
const anEnvironment = async (name: string): Promise<TestProject> =>
  (await post(`${pathOf(consumer)}/environments`, { name }).expect(201)).body;
async function link(project: TestProject): Promise<void> {
  await world.asAdmin('put', `${pathOf(owner)}/shares/kafka/${project.id}`).expect(200);
  await world
    .asAdmin('put', `${pathOf(project)}/links/kafka`)
    .send({ sourceProjectId: owner.id })
    .expect(200);
}
const copyIn = ({ id }: TestProject) => [
  { projectId: id, key: 'kafka', source: { projectId: owner.id }, message: expect.stringContaining(owner.name) },
];
const writesOnly = (key: string) => [{ items: [{ key }] }];

describe('a promotion', () => {
  it('omits a copy in the target, which has no overrides and is not behind base', async () => {
    const live = await anEnvironment('live');
    for (const key of ['kafka', 'own']) await world.aConfig(consumer, schema, key, { host: 'base' });
    await link(live);
    const promotions = `${pathOf(live)}/promotions`;
    const request = await post('/v1/requests', {
      title: 'Promote',
      promotion: { projectId: live.id },
      publishOnApproval: true,
    });
    expect(request.body).toMatchObject({ items: [{ key: 'own' }], linkedConfigs: copyIn(live) });
    expect((await post(promotions).expect(200)).body).toMatchObject({ changesets: [], linkedConfigs: copyIn(live) });
    expectProblem(await post(promotions, { keys: ['kafka'] }), 409, 'risky-change');

    expect(await get(`${pathOf(live)}/configs/kafka/overrides`)).toEqual([]);
    const { items: rows } = await get(`${pathOf(live)}/values?key=kafka`);
    expect(rows).toMatchObject([{ cells: [{ marks: [] }, { marks: [], source: { projectId: owner.id } }] }]);
    const { items } = await get(`/v1/compare?left=${live.id}&right=${consumer.id}&key=kafka&fields=true`);
    expect(items).toMatchObject([{ left: { source: { projectId: owner.id } }, fields: [{ isLeftOverride: false }] }]);
  });

  it('omits a copy in the source, and neither lists nor includes it as an override', async () => {
    const [test, live] = [await anEnvironment('test'), await anEnvironment('live')];
    await world.aConfig(consumer, schema, 'own');
    for (const project of [consumer, test]) await link(project);
    const promotions = `${pathOf(live)}/promotions`;
    const fromBase = await post(promotions).expect(200);
    expect(fromBase.body).toMatchObject({ changesets: writesOnly('own'), linkedConfigs: copyIn(consumer) });
    const fromSibling = await post(`${promotions}?accept=promotion-incomplete`, {
      from: 'test',
      keys: ['kafka'],
    }).expect(200);
    expect(fromSibling.body).toMatchObject({ changesets: [], leftBehind: [], linkedConfigs: copyIn(test) });
    expectProblem(
      await post(promotions, { from: 'test', include: [{ key: 'kafka', pointer: '' }] }),
      409,
      'config-linked',
    );
  });
});

it('an import omits a copy, and lists it if the file differs', async () => {
  await link(consumer);
  const file = await get(`${pathOf(consumer)}/export`);
  const path = `${pathOf(consumer)}/import`;
  expect((await post(path, file).expect(200)).body).toEqual({ schemas: [], changesets: [] });
  const changed = { ...file.configs.kafka, content: { host: 'new' } };
  const edited = { ...file, configs: { kafka: changed, own: changed } };
  expectProblem(await post(path, edited), 409, 'risky-change');
  expect((await post(`${path}?accept=import-incomplete`, edited).expect(200)).body).toMatchObject({
    changesets: writesOnly('own'),
    linkedConfigs: copyIn(consumer),
    warnings: [{ code: 'import-incomplete' }],
  });
});

it('a rollback to a time omits a config that is a copy or was one then, and lists it if it differs', async () => {
  await link(consumer);
  await world.aConfig(consumer, schema, 'own', 1);
  const at = new Date().toISOString();
  await eventually('the clock has advanced', () => new Date().toISOString() > at);
  const restore = async () => (await post(`${pathOf(consumer)}/restorations`, { at }).expect(200)).body;
  await update(consumer, 'own', 1, 2);
  expect(await restore()).not.toHaveProperty('linkedConfigs');
  await update(owner, 'kafka', 1, { host: 'new' });
  const expected = { items: [{ key: 'own' }], linkedConfigs: copyIn(consumer) };
  expect(await restore()).toMatchObject(expected);
  await post(`${pathOf(owner)}/configs/kafka/erasures`, { versions: [1] }).expect(200);
  expect(await restore()).toMatchObject(expected);
  await world.asAdmin('delete', `${pathOf(consumer)}/links/kafka?confirm=true`).expect(204);
  expect(await restore()).toMatchObject(expected);
});

it('a replacement omits a copy that has the text, and lists it on exactly one page', async () => {
  await link(consumer);
  const keys = ['a', ...Array.from({ length: 200 }, (_, n) => `${n < 199 ? 'b' : 'z'}${n}`)];
  const items = keys.map((key) => ({
    projectId: consumer.id,
    key,
    operation: 'create',
    schemaId: schema.id,
    content: 'old',
  }));
  for (const part of [items.slice(0, 1), items.slice(1)])
    await post('/v1/changesets', { title: 'Add', items: part }).expect(201);
  const replace = async (input: object) =>
    (await post('/v1/replacements', { find: 'old', replace: 'new', projectIds: [consumer.id], ...input }).expect(200))
      .body;
  // The copy sorts between the last item of the first page and the only item of the second.
  const first = await replace({});
  expect(first).not.toHaveProperty('linkedConfigs');
  expect(await replace({ cursor: first.nextCursor })).toMatchObject({
    items: [{ key: 'z199' }],
    linkedConfigs: copyIn(consumer),
  });
  expect(await replace({ find: 'host' })).not.toHaveProperty('linkedConfigs');
});
