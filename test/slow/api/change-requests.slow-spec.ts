import { remove, update } from '../../support/changes/changesets';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { ChangeRequests, expectChangeRequest, editRequest } from '../../support/changes/change-requests';
import type { Session, TestProject, World } from '../../support/node/world';

let world: World;
let requests: ChangeRequests;
let shop: TestProject;
let editor: Session;
let other: Session;
let viewer: Session;
beforeAll(async () => {
  world = await sharedWorld();
  requests = new ChangeRequests(world, await world.aSchema());
});
beforeEach(async () => {
  shop = await world.aProject();
  editor = await world.aMember(shop, 'editor');
  other = await world.aMember(shop, 'editor');
  viewer = await world.aMember(shop, 'viewer');
});

const put = (session: Session, key: string, port: number, expectedVersion: number, fields: object = {}) =>
  world
    .as(session, 'put', `/v1/projects/${shop.id}/configs/${key}`)
    .send({ content: { port }, expectedVersion, ...fields });

const portOf = async (key: string): Promise<unknown> => (await requests.configOf(shop, key)).body.content.port;

describe('a protected project', () => {
  it('rejects direct changes on every route and accepts an approved change request', async () => {
    const key = await requests.aConfig(shop);
    await requests.protect(shop).expect(200);
    const rejected = expectProblem(await put(editor, key, 2, 1), 403, 'approval-required');
    expect(rejected.detail).toContain('POST /v1/requests');
    const path = `/v1/projects/${shop.id}/configs`;
    expectProblem(await world.asAdmin('delete', `${path}/${key}`), 403, 'approval-required');
    expectProblem(await requests.post([update(shop, key, 2)]), 403, 'approval-required');
    expectProblem(await requests.post([requests.create(shop, 'new')]), 403, 'approval-required');
    expectProblem(await world.asAdmin('delete', `/v1/projects/${shop.id}`), 403, 'approval-required');
    const dryRun = await requests.post([update(shop, key, 2)], { dryRun: true }).expect(200);
    expect(dryRun.body).toMatchObject({
      valid: false,
      items: [{ version: 2, changes: [{ pointer: '/port', after: 2 }], errors: [{ keyword: 'approval-required' }] }],
    });

    const opened = await requests.open(editor, [update(shop, key, 2)], { note: 'More room.' }).expect(201);
    const { id } = opened.body;
    expect(opened.body).toMatchObject({
      state: 'open',
      approvalsNeeded: 1,
      approvals: [],
      note: 'More room.',
      isBehind: false,
      problem: 'One more approval is needed.',
      items: [{ key, operation: 'update', content: { port: 2 }, expectedVersion: 1, currentVersion: 1, errors: [] }],
      events: [{ type: 'opened', actorName: editor.email }],
      actions: ['reject', 'edit', 'withdraw'],
    });
    expectProblem(await requests.decide(id, 'approve', editor), 403, 'forbidden');
    expectProblem(await requests.decide(id, 'approve', viewer), 403, 'forbidden');
    expectProblem(await requests.decide(id, 'publish', editor), 403, 'approval-required');
    const waiting = await world.as(other, 'get', '/v1/requests?waitingFor=me').expect(200);
    expect(waiting.body.items).toMatchObject([{ id, actions: ['approve', 'reject'] }]);
    const approved = expectChangeRequest(await requests.decide(id, 'approve', other, { note: 'Fine.' }));
    expect(approved.body).toMatchObject({ state: 'approved', problem: null, approvals: [{ id: other.userId }] });
    expect(await portOf(key)).toBe(8080);
    const published = expectChangeRequest(await requests.decide(id, 'publish', editor));
    expect(published.body).toMatchObject({ id, state: 'published', actions: [] });
    expect(expectProblem(await requests.decide(id, 'publish', editor), 409, 'request-closed').detail).toBe(
      'The change request is already closed (published).',
    );
    expect(await portOf(key)).toBe(2);
    expect((await world.asAdmin('get', `/v1/changesets/${id}`).expect(200)).body.title).toBe('Raise the port');
    const listed = await world.as(viewer, 'get', `/v1/requests?projectId=${shop.id}`).expect(200);
    expect(listed.body.items).toMatchObject([{ id, state: 'published' }]);

    // The last change can be undone once without approval, through any route that restores the same content.
    expectProblem(await put(editor, key, 3, 2), 403, 'approval-required');
    await world.asAdmin('post', `/v1/changesets/${id}/revert`).send({}).expect(201);
    expect(await portOf(key)).toBe(8080);
    expectProblem(await put(editor, key, 2, 3), 403, 'approval-required');
  });

  it('accepts only one of the edits that are based on the same hash, and none without a hash', async () => {
    const items = [update(shop, await requests.aConfig(shop), 2)];
    const { id, hash } = (await requests.open(editor, items).expect(201)).body;
    const edit = (body: object) => world.as(editor, 'put', `/v1/requests/${id}`).send({ items, ...body });
    const blind = await edit({ title: 'Blind' }).expect(400);
    expect(blind.body.errors).toMatchObject([{ pointer: '/hash', message: 'is required' }]);
    const responses = await Promise.all(['One', 'Two', 'Three'].map((title) => edit({ title, hash })));
    expect(responses.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 409, 409]);
    expectProblem(await edit({ title: 'Late', hash }), 409, 'request-changed');
    expect((await requests.get(id)).body.title).toBe(responses.find(({ ok }) => ok)?.body.title);
  });

  it('clears approvals on every edit and flags an outdated change request', async () => {
    const [key, otherKey] = [await requests.aConfig(shop), await requests.aConfig(shop)];
    await requests.protect(shop).expect(200);
    const { id, hash } = (await requests.open(editor, [update(shop, key, 2)]).expect(201)).body;
    const read = await requests.get(id, other);
    const edited = { title: 'Raise it more', items: [update(shop, key, 3)] };
    expectChangeRequest(await requests.decide(id, 'approve', other));
    const after = await editRequest(world, editor, id, edited);
    expect(after.body).toMatchObject({ state: 'open', approvals: [], title: 'Raise it more' });
    const late = world.as(other, 'post', `/v1/requests/${id}/approve`).send({ hash: read.body.hash });
    expectProblem(await late, 409, 'request-changed');
    expect(after.body.hash).not.toBe(hash);

    expectChangeRequest(await requests.decide(id, 'reject', other, { note: 'Too much.' }));
    expect((await requests.get(id, editor)).body).toMatchObject({
      state: 'rejected',
      problem: 'Rejected: Too much.',
    });
    await editRequest(world, editor, id, { title: 'Both', items: [update(shop, key, 3), update(shop, otherKey, 3)] });
    await put(world.admin, key, 9, 1, { emergency: 'Checkout is down.' }).expect(200);
    const outdated = await requests.get(id, other);
    expect(outdated.body).toMatchObject({ isBehind: true, problem: expect.stringContaining('changed since') });
    expectProblem(await requests.decide(id, 'update', editor), 409, 'version-conflict');
    const emergencies = await world.as(other, 'get', `/v1/requests?waitingFor=me&projectId=${shop.id}`).expect(200);
    expect(emergencies.body.items).toMatchObject([{ emergency: 'Checkout is down.', actions: ['seen'] }]);
    await world.as(other, 'post', `/v1/requests/${emergencies.body.items[0].id}/seen`).send({}).expect(200);
    const withdraw = (expectedHash?: string) =>
      world.as(editor, 'post', `/v1/requests/${id}/withdraw`).send({ hash: expectedHash });
    expectProblem(await withdraw(read.body.hash), 409, 'request-changed');
    await withdraw(outdated.body.hash).expect(200);
    expect((await world.as(other, 'get', '/v1/requests?waitingFor=me')).body.items).toEqual([]);
  });

  it('ignores approvers and authors who have lost their role, and reports why', async () => {
    const key = await requests.aConfig(shop);
    await requests.protect(shop).expect(200);
    const removeRole = ({ userId }: Session) =>
      world.asAdmin('delete', `/v1/projects/${shop.id}/roles/${userId}`).expect(204);
    const { id } = (await requests.open(editor, [update(shop, key, 2)]).expect(201)).body;
    expectChangeRequest(await requests.decide(id, 'approve', other));
    await removeRole(other);
    const unapproved = { state: 'open', approvals: [], problem: 'One more approval is needed.' };
    expect((await requests.get(id, editor)).body).toMatchObject(unapproved);
    expectChangeRequest(await requests.decide(id, 'approve', world.admin));
    await removeRole(editor);
    const [problem, approvals] = [
      'The author no longer has the roles to make this change.',
      [{ id: world.admin.userId }],
    ];
    expect((await requests.get(id)).body).toMatchObject({
      problem,
      approvals,
      actions: ['reject', 'withdraw', 'reopen'],
    });
    expect(expectProblem(await requests.decide(id, 'publish', world.admin), 409, 'request-not-ready').detail).toBe(
      problem,
    );
  });

  it('keeps the approvals when updating a change request that is not outdated', async () => {
    const key = await requests.aConfig(shop);
    await requests.protect(shop).expect(200);
    const { id } = (await requests.open(editor, [update(shop, key, 2)]).expect(201)).body;
    expectChangeRequest(await requests.decide(id, 'approve', other));
    // Approving twice has no further effect.
    expectChangeRequest(await requests.decide(id, 'approve', other));
    const updated = expectChangeRequest(await requests.decide(id, 'update', editor));
    expect(updated.body).toMatchObject({
      state: 'approved',
      approvals: [{ id: other.userId }],
      events: [{ type: 'opened' }, { type: 'approved' }],
    });
    expectChangeRequest(await requests.decide(id, 'publish', editor));
  });

  it('allows restoring a deleted config through a change request', async () => {
    const key = await requests.aConfig(shop);
    await requests.post([remove(shop, key)]).expect(201);
    await requests.protect(shop).expect(200);
    const admin = await world.aMember(shop, 'admin');
    const { body } = await requests.open(admin, [requests.create(shop, key, 2)]).expect(201);
    expect(body).toMatchObject({ isBehind: false, items: [{ operation: 'create', expectedVersion: 2, errors: [] }] });
    expectChangeRequest(await requests.decide(body.id, 'approve', world.admin));
    expectChangeRequest(await requests.decide(body.id, 'publish', admin));
    expect(await portOf(key)).toBe(2);
  });

  it('can be weakened or unprotected only by system administrators', async () => {
    const admin = await world.aMember(shop, 'admin');
    const path = `/v1/projects/${shop.id}/protection`;
    await world.as(admin, 'put', path).send({ approvals: 2 }).expect(200);
    expectProblem(await world.as(admin, 'put', path).send({ approvals: 1 }), 403, 'forbidden');
    expectProblem(await world.as(admin, 'put', path).send({ approvals: 2, undoHours: 25 }), 403, 'forbidden');
    expectProblem(await world.as(admin, 'delete', path), 403, 'forbidden');
    await world.as(admin, 'put', path).send({ approvals: 3, emergency: 'nobody', undoHours: 0 }).expect(200);
    await world.asAdmin('delete', path).expect(204);
    expect((await world.as(viewer, 'get', path)).body).toEqual({ approvals: 0, undoHours: 24, emergency: 'admin' });
    expectProblem(await world.as(admin, 'put', path).send({ approvals: 6 }), 400, 'validation-failed');
  });
});

