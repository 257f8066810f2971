import { expectProblem } from '../../support/http/problem';
import type { TestProject, TestSchema, World } from '../../support/node/world';
import { sharedWorld } from '../../support/runner/shared-node';

let world: World;
let schema: TestSchema;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({});
});
beforeEach(async () => void (project = await world.aProject()));

const variables = (count: number) => Object.fromEntries(Array.from({ length: count }, (_, n) => [`VARIABLE_${n}`, n]));
const pathOf = (rest: string): string => `/v1/projects/${project.id}/${rest}`;
const post = (path: string, input: object = {}) => world.asAdmin('post', path).send(input);
const put = (content: unknown, query = '', fields = {}) =>
  world
    .asAdmin('put', pathOf(`configs/app${query}`))
    .set('If-Match', '*')
    .send({ content, ...fields });
const currentVersion = async (): Promise<number> => (await world.asAdmin('get', pathOf('configs/app'))).body.version;

it.each<[string, object]>([
  ['config-emptied', {}],
  ['config-shrunk', variables(3)],
  ['plain-password', { ...variables(200), DB_PASSWORD: 123_456 }],
  ['placeholder-unresolved', { ...variables(200), URL: 'https://{{secret host}}/' }],
  ['cipher-unresolved', { ...variables(200), URL: '{cipher}AQB' }],
  ['reference-unresolved', { ...variables(200), DB: { $secret: 'db-pass' } }],
])('refuses a write with the risk %s until the request accepts it', async (code, content) => {
  await world.aConfig(project, schema, 'app', variables(200));
  const refused = await put(content);
  expectProblem(refused, 409, 'risky-change');
  expect(refused.body.warnings).toMatchObject([{ code, level: 'risk' }]);
  expect(await currentVersion()).toBe(1);

  expect((await put(content, `?accept=${code}`).expect(200)).body).toMatchObject({ version: 2, warnings: [{ code }] });
});

it('lets confirm accept a smaller config, also in a change request', async () => {
  await world.aConfig(project, schema, 'app', variables(200));
  await put(variables(50), '', { confirm: true }).expect(200);
  const items = [{ projectId: project.id, key: 'app', operation: 'update', content: variables(3), expectedVersion: 2 }];
  const request = { title: 'Clean up', items, publishAt: new Date(Date.now() + 3_600_000).toISOString() };
  expectProblem(await post('/v1/requests', request), 409, 'risky-change');
  await post('/v1/requests', { ...request, confirm: true }).expect(201);
});

it('refuses a whole import that refers to a secret which the project lacks', async () => {
  const configs = { first: { port: 1 }, second: { password: { $secret: 'db-pass' } } };
  const entries = Object.entries(configs).map(([key, content]) => [key, { schema: schema.name, content }]);
  const file = { format: 1, schemas: { [schema.name]: {} }, configs: Object.fromEntries(entries) };
  const refused = await post(pathOf('import'), file);
  expect(refused.body.warnings).toMatchObject([{ code: 'reference-unresolved', key: 'second' }]);
  expect((await world.asAdmin('get', pathOf('configs'))).body.items).toEqual([]);
});

it('gives only a hint for a password that is edited or promoted', async () => {
  await world.aConfig(project, schema, 'app', { port: 1 });
  await put({ password: 'first' }, '?accept=plain-password').expect(200);
  const hints = { warnings: [{ code: 'plain-password', level: 'hint' }] };
  expect((await put({ password: 'second' }).expect(200)).body).toMatchObject(hints);
  const { body: live } = await post(pathOf('environments'), { name: 'live' }).expect(201);
  expect((await post(`/v1/projects/${live.id}/promotions`).expect(200)).body).toMatchObject(hints);
});

