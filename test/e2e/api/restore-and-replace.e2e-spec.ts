import type { Response } from 'supertest';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import type { Session, TestProject, TestSchema, World } from '../../support/node/world';

let world: World;
let anySchema: TestSchema;
let project: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  anySchema = await world.aSchema({});
});
beforeEach(async () => void (project = await world.aProject()));

type Caller = Pick<Session, 'accessToken'>;
const post = (path: string, body: object, session: Caller = world.admin): PromiseLike<Response> =>
  world.as(session, 'post', path).send(body);
const expectBody = async (request: PromiseLike<Response>, status = 200) => {
  const { status: actual, body } = await request;
  expect({ status: actual, body }).toMatchObject({ status });
  return body;
};
const create = ({ id }: TestProject, key: string, content: unknown, schema = anySchema) =>
  expectBody(post(`/v1/projects/${id}/configs`, { key, schemaId: schema.id, content }), 201);
const update = ({ id }: TestProject, key: string, expectedVersion: number, content: unknown) =>
  world.asAdmin('put', `/v1/projects/${id}/configs/${key}`).send({ content, expectedVersion }).expect(200);
const remove = ({ id }: TestProject, key: string) =>
  world.asAdmin('delete', `/v1/projects/${id}/configs/${key}`).expect(204);
const contentsOf = async ({ id }: TestProject): Promise<Readonly<Record<string, unknown>>> => {
  const { body } = await world.asAdmin('get', `/v1/projects/${id}/configs?include=content`).expect(200);
  return Object.fromEntries(body.items.map(({ key, content }: { key: string; content: unknown }) => [key, content]));
};
async function captureTime(): Promise<string> {
  const at = new Date().toISOString();
  await eventually('the clock has advanced', () => new Date().toISOString() > at);
  return at;
}

describe('a point-in-time restore', () => {
  const restore = ({ id }: TestProject, body: object, session?: Caller) =>
    post(`/v1/projects/${id}/restorations`, body, session);

  it('returns the changes that restore a project without applying them', async () => {
    for (const key of ['changed', 'deleted', 'still']) await create(project, key, { n: 1 });
    const pastContents = await contentsOf(project);
    const at = await captureTime();
    await update(project, 'changed', 1, { n: 2 });
    await remove(project, 'deleted');
    await create(project, 'new', { n: 1 });
    const now = await contentsOf(project);
    const { items, preview, hasMore } = await expectBody(restore(project, { at }));
    const target = { projectId: project.id };
    expect(items).toEqual([
      { ...target, key: 'changed', operation: 'update', content: { n: 1 }, expectedVersion: 2 },
      { ...target, key: 'deleted', operation: 'create', schemaId: anySchema.id, content: { n: 1 }, expectedVersion: 2 },
      { ...target, key: 'new', operation: 'delete', expectedVersion: 1 },
    ]);
    expect(preview).toMatchObject([
      { key: 'changed', version: 3, changes: [{ pointer: '/n', before: 2, after: 1 }], errors: [] },
      { key: 'deleted', version: 3, errors: [] },
      { key: 'new', errors: [] },
    ]);
    expect([hasMore, await contentsOf(project)]).toEqual([false, now]);
    await expectBody(post('/v1/changesets', { title: 'Back', items }), 201);
    expect(await contentsOf(project)).toEqual(pastContents);
    expect(await expectBody(restore(project, { at }))).toEqual({
      items: [],
      preview: [],
      hasMore: false,
      isRollback: true,
    });
  });

  it('accepts keys, and rejects unknown keys and future times', async () => {
    await create(project, 'a', 1);
    await create(project, 'b', 1);
    const at = await captureTime();
    await update(project, 'a', 1, 2);
    await update(project, 'b', 1, 2);
    expect((await expectBody(restore(project, { at, keys: ['b'] }))).items).toMatchObject([{ key: 'b' }]);
    const missing = expectProblem(await restore(project, { at, keys: ['b', 'c'] }), 404, 'config-not-found');
    expect(missing.errors).toMatchObject([{ pointer: '/keys/1' }]);
    const future = expectProblem(await restore(project, { at: '2999-01-01T00:00:00Z' }), 400, 'validation-failed');
    expect(future.errors).toMatchObject([{ pointer: '/at' }]);
  });

  it('lets a promotion create a config again after a rollback to before its first promotion', async () => {
    const project = await world.aProject();
    const live = await expectBody(post(`/v1/projects/${project.id}/environments`, { name: 'live' }), 201);
    const promote = () => expectBody(post(`/v1/projects/${live.id}/promotions`, {}));
    await create(project, 'app', { n: 1 });
    const at = await captureTime();
    await promote();
    const { items } = await expectBody(restore(live, { at }));
    await expectBody(post('/v1/changesets', { title: 'Back', items }), 201);
    expect(await contentsOf(live)).toEqual({});
    await promote();
    expect(await contentsOf(live)).toEqual({ app: { n: 1 } });
  });

  it('restores the base version, so that promotions keep working', async () => {
    const live = await expectBody(post(`/v1/projects/${project.id}/environments`, { name: 'live' }), 201);
    const promote = () => expectBody(post(`/v1/projects/${live.id}/promotions`, {}));
    await create(project, 'app', { n: 1 });
    await promote();
    const at = await captureTime();
    await update(project, 'app', 1, { n: 2 });
    await promote();
    const { items } = await expectBody(restore(live, { at }));
    expect(items).toMatchObject([{ key: 'app', content: { n: 1 }, baseVersion: 1 }]);
    await expectBody(post('/v1/changesets', { title: 'Back', items }), 201);
    const path = `/v1/projects/${live.id}/configs/app`;
    expect((await world.asAdmin('get', path).expect(200)).body).toMatchObject({ content: { n: 1 }, baseVersion: 1 });
    await promote();
    expect(await contentsOf(live)).toEqual({ app: { n: 2 } });
    for (const [projectId, baseVersion] of [
      [live.id, 3],
      [project.id, 1],
    ] as const) {
      const item = { projectId, key: 'app', operation: 'update', content: 1, baseVersion };
      const expectedVersion = projectId === live.id ? 4 : 2;
      const response = await post('/v1/changesets', { title: 'Wrong', items: [{ ...item, expectedVersion }] });
      expect(expectProblem(response, 400, 'validation-failed').errors).toMatchObject([
        { pointer: '/items/0/baseVersion' },
      ]);
    }
  });
});

