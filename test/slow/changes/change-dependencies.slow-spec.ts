import { Deadline } from '../../../apps/server/src/common/deadline';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { History } from '../../../apps/server/src/storage/consensus/history';
import { formatChatMessage } from '../../../apps/server/src/webhooks/chat-text';
import { readProjectEvents } from '../../../apps/server/src/webhooks/events/project-events';
import { ChangeRequests, editRequest } from '../../support/changes/change-requests';
import { eventually } from '../../support/common/eventually';
import { freezeLogClock, inMinutes, skipMinutes } from '../../support/common/frozen-clock';
import { expectProblem } from '../../support/http/problem';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import { aWorld, type Session, type TestProject, type TestSchema, type World } from '../../support/node/world';

let world: World;
let requests: ChangeRequests;
let anySchema: TestSchema;
let east: ValueChanges;
let west: ValueChanges;

freezeLogClock();

beforeAll(async () => {
  world = await aWorld({ ACCESS_TOKEN_TTL: '24h' });
  anySchema = await world.aSchema({});
  requests = new ChangeRequests(world, anySchema);
});
afterAll(() => world.close());
beforeEach(async () => {
  [east, west] = [new ValueChanges(world, await world.aProject()), new ValueChanges(world, await world.aProject())];
  for (const config of [east, west]) await config.create({ discount: 10 }, anySchema.id);
});

const discount = (value: number) => [replace('/discount', value)];
async function openInBoth(fields: object, caller: Session = world.admin): Promise<string> {
  const items = [east, west].map((config) => ({ ...config.item(...discount(50)) }));
  return (await requests.open(caller, items, fields).expect(201)).body.id;
}
const deleteProject = ({ project }: ValueChanges) => world.asAdmin('delete', `/v1/projects/${project.id}`).expect(204);
const restoreProject = ({ project }: ValueChanges) =>
  world.asAdmin('post', `/v1/projects/${project.id}/restore`).expect(200);
const waitForDiscount = (config: ValueChanges, value: number) =>
  eventually(async (seen) => (seen(await config.content()) as { discount: number }).discount === value);
const grant = ({ id }: TestProject, { userId }: Session) =>
  world.asAdmin('post', `/v1/projects/${id}/roles`).send({ userId, role: 'editor' }).expect(201);

describe('deleting one project of a change request', () => {
  it('keeps the expiry in the other project, and in the deleted one once it is restored', async () => {
    const id = await openInBoth({ until: inMinutes(1) });
    await deleteProject(east);
    expect(await west.request(id)).toMatchObject({ isLive: true, projectIds: [west.project.id] });
    skipMinutes(1);
    await waitForDiscount(west, 10);
    await deleteProject(west);
    await restoreProject(east);
    await waitForDiscount(east, 10);
    expect(await east.request(id)).toMatchObject({ state: 'ended', projectIds: [east.project.id] });
  });

  it('fails a scheduled change until it is edited', async () => {
    const [deleted, remaining] = [east, west];
    const id = await openInBoth({ publishAt: inMinutes(1) });
    await deleteProject(deleted);
    const failed = { state: 'failed', problem: expect.stringContaining('a project that was deleted') };
    expect(await remaining.request(id)).toMatchObject({ ...failed, items: [{ projectId: remaining.project.id }] });
    await restoreProject(deleted);
    skipMinutes(1);
    expectProblem(await requests.decide(id, 'publish', world.admin), 409, 'request-not-ready');
    const edit = { title: 'One project', items: [remaining.item(...discount(50))] };
    await editRequest(world, world.admin, id, edit);
    expect((await requests.decide(id, 'publish', world.admin)).body).toMatchObject({ state: 'published' });
  });
});

