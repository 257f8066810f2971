import { ChangeRequests, expectChangeRequest, editRequest } from '../../support/changes/change-requests';
import { update } from '../../support/changes/changesets';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import type { TestProject, World } from '../../support/node/world';

let world: World;
let requests: ChangeRequests;
let shop: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  requests = new ChangeRequests(world, await world.aSchema());
});
beforeEach(async () => {
  shop = await world.aProject();
});

it('closes a temporary change when it is reverted, which allows a new one', async () => {
  const key = await requests.aConfig(shop);
  const until = new Date(Date.now() + 3_600_000).toISOString();
  const { id } = (await requests.open(world.admin, [update(shop, key, 2)], { until }).expect(201)).body;
  await world.asAdmin('post', `/v1/changesets/${id}/revert`).send({}).expect(201);
  expect((await requests.get(id)).body).toMatchObject({ state: 'ended', problem: null });
  expect((await requests.configOf(shop, key)).body).not.toHaveProperty('until');
  await requests.open(world.admin, [update(shop, key, 3, 3)], { until }).expect(201);
});

it('stores a confirmation in a change request, where the approval covers it', async () => {
  const key = await requests.aConfig(shop);
  const reviewer = await world.aMember(shop, 'editor');
  await requests.protect(shop).expect(200);
  const body = { title: 'Shrink', items: [update(shop, key, 2)] };
  const opened = (await world.asAdmin('post', '/v1/requests').send(body).expect(201)).body;
  expect(opened).not.toHaveProperty('confirm');
  const edited = await editRequest(world, world.admin, opened.id, { ...body, confirm: true });
  expect(edited.body.confirm).toBe(true);
  expect(edited.body.hash).not.toBe(opened.hash);
  expectChangeRequest(await requests.decide(opened.id, 'approve', reviewer));
  expectChangeRequest(await requests.decide(opened.id, 'publish', world.admin));
  expect((await requests.get(opened.id)).body).toMatchObject({ state: 'published', confirm: true });
});

describe('promotions and imports', () => {
  it('can open change requests', async () => {
    const key = await requests.aConfig(shop);
    const owner = await world.aMember(shop, 'admin');
    const live = await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'live' }).expect(201);
    const environment = { id: live.body.id } as TestProject;
    await requests.protect(environment).expect(200);
    const promotion = { projectId: environment.id };
    const opened = await world.asAdmin('post', '/v1/requests').send({ title: 'Go live', promotion }).expect(201);
    expect(opened.body).toMatchObject({ state: 'open', items: [{ key, operation: 'create', expectedVersion: 0 }] });
    const items = [{ ...requests.create(environment, key, 8080) }];
    await editRequest(world, world.admin, opened.body.id, { title: 'Go live today', items });
    expectChangeRequest(await requests.decide(opened.body.id, 'approve', owner));
    expect((await requests.configOf(environment, key)).status).toBe(404);
    expectChangeRequest(await requests.decide(opened.body.id, 'publish', world.admin));
    expect((await requests.configOf(environment, key)).body).toMatchObject({ content: { port: 8080 }, baseVersion: 1 });

    const file = (await world.asAdmin('get', `/v1/projects/${environment.id}/export`).expect(200)).body;
    file.configs[key].content.port = 7;
    const importUrl = `/v1/projects/${environment.id}/import?onConflict=replace`;
    expectProblem(await world.asAdmin('post', importUrl).send(file), 403, 'approval-required');
    const requested = await world.asAdmin('post', `${importUrl}&request=true`).send(file).expect(200);
    expect(requested.body).toMatchObject({ changesets: [], requests: [expect.any(String)] });
    expect((await requests.get(requested.body.requests[0])).body).toMatchObject({ state: 'open', items: [{ key }] });
    file.schemas['a new one'] = {};
    file.configs[key].schema = 'a new one';
    expectProblem(await world.asAdmin('post', `${importUrl}&request=true`).send(file), 404, 'schema-not-found');
    // A rejected import does not create schemas either.
    const dryRun = await world.asAdmin('post', `${importUrl}&dryRun=true`).send(file).expect(200);
    expect(dryRun.body).toMatchObject({ valid: false, schemas: ['a new one'] });
    expectProblem(await world.asAdmin('post', importUrl).send(file), 403, 'approval-required');
    expect((await world.asAdmin('get', '/v1/schemas?q=a%20new%20one').expect(200)).body.items).toEqual([]);
    const emergency = await world.asAdmin('post', `${importUrl}&emergency=Now`).send(file).expect(200);
    expect(emergency.body).toMatchObject({ schemas: ['a new one'], changesets: [{}] });
  });

  it('skip a config that holds a temporary value', async () => {
    const key = await requests.aConfig(shop);
    const live = await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name: 'live' }).expect(201);
    const until = new Date(Date.now() + 3_600_000).toISOString();
    const { id } = (await requests.open(world.admin, [update(shop, key, 2)], { until }).expect(201)).body;
    expect((await requests.configOf(shop, key)).body).toMatchObject({ until, untilBy: id });
    const promoted = await world.asAdmin('post', `/v1/projects/${live.body.id}/promotions`).send({ dryRun: true });
    expect(promoted.body).toMatchObject({ changesets: [], skipped: [{ key, until, untilBy: id }] });
  });
});

it('accepts a change request as large as a changeset', async () => {
  const schema = await world.aSchema({});
  const items = ['one', 'two', 'three'].map((key) => ({
    projectId: shop.id,
    key,
    operation: 'create',
    schemaId: schema.id,
    content: 'x'.repeat(900_000),
  }));
  const { body } = await requests.open(world.admin, items, { publishOnApproval: true }).expect(201);
  expect(body).toMatchObject({ state: 'published', items: [{}, {}, {}] });
});