it('refuses a promotion that skips a conflicting text, also as a change request', async () => {
  await world.aConfig(project, schema, 'app', 'workers 1\nlisten 80\n');
  const { body: live } = await post(pathOf('environments'), { name: 'live' }).expect(201);
  const promotions = `/v1/projects/${live.id}/promotions`;
  await post(promotions).expect(200);
  const override = { content: 'workers 8\nlisten 80\n', expectedVersion: 1 };
  await world.asAdmin('put', `/v1/projects/${live.id}/configs/app`).send(override).expect(200);
  await put('workers 2\nlisten 80\n').expect(200);
  await world.aConfig(project, schema, 'other');

  const refusal = { code: 'risky-change', warnings: [{ code: 'promotion-incomplete', key: 'app' }] };
  expect((await post(promotions)).body).toMatchObject(refusal);
  const request = { title: 'Promote', promotion: { projectId: live.id } };
  expect((await post('/v1/requests', request)).body).toMatchObject(refusal);
});

describe('a recovery that empties a config', () => {
  const reported = { warnings: [{ code: 'config-emptied', level: 'risk' }] };
  let createdIndex: number;
  let changedIndex: number;
  beforeEach(async () => {
    await world.aConfig(project, schema, 'app', {});
    await put({ port: 1 }).expect(200);
    const { body } = await world.asAdmin('get', `/v1/activity?projectId=${project.id}`).expect(200);
    [changedIndex, createdIndex] = body.items.map(({ index }: { index: number }) => index);
  });
  async function planRestoration(): Promise<object> {
    const { items, isRollback } = (await post(pathOf('restorations'), { index: createdIndex }).expect(200)).body;
    return { title: 'Restore', items, isRollback };
  }
  async function undo() {
    const { items, reverts } = (await post(`/v1/activity/${changedIndex}/undo`).expect(200)).body;
    return post('/v1/changesets', { title: 'Undo', items, reverts });
  }

  it.each([
    ['an emergency change', () => put({}, '', { emergency: 'Checkout is down.' })],
    ['a rollback', () => post(pathOf('configs/app/rollback'), { targetVersion: 1, expectedVersion: 2 })],
    ['an undo', undo],
    ['a restoration', async () => post('/v1/changesets', await planRestoration())],
  ])('only reports the risk if it is %s', async (_name, recover) => {
    expect((await recover()).body).toMatchObject(reported);
    expect(await currentVersion()).toBe(3);
  });

  it('only reports it when its change request is opened and published', async () => {
    const reviewer = await world.aUser();
    await post(pathOf('roles'), { email: reviewer.email, role: 'editor' }).expect(201);
    await world.asAdmin('put', pathOf('protection')).send({ approvals: 1 }).expect(200);
    const { id, hash } = (await post('/v1/requests', await planRestoration()).expect(201)).body;
    await world.as(reviewer, 'post', `/v1/requests/${id}/approve`).send({ hash }).expect(200);
    expect((await post(`/v1/requests/${id}/publish`, { hash })).body).toMatchObject({
      state: 'published',
      ...reported,
    });
  });
});

describe('an API key that was used within the last hour', () => {
  const read = (apiKey: string) => fetch(`${world.url}/v1/read`, { headers: { 'x-api-key': apiKey } });

  it('is replaced only with a grace period, or if the request accepts the risk', async () => {
    expect((await read(project.apiKey)).status).toBe(200);
    const refused = await post(pathOf('api-key/regenerate'));
    expect(refused.body).toMatchObject({ code: 'risky-change', warnings: [{ code: 'key-in-use' }] });
    await post(pathOf('api-key/regenerate'), { gracePeriodSeconds: 60 }).expect(200);
    expect((await read(project.apiKey)).status).toBe(200);

    expectProblem(await post(pathOf('api-key/regenerate')), 409, 'risky-change');
    await post(pathOf('api-key/regenerate?accept=key-in-use')).expect(200);
    expect((await read(project.apiKey)).status).toBe(401);
  });

  it('is revoked only if the request accepts the risk, unlike an unused one', async () => {
    const { body: used } = await post(pathOf('api-keys'), { name: 'used' }).expect(201);
    await post(pathOf('api-keys'), { name: 'unused' }).expect(201);
    await read(used.apiKey);
    await world.asAdmin('delete', pathOf('api-keys/unused')).expect(204);
    expectProblem(await world.asAdmin('delete', pathOf('api-keys/used')), 409, 'risky-change');
    await world.asAdmin('delete', pathOf('api-keys/used?accept=key-in-use')).expect(204);
  });
});