describe('the schema that an expiry needs', () => {
  it('cannot be narrowed to reject the original value', async () => {
    const schema = await world.aSchema({});
    const config = new ValueChanges(world, east.project, 'sale');
    await config.create({ discount: 10 }, schema.id);
    const id = await config.open(discount(50), { until: inMinutes(1) });
    const content = { properties: { discount: { minimum: 20 } } };
    const breaks = [{ key: 'sale', afterExpiryOf: id, errors: [{ message: expect.stringContaining(id) }] }];
    const impact = await world.asAdmin('post', `/v1/schemas/${schema.id}/impact`).send({ content }).expect(200);
    expect(impact.body).toMatchObject({ checked: 1, breaks });
    const narrow = () => world.asAdmin('put', `/v1/schemas/${schema.id}`).send({ content, expectedVersion: 1 });
    expect((await narrow()).body).toMatchObject({ code: 'schema-breaks-configs', breaks });
    await config.patch(discount(50)).expect(201);
    await narrow().expect(200);
  });

  it('is checked in opening order if temporary changes expire at the same time', async () => {
    const schema = await world.aSchema({});
    const config = new ValueChanges(world, east.project, 'sale');
    const zeros = { a: 0, b: 0, c: 0, d: 0, e: 0 };
    await config.create(zeros, schema.id);
    for (const name of Object.keys(zeros)) await config.open([replace(`/${name}`, 1)], { until: inMinutes(1) });
    // The schema accepts only the contents that this order passes through.
    const contents = [0, 1, 2, 3, 4, 5].map((expiredCount) =>
      Object.fromEntries(Object.keys(zeros).map((name, position) => [name, position < expiredCount ? 0 : 1])),
    );
    await world
      .asAdmin('put', `/v1/schemas/${schema.id}`)
      .send({ content: { enum: contents }, expectedVersion: 1 })
      .expect(200);
    skipMinutes(1);
    await eventually(async (seen) => (seen(await config.content()) as typeof zeros).e === 0);
    expect(await config.content()).toEqual(zeros);
  });

  it('must accept the value of a promotion that arrived during the temporary change', async () => {
    const schema = await world.aSchema({});
    const base = new ValueChanges(world, east.project, 'sale');
    await base.create({ discount: 10 }, schema.id);
    const environments = `/v1/projects/${east.project.id}/environments`;
    const { body: project } = await world.asAdmin('post', environments).send({ name: 'production' }).expect(201);
    const production = new ValueChanges(world, project, 'sale');
    const promote = () => world.asAdmin('post', `/v1/projects/${project.id}/promotions`).send({}).expect(200);
    await promote();
    const id = await production.open(discount(50), { until: inMinutes(1) });
    await base.patch(discount(30)).expect(201);
    await promote();
    await base.patch(discount(40)).expect(201);
    const rejectOnly = (value: number) =>
      world
        .asAdmin('put', `/v1/schemas/${schema.id}`)
        .send({ content: { properties: { discount: { not: { const: value } } } }, expectedVersion: 1 });
    expect((await rejectOnly(30)).body).toMatchObject({ breaks: [{ projectId: project.id, afterExpiryOf: id }] });
    await rejectOnly(10).expect(200);
    skipMinutes(1);
    await waitForDiscount(production, 30);
  });

  it('cannot be deleted or narrowed while its only config is temporarily deleted', async () => {
    const schema = await world.aSchema({});
    const config = new ValueChanges(world, east.project, 'sale');
    await config.create({ discount: 10 }, schema.id);
    const item = { projectId: east.project.id, key: 'sale', operation: 'delete' };
    const { body } = await requests.open(world.admin, [item], { until: inMinutes(1) }).expect(201);
    const path = `/v1/schemas/${schema.id}`;
    expect(expectProblem(await world.asAdmin('delete', path), 409, 'schema-in-use').detail).toContain(body.id);
    const narrowed = await world.asAdmin('put', path).send({ content: { type: 'string' }, expectedVersion: 1 });
    expect(narrowed.body).toMatchObject({ code: 'schema-breaks-configs' });
  });
});

it('reports a failed expiry in a metric and to webhooks', async () => {
  const schema = await world.aSchema({ not: { const: { discount: 10, strict: true } } });
  const config = new ValueChanges(world, east.project, 'sale');
  await config.create({ discount: 10, strict: false }, schema.id);
  const id = await config.open(discount(50), { until: inMinutes(1) });
  await config.patch([replace('/strict', true)]).expect(201);
  skipMinutes(1);
  await config.waitForState(id, 'failed');
  const metrics = async () => (await world.asAdmin('get', '/metrics').expect(200)).text;
  expect(await metrics()).toContain('\nconfig_guardian_expiries_failing 1\n');

  const { appliedIndex: upTo } = world.app.get(ConsensusService);
  const { events } = await world.app
    .get(History)
    .at(upTo, Deadline.after(30_000), (transaction) =>
      readProjectEvents(transaction, { projectId: east.project.id, after: 0, upTo }),
    );
  const failures = events.filter(({ type }) => type === 'request.failed');
  expect(failures).toMatchObject([{ request: { id, isLive: true }, changes: [] }]);
  expect(failures.map((event) => formatChatMessage(event, { actor: null, projects: ['east'] }))).toEqual([
    expect.stringMatching(/^“Edit” in east could not expire, .*Could not restore sale/),
  ]);
  await config.patch(discount(20)).expect(201);
  expect(await metrics()).toContain('\nconfig_guardian_expiries_failing 0\n');
});