describe('a scheduled change', () => {
  /** Opens a change request whose time comes before its approval. A busy machine may miss that time, and tries again. */
  async function openUnapproved(timeName: 'publishAt' | 'until'): Promise<string> {
    const items = [update(shop, await requests.aConfig(shop), 2)];
    await requests.protect(shop).expect(200);
    const soon = () => ({ [timeName]: new Date(Date.now() + 500).toISOString() });
    return eventually('the change request is open', async () => (await requests.open(editor, items, soon())).body.id);
  }

  it('still says why it was not published after an approval that came too late', async () => {
    const id = await openUnapproved('publishAt');
    await eventually(async () => (await requests.get(id)).body.state === 'failed');
    expect((await requests.decide(id, 'approve', other)).body).toMatchObject({
      state: 'failed',
      problem: null,
      failure: expect.stringMatching(/^It was not published automatically\. .*approval/),
    });
  });

  it('asks for no approval once its expiry time has passed', async () => {
    const id = await openUnapproved('until');
    await eventually(async () => (await requests.get(id)).body.isPastExpiry);
    const { problem, actions } = (await requests.get(id, other)).body;
    expect([problem, actions]).toEqual([expect.stringMatching(/^The expiry time has passed/), ['reject']]);
  });

  it('is published on schedule as its author, and invalid times are rejected', async () => {
    const key = await requests.aConfig(shop);
    const openIn = (ms: number) =>
      requests.open(editor, [update(shop, key, 2)], { publishAt: new Date(Date.now() + ms).toISOString() });
    const { body: early } = await openIn(3_600_000).expect(201);
    expectProblem(await requests.decide(early.id, 'publish', editor), 409, 'request-not-ready');
    await world.as(editor, 'post', `/v1/requests/${early.id}/withdraw`).expect(200);
    // A busy machine may miss the time, which the server rejects.
    const id: string = await eventually('the change request is open', async () => (await openIn(500)).body.id);
    await eventually(async (observe) => observe((await requests.get(id)).body).state === 'published');
    expect((await requests.configOf(shop, key)).body).toMatchObject({ content: { port: 2 }, updatedBy: editor.userId });
    for (const fields of [{ publishAt: 'Monday' }, { publishAt: '2020-01-01T00:00:00Z' }, { timeZone: 'Mars/Base' }])
      expectProblem(await requests.open(editor, [update(shop, key, 3, 2)], fields), 400, 'validation-failed');
  });
});
