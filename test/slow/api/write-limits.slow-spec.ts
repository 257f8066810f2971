import { ChangeRequests } from '../../support/changes/change-requests';
import { Changesets, remove, update } from '../../support/changes/changesets';
import { expectProblem } from '../../support/http/problem';
import { sharedWorld } from '../../support/runner/shared-node';
import { type Session, type TestProject, unique, type World } from '../../support/node/world';

let world: World;
let changesets: Changesets;
let shop: TestProject;
beforeAll(async () => {
  world = await sharedWorld();
  changesets = new Changesets(world, await world.aSchema());
  shop = await world.aProject();
});

describe('a changeset', () => {
  it('accepts a larger body than other routes', async () => {
    const texts = Array.from({ length: 5 }, (_, n) => `${n}`.repeat(850_000));
    const schema = await world.aSchema(true);
    const items = texts.map((content, n) => ({
      projectId: shop.id,
      key: unique(`long-${n}`),
      operation: 'create',
      schemaId: schema.id,
      content,
    }));
    const { body } = await changesets.post(items).expect(201);
    expect(body.items).toHaveLength(5);
    const { projectId, key } = body.items[4];
    const stored = await world.asAdmin('get', `/v1/projects/${projectId}/configs/${key}`).expect(200);
    expect(stored.body.content).toBe(texts[4]);
  });

  it('counts the size of its undo, so deleting large configs can exceed the limit', async () => {
    const anySchema = await world.aSchema({});
    const keys = ['a', 'b', 'c', 'd', 'e'].map((name) => unique(name));
    for (const key of keys) await world.aConfig(shop, anySchema, key, 'x'.repeat(1_000_000));
    const removals = keys.map((key) => remove(shop, key));
    for (const dryRun of [false, true]) {
      const { detail } = expectProblem(await changesets.post(removals, { dryRun }), 413, 'payload-too-large');
      expect(detail).toMatch(/4500000 bytes.* 5 items and 50\d{5} bytes \(including the data needed to undo it\)/);
    }
    const { body } = await changesets.post(removals.slice(1)).expect(201);
    await changesets.revert(body.id).expect(201);
  });
});

it('limits comments in length and for each user, and a retry of the last one succeeds', async () => {
  const requests = new ChangeRequests(world, changesets.schema);
  const [viewer, key] = [await world.aMember(shop, 'viewer'), await requests.aConfig(shop)];
  const publishAt = new Date(Date.now() + 86_400_000).toISOString();
  const { id } = (await requests.open(world.admin, [update(shop, key, 2)], { publishAt }).expect(201)).body;
  const comment = (session: Session, text = 'Why?') =>
    world.as(session, 'post', `/v1/requests/${id}/comments`).send({ text });
  for (const text of ['', ' \n', 'x'.repeat(2_001), 'a\u0000b']) await comment(viewer, text).expect(400);
  for (let count = 0; count < 99; count++) await comment(viewer).expect(200);
  const idempotencyKey = unique('last-comment');
  const sendLast = async () => (await comment(viewer).set('Idempotency-Key', idempotencyKey).expect(200)).body;
  expect(await sendLast()).toEqual(await sendLast());
  expectProblem(await comment(viewer), 409, 'too-many-comments');
  await comment(world.admin, 'x'.repeat(2_000)).expect(200);
});