describe('approvals by project', () => {
  it('count only where the approver had the role when approving, and still has it', async () => {
    await requests.protect(east.project).expect(200);
    await requests.protect(west.project, { approvals: 2 }).expect(200);
    const [eve, walt] = [await world.aMember(east.project, 'editor'), await world.aMember(west.project, 'editor')];
    const id = await openInBoth({});
    expect((await requests.decide(id, 'approve', eve)).body).toMatchObject({
      state: 'open',
      actions: ['reject'],
      approvalsNeeded: 3,
      problem: '1 of 2 projects approved.',
      approvalProgress: { projects: 2, approvedProjects: 1, needsOnlyYou: false },
      projectApprovals: [{ projectId: east.project.id, needed: 1, missing: 0, approvals: [{ id: eve.userId }] }],
    });
    await requests.decide(id, 'approve', walt);
    await grant(west.project, eve);
    expect(await east.request(id)).toMatchObject({ state: 'open', projectApprovals: [{ missing: 0 }, { missing: 1 }] });
    const needsOnly = async (user: typeof eve): Promise<boolean> =>
      (await world.as(user, 'get', `/v1/requests/${id}`)).body.approvalProgress.needsOnlyYou;
    expect([await needsOnly(eve), await needsOnly(walt)]).toEqual([true, false]);
    expectProblem(await requests.decide(id, 'publish', world.admin), 403, 'approval-required');
    expect((await requests.decide(id, 'approve', eve)).body).toMatchObject({ state: 'approved' });
    await world.asAdmin('delete', `/v1/projects/${east.project.id}/roles/${eve.userId}`).expect(204);
    expect(await east.request(id)).toMatchObject({ state: 'open', projectApprovals: [{ missing: 1 }, { missing: 0 }] });
    await grant(east.project, eve);
    expect((await requests.decide(id, 'publish', world.admin)).body).toMatchObject({ state: 'published' });
  });

  it('are not accepted from an editor of only an unprotected project', async () => {
    await requests.protect(west.project).expect(200);
    const [id, eve] = [await openInBoth({}), await world.aMember(east.project, 'editor')];
    for (const decision of ['approve', 'reject'] as const)
      expectProblem(await requests.decide(id, decision, eve), 403, 'forbidden');
  });
});

it('names the secrets that changed since a point in time', async () => {
  const projectId = east.project.id;
  const setSecret = (name: string, value: string) =>
    world.asAdmin('put', `/v1/projects/${projectId}/secrets/${name}`).send({ value });
  for (const name of ['password', 'token', 'unused']) await setSecret(name, 'good');
  await east.put({ password: { $secret: 'password' }, token: { $secret: 'token' } });
  const before = inMinutes(0);
  skipMinutes(1);
  for (const name of ['password', 'unused']) await setSecret(name, 'bad');
  const after = inMinutes(0);
  skipMinutes(1);
  const restore = async (at: string) =>
    (await world.asAdmin('post', `/v1/projects/${projectId}/restorations`).send({ at }).expect(200)).body;
  expect(await restore(before)).toMatchObject({ items: [], changedSecrets: ['password'] });
  expect(await restore(after)).not.toHaveProperty('changedSecrets');
  await setSecret('token', 'bad');
  const query = { left: `${projectId}@${after}`, right: `${projectId}@${before}`, differing: true };
  expect((await world.asAdmin('get', '/v1/compare').query(query).expect(200)).body.items).toMatchObject([
    { key: 'menu', differs: true, changes: [], changedSecrets: ['password'] },
  ]);
});

