import { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import { ChangeRequests, editRequest } from '../../support/changes/change-requests';
import { update } from '../../support/changes/changesets';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import { type Session, type TestProject, unique, type World } from '../../support/node/world';

type Credential = Pick<Session, 'accessToken'>;

let world: World;
let requests: ChangeRequests;
let shop: TestProject;
let production: TestProject;
/** An editor of both projects. */
let author: Session;
/** These two have a role only in the base project. */
let reviewer: Session;
let viewer: Session;
/** An admin of production only. */
let operator: Session;
let key: string;
let id: string;

beforeAll(async () => {
  world = await sharedWorld();
  requests = new ChangeRequests(world, await world.aSchema());
  shop = await world.aProject();
  author = await world.aMember(shop, 'editor');
  key = await requests.aConfig(shop);
  production = (
    await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'production' }).expect(201)
  ).body;
  await world.asAdmin('post', `/v1/projects/${production.id}/promotions`).send({}).expect(200);
  reviewer = await world.aMember(shop, 'editor');
  viewer = await world.aMember(shop, 'viewer');
  operator = await world.aMember(production, 'admin');
  await requests.protect(shop, { approvals: 2 }).expect(200);
  await requests.protect(production).expect(200);
});
beforeEach(async () => void (id = await open(shop)));
afterEach(() => jest.restoreAllMocks());

const itemsIn = (projects: readonly TestProject[]) => projects.map((project) => update(project, key, 2));
const open = async (...projects: TestProject[]): Promise<string> =>
  (await requests.open(author, itemsIn(projects)).expect(201)).body.id;
const moveTo = (...projects: TestProject[]) =>
  editRequest(world, author, id, { title: 'Moved', items: itemsIn(projects) });
const withdraw = () => world.asAdmin('post', `/v1/requests/${id}/withdraw`).expect(200);
const get = async (session: Credential, path: string) => (await world.as(session, 'get', path).expect(200)).body;
const newestFor = async (session: Credential) => (await get(session, '/v1/requests?limit=1')).items[0];

describe('comments', () => {
  const path = () => `/v1/requests/${id}/comments`;
  const comment = (session: Credential, text = 'Why?') => world.as(session, 'post', path()).send({ text });

  it('change nothing but the comment count, and are listed in pages', async () => {
    await requests.decide(id, 'approve', reviewer);
    const before = await get(author, `/v1/requests/${id}`);
    const { body: first } = await comment(viewer).expect(200);
    await comment(author, 'For the launch.').expect(200);
    expect(await get(author, `/v1/requests/${id}`)).toEqual({ ...before, commentCount: 2 });
    const page = await get(viewer, `${path()}?limit=1`);
    expect(page.items).toEqual([{ ...first, createdByName: viewer.email, canDelete: true }]);
    expect(await get(viewer, `${path()}?cursor=${page.nextCursor}`)).toMatchObject({
      items: [{ text: 'For the launch.', canDelete: false }],
      nextCursor: null,
    });
  });

  it('can be added and deleted after the change request is closed', async () => {
    const { body } = await comment(viewer).expect(200);
    await withdraw();
    await comment(author, 'No longer needed.').expect(200);
    expectProblem(await comment(operator), 404, 'request-not-found');
    await world.as(viewer, 'delete', `${path()}/${body.id}`).expect(204);
    expect((await get(viewer, path())).items).toMatchObject([
      { text: null, canDelete: false },
      { text: 'No longer needed.' },
    ]);
    expect(await newestFor(viewer)).toMatchObject({ id, commentCount: 1 });
  });

  it('stay hidden from projects that an edit adds or removes', async () => {
    const { body } = await comment(viewer).expect(200);
    await moveTo(production);
    await comment(author, 'Now in production.').expect(200);
    expect((await get(operator, path())).items).toMatchObject([{ text: 'Now in production.' }]);
    expect(await newestFor(operator)).toMatchObject({ id, commentCount: 1 });
    for (const commentId of [body.id, 'first', '9'.repeat(30)])
      expectProblem(await world.as(operator, 'delete', `${path()}/${commentId}`), 404, 'comment-not-found');
    expectProblem(await world.as(viewer, 'get', path()), 404, 'request-not-found');
    await withdraw();
    expectProblem(await world.as(viewer, 'get', path()), 404, 'request-not-found');
  });

  it('can be read but not written with a read-only API token', async () => {
    const created = await world
      .as(author, 'post', `/v1/users/${author.userId}/tokens`)
      .send({ name: unique('ci'), role: 'viewer' })
      .expect(201);
    const token = { accessToken: created.body.token };
    const { body } = await comment(author).expect(200);
    expect((await get(token, path())).items).toMatchObject([{ text: 'Why?', canDelete: false }]);
    expectProblem(await comment(token), 403, 'forbidden');
    expectProblem(await world.as(token, 'delete', `${path()}/${body.id}`), 403, 'forbidden');
  });

  it('purge the Raft log only when they are erased', async () => {
    const { log } = world.app.get(ConsensusNode);
    // Other suites share this node and its log.
    const purge = jest.spyOn(log as Required<typeof log>, 'purge').mockReturnValue();
    const { body } = await comment(author).expect(200);
    await world.asAdmin('delete', `${path()}/${body.id}`).expect(204);
    expect(purge).not.toHaveBeenCalled();
    await world.asAdmin('delete', `${path()}/${body.id}?erase=true`).expect(204);
    expect(purge.mock.calls[0]?.[0]).toBeGreaterThan(body.id);
  });
});

