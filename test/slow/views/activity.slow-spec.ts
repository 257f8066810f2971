import type { Response } from 'supertest';
import { eventually } from '../../support/common/eventually';
import { expectProblem } from '../../support/http/problem';
import { aWorld, type Session, type TestProject, type TestSchema, type World } from '../../support/node/world';
import { Deadline } from '../../../apps/server/src/common/deadline';

let world: World;
let anySchema: TestSchema;
let project: TestProject;
beforeAll(async () => {
  world = await aWorld();
  anySchema = await world.aSchema({});
});
afterAll(() => world.close());
beforeEach(async () => void (project = await world.aProject()));

type Caller = Pick<Session, 'accessToken'>;
const post = (path: string, body: object, session: Caller = world.admin): PromiseLike<Response> =>
  world.as(session, 'post', path).send(body);
const expectBody = async (request: PromiseLike<Response>, status = 200) => {
  const { status: actual, body } = await request;
  expect({ status: actual, body }).toMatchObject({ status });
  return body;
};
const create = ({ id }: TestProject, key: string, content: unknown) =>
  expectBody(post(`/v1/projects/${id}/configs`, { key, schemaId: anySchema.id, content }), 201);
const update = ({ id }: TestProject, key: string, body: object, session: Caller = world.admin) =>
  expectBody(world.as(session, 'put', `/v1/projects/${id}/configs/${key}`).send(body));
const contentOf = async ({ id }: TestProject, key: string): Promise<unknown> =>
  (await world.asAdmin('get', `/v1/projects/${id}/configs/${key}`).expect(200)).body.content;

interface Entry {
  readonly index: number;
  readonly at: string;
  readonly items: readonly { readonly key: string; readonly changes: readonly object[] }[];
  readonly isUndone: boolean;
  readonly undo: { readonly isExact: boolean; readonly needsApproval: boolean } | null;
}

const list = async (query: string, session: Caller = world.admin): Promise<readonly Entry[]> =>
  (await expectBody(world.as(session, 'get', `/v1/activity?${query}`))).items;
const projectActivity = (rest = '', session?: Caller) => list(`projectId=${project.id}${rest}`, session);

describe('a list with diffs', () => {
  afterEach(() => jest.restoreAllMocks());

  it('ends a page with a cursor when its time is up', async () => {
    await create(project, 'app', 1);
    await update(project, 'app', { content: 2, expectedVersion: 1 });
    for (const path of [
      `/v1/activity?projectId=${project.id}`,
      `/v1/projects/${project.id}/configs/app/revisions?changes=true`,
    ]) {
      const { items } = await expectBody(world.asAdmin('get', path));
      const clock = jest.spyOn(Deadline.prototype, 'isExpired', 'get').mockReturnValue(true);
      const first = await expectBody(world.asAdmin('get', path));
      expect(first.items).toEqual([items[0]]);
      const second = await expectBody(world.asAdmin('get', `${path}&cursor=${first.nextCursor}`));
      expect(second).toEqual({ items: [items[1]], nextCursor: null });
      clock.mockRestore();
    }
  });
});