it('warns in a dry run that undoes only part of an approved changeset', async () => {
  await requests.protect(east.project).expect(200);
  const id = await openInBoth({});
  await requests.decide(id, 'approve', await world.aMember(east.project, 'editor'));
  await requests.decide(id, 'publish', world.admin);
  const dryRun = async (...configs: readonly ValueChanges[]) => {
    const items = configs.map((config) => ({ ...config.item(...discount(10)) }));
    return (await requests.post(items, { dryRun: true }).expect(200)).body;
  };
  expect(await dryRun(east)).toMatchObject({
    valid: true,
    items: [{ partlyUndoes: { changesetId: id, remainingConfigs: 1 } }],
  });
  expect((await dryRun(east, west)).items[0]).not.toHaveProperty('partlyUndoes');
  await west.patch(discount(10)).expect(201);
  expect((await dryRun(east)).items[0]).not.toHaveProperty('partlyUndoes');
  expect(await east.activity()).toContainEqual(
    expect.objectContaining({ changesetId: id, isUndone: false, isPartlyUndone: true }),
  );
});

it('reports a changeset as undone only while it is', async () => {
  const items = [east, west].map((config) => ({ ...config.item(...discount(50)) }));
  const { id, index } = (await requests.post(items).expect(201)).body;
  const readStatus = async () => {
    const listed = (await world.asAdmin('get', `/v1/changesets?projectId=${east.project.id}`)).body.items.at(-1);
    const { isUndone, isPartlyUndone } = (await world.asAdmin('get', `/v1/changesets/${id}`)).body;
    expect([listed.id, listed.isUndone, listed.isPartlyUndone]).toEqual([id, isUndone, isPartlyUndone]);
    return { isUndone, isPartlyUndone };
  };
  const undo = await east.undo(index);
  expect(await readStatus()).toEqual({ isUndone: true });
  await east.undo(undo.body.index);
  expect(await readStatus()).toEqual({});
  await west.patch(discount(70)).expect(201);
  await east.undo(index);
  expect(await readStatus()).toEqual({ isPartlyUndone: true });
});

it('lets another editor reopen the approved schedule of a deleted user, for new approval', async () => {
  await requests.protect(east.project).expect(200);
  const [author, editor] = [await world.aMember(east.project, 'editor'), await world.aMember(east.project, 'editor')];
  const publishAt = inMinutes(1);
  const id = await east.open(discount(50), { publishAt }, author);
  await east.open(discount(60));
  await requests.decide(id, 'approve', editor);
  expect((await world.asAdmin('get', `/v1/requests?createdBy=${author.userId}`)).body.items).toMatchObject([{ id }]);
  expectProblem(await requests.decide(id, 'reopen', editor), 409, 'request-not-ready');
  await world.asAdmin('delete', `/v1/users/${author.userId}`).expect(204);
  expect((await requests.get(id, editor)).body).toMatchObject({
    needsAuthor: true,
    actions: expect.arrayContaining(['reopen']),
  });

  const { body: copy } = await requests.decide(id, 'reopen', editor);
  // One log entry withdraws the original and opens the copy, so a crash cannot leave both open.
  expect((await east.request(id)).events.at(-1)).toMatchObject({ type: 'withdrawn', index: copy.events[0].index });
  expect(copy).toMatchObject({ state: 'open', createdBy: editor.userId, approvals: [], publishAt });
  expect(await east.request(id)).toMatchObject({ state: 'withdrawn', reopenedAs: copy.id });
  await requests.decide(copy.id, 'approve', world.admin);
  skipMinutes(1);
  await waitForDiscount(east, 50);
});

it('keeps a reopened change request open if it cannot be published yet', async () => {
  await requests.protect(east.project).expect(200);
  const author = await world.aMember(east.project, 'editor');
  const stages = [10, 100].map((percent) => ({ percent, seconds: 60 }));
  const id = await east.open(discount(50), { stages, publishOnApproval: true }, author);
  await world.asAdmin('delete', `/v1/projects/${east.project.id}/protection`).expect(204);
  await world.asAdmin('delete', `/v1/users/${author.userId}`).expect(204);

  // It needs no approval now, but its rollout cannot start without instances.
  const { status, body: copy } = await requests.decide(id, 'reopen', world.admin);
  expect([status, copy.state]).toEqual([200, 'approved']);
});