describe('approvers', () => {
  const preview = (...changes: unknown[]) => world.as(author, 'post', '/v1/approvers').send({ changes });
  const approversFor = async (session: Credential) => (await get(session, `/v1/requests/${id}/approvers`)).projects;

  it('are the same before and after sending, and exclude the author, viewers, deleted users and earlier approvers', async () => {
    await world.asAdmin('delete', `/v1/users/${(await world.aMember(shop, 'editor')).userId}`).expect(204);
    const { projects } = (
      await preview(...[shop, production].map((project) => ({ projectId: project.id, operation: 'patch' }))).expect(200)
    ).body;
    expect(projects).toMatchObject([
      { projectId: shop.id, missing: 2, members: [{ name: reviewer.email }], isSufficient: true },
      { projectId: production.id, missing: 1, members: [{ name: operator.email }] },
    ]);
    await moveTo(shop, production);
    expect(await approversFor(author)).toEqual(projects);
    expect(await approversFor(operator)).toEqual([{ ...projects[1], group: 0 }]);
    for (const session of [reviewer, operator]) await requests.decide(id, 'approve', session);
    expect(await approversFor(author)).toMatchObject([{ projectId: shop.id, missing: 1, members: [] }]);
    await withdraw();
    expect(await approversFor(author)).toEqual([]);
  });

  it.each([{ operation: 'create' }, { operation: 'delete' }, { changesSchema: true }])(
    'must be admins for %j',
    async (fields) => {
      const change = { projectId: shop.id, operation: 'update' };
      expect((await preview({ ...change, ...fields }, change)).body.projects).toMatchObject([
        { role: 'admin', members: [] },
      ]);
    },
  );

  it.each([null, 'update', { projectId: 'p', operation: 'rename' }])(
    'are not returned for the invalid change %j',
    async (change) => {
      expectProblem(await preview(change), 400, 'validation-failed');
    },
  );
});

describe('the list of change requests', () => {
  it('names the user who rejected or withdrew one', async () => {
    const rejectedBy = { id: reviewer.userId, name: reviewer.email };
    expect((await requests.decide(id, 'reject', reviewer)).body).toMatchObject({ rejectedBy });
    expect(await newestFor(author)).toMatchObject({ createdBy: author.userId, rejectedBy });
    expect((await moveTo(shop)).body).not.toHaveProperty('rejectedBy');
    await withdraw();
    expect(await newestFor(author)).toMatchObject({ withdrawnBy: { id: world.admin.userId } });
  });

  it('includes the environments that the caller can read, on request', async () => {
    const inProduction = await open(production);
    const path = `/v1/requests?projectId=${shop.id}&environments=true`;
    const idsFor = async (session: Credential) =>
      (await get(session, path)).items
        .map((item: { id: string }) => item.id)
        .filter((each: string) => [id, inProduction].includes(each));
    expect([await idsFor(author), await idsFor(viewer), await idsFor(operator)]).toEqual([
      [inProduction, id],
      [id],
      [inProduction],
    ]);
    expect((await get(author, `/v1/requests?projectId=${shop.id}`)).items[0].id).toBe(id);
    expectProblem(await world.as(await world.aUser(), 'get', path), 404, 'project-not-found');
  });
});

it('shows reviewers that an API token opened a change request', async () => {
  const tokensPath = `/v1/users/${author.userId}/tokens`;
  const { body: created } = await world
    .as(author, 'post', tokensPath)
    .send({ name: unique('ci') })
    .expect(201);
  const { body: opened } = await requests.open({ ...author, accessToken: created.token }, itemsIn([shop])).expect(201);
  expect(await get(reviewer, `/v1/requests/${opened.id}`)).toMatchObject({ isOpenedWithToken: true });
  expect(await get(reviewer, `/v1/requests/${id}`)).not.toHaveProperty('isOpenedWithToken');
  await world.as(author, 'post', `/v1/requests/${opened.id}/withdraw`).send({}).expect(200);
});