describe('the activity feed', () => {
  it('lists changes and changesets newest first, with values, notes and environments', async () => {
    const live = await expectBody(post(`/v1/projects/${project.id}/environments`, { name: 'live' }), 201);
    await create(project, 'app', { timeoutMs: 30_000, host: 'a' });
    const ada = await world.aMember(project, 'editor');
    const slow = { content: { timeoutMs: 150, host: 'a' }, expectedVersion: 1, note: 'Too slow.' };
    await update(project, 'app', slow, ada);
    await expectBody(post(`/v1/projects/${live.id}/promotions`, { note: 'Go.' }));
    const [promotion, change, creation, ...others] = await projectActivity();
    expect(others).toEqual([]);
    expect(promotion).toMatchObject({
      title: 'Promotion',
      note: 'Go.',
      changesetId: expect.any(String),
      configs: 1,
      revertedBy: null,
      places: [{ projectId: live.id, projectName: project.name, environment: 'live' }],
      items: [{ key: 'app', operation: 'create', version: 1, previousVersion: null, changes: [{ kind: 'added' }] }],
    });
    expect(change).toMatchObject({
      actorId: ada.userId,
      actorName: ada.email,
      changesetId: null,
      title: null,
      note: 'Too slow.',
      places: [{ projectId: project.id, projectName: project.name, environment: null }],
      items: [{ key: 'app', changes: [{ pointer: '/timeoutMs', before: 30_000, after: 150, isCut: false }] }],
      hasMore: false,
      undo: { isExact: true, needsApproval: false },
    });
    expect(creation).toMatchObject({ items: [{ operation: 'create' }], undo: { isExact: false } });
    expect(await list(`projectId=${live.id}`)).toEqual([promotion]);
    expect(await projectActivity(`&actorId=${ada.userId}`)).toEqual([change]);
    const pages = [await projectActivity('&limit=1')];
    const { nextCursor } = await expectBody(world.asAdmin('get', `/v1/activity?projectId=${project.id}&limit=1`));
    pages.push(await projectActivity(`&limit=2&cursor=${nextCursor}`));
    expect(pages.flat()).toEqual([promotion, change, creation]);
  });

  it('shows at most five values, omits long ones, and filters by time', async () => {
    await create(project, 'app', Object.fromEntries(Array.from({ length: 9 }, (_, n) => [`m${n}`, 1])));
    const startedAt = new Date().toISOString();
    await eventually('the clock has advanced', () => new Date().toISOString() > startedAt);
    const content = Object.fromEntries(Array.from({ length: 9 }, (_, n) => [`m${n}`, n === 0 ? 'x'.repeat(2_000) : 2]));
    const { updatedAt } = await update(project, 'app', { content, expectedVersion: 1 });
    const [only, ...others] = await projectActivity(`&since=${updatedAt}`);
    expect(others).toEqual([]);
    const [item] = only?.items ?? [];
    expect(only).toMatchObject({ hasMore: true });
    expect(item?.changes).toHaveLength(5);
    expect(item?.changes[0]).toEqual({ pointer: '/m0', kind: 'changed', before: 1, isCut: true });
    expect(await projectActivity('&since=2999-01-01T00:00:00Z')).toEqual([]);
    expect(await projectActivity()).toHaveLength(2);
  });

  it('shows only visible projects, and offers undo only to users with the required roles', async () => {
    const other = await world.aProject();
    const member = await world.aMember(project, 'viewer');
    const creation = (projectId: string) => ({
      projectId,
      key: 'app',
      operation: 'create',
      schemaId: anySchema.id,
      content: 1,
    });
    await expectBody(post('/v1/changesets', { title: 'Both', items: [creation(other.id), creation(project.id)] }), 201);
    await create(other, 'more', 1);
    const [visible, ...others] = await list('', member);
    expect(others).toEqual([]);
    expect(visible).toMatchObject({ configs: 1, items: [{ projectId: project.id }], undo: null });
    expect((await projectActivity())[0]).toMatchObject({
      configs: 2,
      items: [{ projectId: project.id }, { projectId: other.id }],
    });
    expectProblem(await world.as(member, 'get', `/v1/activity?projectId=${other.id}`), 404, 'project-not-found');
    expectProblem(await world.asAdmin('get', `/v1/activity?projectId=${other.name}`), 404, 'project-not-found');
  });
});

describe('activity filters', () => {
  const anEnvironment = ({ id }: TestProject, name: string): Promise<TestProject> =>
    expectBody(post(`/v1/projects/${id}/environments`, { name }), 201);

  it('find an environment, or any production, in the projects that the caller can read', async () => {
    const other = await world.aProject();
    const key = `key-${project.id}`;
    const production = await anEnvironment(project, 'production');
    const [preprod, live] = [await anEnvironment(project, 'preprod'), await anEnvironment(other, 'live-eu')];
    for (const target of [project, production, preprod, live]) await create(target, key, 1);
    await create(production, 'unrelated', 1);
    const inProjects = (...targets: readonly TestProject[]) =>
      targets.map(({ id }) => ({ places: [{ projectId: id }] }));
    expect(await list(`key=${key}&production=true`)).toMatchObject(inProjects(live, production));
    expect(await list(`key=${key}&environment=preprod`)).toMatchObject(inProjects(preprod));
    expect(await list(`key=${key}&production=false`)).toHaveLength(4);
    expect(await projectActivity('&production=true')).toMatchObject(inProjects(production, production));
    expect(await projectActivity('&environment=live-eu')).toEqual([]);
    expect(await list('production=true', await world.aMember(live, 'viewer'))).toMatchObject(inProjects(live));
  });

  it('find a deleted config inside a large changeset, by author and up to a time', async () => {
    const creation = { projectId: project.id, operation: 'create', schemaId: anySchema.id, content: 1 };
    const items = Array.from('abcdefg', (key) => ({ ...creation, key }));
    const { createdAt } = await expectBody(post('/v1/changesets', { title: 'Many', items }), 201);
    const ada = await world.aMember(project, 'admin');
    await world.as(ada, 'delete', `/v1/projects/${project.id}/configs/g`).expect(204);
    const [deletion, changeset] = await projectActivity('&key=g');
    expect(changeset?.items.map(({ key }) => key)).toEqual(['g', 'a', 'b', 'c', 'd']);
    expect(await projectActivity(`&key=g&actorId=${ada.userId}`)).toEqual([deletion]);
    expect(await projectActivity(`&key=g&since=${createdAt}&until=${createdAt}`)).toEqual([changeset]);
    expect(await projectActivity(`&until=${new Date(Date.parse(createdAt) - 1).toISOString()}`)).toEqual([]);
  });

  it.each(['until=noon', 'production=maybe', 'key=%00', 'key=a&key=b', 'environment='])('reject %s', async (query) => {
    expectProblem(await world.asAdmin('get', `/v1/activity?${query}`), 400, 'validation-failed');
  });
});