describe('find and replace', () => {
  const replace = (body: object, session?: Caller) => post('/v1/replacements', body, session);

  it("returns the changes in all of the caller's projects, with schema errors", async () => {
    const other = await world.aProject();
    const hidden = await world.aProject();
    const ports = await world.aSchema();
    const member = await world.aMember(project, 'editor');
    await expectBody(post(`/v1/projects/${other.id}/roles`, { userId: member.userId, role: 'editor' }), 201);
    const find = `old-${project.id}`;
    await create(project, 'app', { url: `http://${find}/`, [find]: 1 });
    await create(project, find, { host: 'another' });
    await world.aConfig(other, anySchema, 'web', [find, { $secret: find }]);
    await create(hidden, 'app', find);
    const { items, preview } = await expectBody(replace({ find, replace: 'new' }, member));
    const summary = (items as { projectId: string; key: string; content: unknown }[]).map(
      ({ projectId, key, content }) => [projectId, key, content],
    );
    expect(summary.sort()).toEqual(
      [
        [project.id, 'app', { url: 'http://new/', [find]: 1 }],
        [other.id, 'web', ['new', { $secret: find }]],
      ].sort(),
    );
    expect(preview.map(({ errors }: { errors: unknown }) => errors)).toEqual([[], []]);
    await expectBody(post('/v1/changesets', { title: 'New host', items }, member), 201);
    expect((await expectBody(replace({ find, replace: 'new', projectIds: [project.id] }, member))).items).toEqual([]);
    await create(project, 'port', { port: 4711 }, ports);
    const invalid = await expectBody(replace({ find: '4711', replace: '0', projectIds: [project.id] }));
    expect(invalid).toMatchObject({
      items: [{ key: 'port', content: { port: 0 } }],
      preview: [{ key: 'port', version: null, errors: [{ pointer: '/items/0/content/port' }] }],
    });
    const hiddenProblem = expectProblem(
      await replace({ find, replace: '', projectIds: [hidden.id] }, member),
      404,
      'project-not-found',
    );
    expect(hiddenProblem.errors).toMatchObject([{ pointer: '/projectIds/0' }]);
    expectProblem(await replace({ find: 'a', replace: 'a' }), 400, 'validation-failed');
  });

  it('returns one changeset at a time and continues after it is applied', async () => {
    const config = (n: number) => ({
      projectId: project.id,
      key: `k${n}`,
      operation: 'create',
      schemaId: anySchema.id,
      content: 'old',
    });
    for (const from of [0, 200]) {
      const items = Array.from({ length: from === 0 ? 200 : 5 }, (_, n) => config(from + n));
      await expectBody(post('/v1/changesets', { title: 'Many', items }), 201);
    }
    const input = { find: 'old', replace: 'new', projectIds: [project.id] };
    const first = await expectBody(replace(input));
    expect([first.items.length, first.preview.length, first.hasMore]).toEqual([200, 200, true]);
    await expectBody(post('/v1/changesets', { title: 'First', items: first.items }), 201);
    const rest = await expectBody(replace(input));
    expect([rest.items.length, rest.hasMore]).toEqual([5, false]);
  });
});