describe('the origin of a change', () => {
  const change = ({ id }: TestProject) => ({
    projectId: id,
    key: 'app',
    operation: 'update',
    content: 2,
    expectedVersion: 1,
  });
  beforeEach(async () => {
    await create(project, 'app', 1);
    const protection = { approvals: 1, undoHours: 24, emergency: 'admin' };
    await expectBody(world.asAdmin('put', `/v1/projects/${project.id}/protection`).send(protection));
  });

  it.each([
    ['change request', {}],
    ['rollout', { stages: [{ percent: 100, seconds: 60 }] }],
  ])('names the requester and the approver of a %s', async (kind, options) => {
    const [ada, bob] = [await world.aMember(project, 'editor'), await world.aMember(project, 'editor')];
    const body = { title: 'Two', items: [change(project)], publishOnApproval: kind !== 'rollout', ...options };
    const { id, hash } = await expectBody(post('/v1/requests', body, ada), 201);
    await expectBody(post(`/v1/requests/${id}/approve`, { hash }, bob));
    if (kind === 'rollout') await expectBody(post('/v1/rollouts', { requestId: id, hash, unstaged: true }, ada), 201);
    await eventually('it is published', async () => (await contentOf(project, 'app')) === 2);
    expect(await projectActivity()).toMatchObject([
      {
        changeRequestId: id,
        isRollout: kind === 'rollout',
        requestedBy: { id: ada.userId, name: ada.email },
        approvers: [{ id: bob.userId, name: bob.email }],
        emergency: null,
      },
      { changeRequestId: null, requestedBy: null, approvers: [] },
    ]);
    expect(await projectActivity(`&actorId=${ada.userId}`)).toMatchObject([{ changeRequestId: id }]);
  });

  it('shows the reason for an emergency only to members of the protected project', async () => {
    const other = await world.aProject();
    await create(other, 'app', 1);
    const body = { title: 'Both', note: 'Fix', items: [change(project), change(other)], emergency: 'The shop is down' };
    const { id } = await expectBody(post('/v1/changesets', body), 201);
    expect((await projectActivity())[0]).toMatchObject({ changeRequestId: id, emergency: { reason: body.emergency } });
    const [outside] = await list('', await world.aMember(other, 'viewer'));
    expect(outside).toMatchObject({ title: 'Both', changeRequestId: null, emergency: null });
  });
});

describe('rolling back to a change', () => {
  const propose = (body: object) => post(`/v1/projects/${project.id}/restorations`, body);

  it('fails at the first changeset if a later one needs an erased version', async () => {
    const { modIndex: index } = await create(project, 'menu', 1);
    const item = { projectId: project.id, operation: 'create', schemaId: anySchema.id, content: 1 };
    for (const prefix of ['a', 'b']) {
      const items = Array.from({ length: 130 }, (_, n) => ({ ...item, key: `${prefix}${n}` }));
      await expectBody(post('/v1/changesets', { title: 'Fill', items }), 201);
    }
    await update(project, 'menu', { content: 2, expectedVersion: 1 });
    await expectBody(post(`/v1/projects/${project.id}/configs/menu/erasures`, { versions: [1] }));
    expectProblem(await propose({ index }), 410, 'version-gone');
    expect((await propose({ index, skipRemoved: true })).body).toMatchObject({ hasMore: true, skippedKeys: ['menu'] });
  });

  it('restores a config that was recreated since', async () => {
    const { modIndex: index } = await create(project, 'app', 1);
    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/app`).expect(204);
    await create(project, 'app', 2);
    expect((await expectBody(propose({ index }))).items).toMatchObject([{ key: 'app', content: 1 }]);
  });

  it('rejects a change of another project, and requires either an index or a time', async () => {
    const [own, foreign] = [await create(project, 'app', 1), await create(await world.aProject(), 'app', 1)];
    for (const body of [{}, { index: null }, { index: foreign.modIndex }, { index: own.modIndex, at: own.createdAt }])
      expectProblem(await propose(body), 400, 'validation-failed');
  });
});

describe('undoing a change', () => {
  const undo = async ({ index }: Pick<Entry, 'index'>) => {
    const { items, preview } = await expectBody(post(`/v1/activity/${index}/undo`, {}));
    expect(preview).toHaveLength(items.length);
    if (items.length > 0) await expectBody(post('/v1/changesets', { title: 'Undo', items }), 201);
    return items;
  };

  it('deletes created configs and recreates deleted ones, for single changes and changesets', async () => {
    await create(project, 'a', 1);
    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/a`).expect(204);
    expect(await undo((await projectActivity())[0] as Entry)).toMatchObject([{ operation: 'create', content: 1 }]);
    const item = (key: string, fields: object) => ({ projectId: project.id, key, ...fields });
    const items = [
      item('a', { operation: 'update', content: 2, expectedVersion: 3 }),
      item('b', { operation: 'create', schemaId: anySchema.id, content: 2 }),
    ];
    await expectBody(post('/v1/changesets', { title: 'Both', items }), 201);
    const undone = await undo((await projectActivity())[0] as Entry);
    expect(undone).toMatchObject([
      { key: 'a', operation: 'update', content: 1 },
      { key: 'b', operation: 'delete' },
    ]);
    expect(await contentOf(project, 'a')).toBe(1);
  });

  it('marks the change as undone, by whatever means, and does not offer it again', async () => {
    const undoStates = async () =>
      (await projectActivity()).map(({ isUndone, undo: undoInfo }) => (isUndone && undoInfo === null) || undoInfo);
    const possible = (isExact: boolean) => ({ isExact, needsApproval: false });
    const other = await world.aSchema({});
    await create(project, 'app', 1);
    await update(project, 'app', { content: 2, expectedVersion: 1 });
    await update(project, 'app', { content: 3, expectedVersion: 2 });
    await undo((await projectActivity())[0] as Entry);
    expect(await undoStates()).toEqual([possible(true), true, possible(false), possible(false)]);
    await update(project, 'app', { content: 2, schemaId: other.id, expectedVersion: 4 });
    await update(project, 'app', { content: 2, schemaId: anySchema.id, expectedVersion: 5 });
    expect((await undoStates()).slice(0, 3)).toEqual([possible(true), true, possible(false)]);
    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/app`).expect(204);
    await undo((await projectActivity())[0] as Entry);
    expect((await undoStates()).slice(0, 3)).toEqual([possible(true), true, possible(false)]);
  });

  it('requires no approval within the current undo window', async () => {
    const protect = (undoHours: number) =>
      expectBody(
        world
          .asAdmin('put', `/v1/projects/${project.id}/protection`)
          .send({ approvals: 1, undoHours, emergency: 'admin' }),
      );
    const needsApproval = async () => (await projectActivity())[0]?.undo?.needsApproval;
    await create(project, 'app', 1);
    await protect(24);
    await update(project, 'app', { content: 2, expectedVersion: 1, emergency: 'The shop is down' });
    expect(await needsApproval()).toBe(false);
    await protect(0);
    expect(await needsApproval()).toBe(true);
  });

  it('returns 404 for an index that is not a config change or not visible', async () => {
    const stranger = await world.aUser();
    await create(project, 'app', 1);
    const [{ index }] = (await projectActivity()) as [Entry];
    expectProblem(await post(`/v1/activity/${index}/undo`, {}, stranger), 404, 'changeset-not-found');
    expectProblem(await post('/v1/activity/1/undo', {}), 404, 'changeset-not-found');
    expectProblem(await post('/v1/activity/x/undo', {}), 400, 'validation-failed');
  });
});
