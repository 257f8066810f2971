import { ChangeRequestScheduler } from '../../../../apps/server/src/changes/change-requests/publishing/change-request-scheduler';
import { type ChangesetItemBody, update } from '../../../support/changes/changesets';
import { eventually } from '../../../support/common/eventually';
import { sharedWorld } from '../../../support/runner/shared-node';
import { expectProblem } from '../../../support/http/problem';
import { unique } from '../../../support/node/remote-world';
import { ChangeRequests, editRequest } from '../../../support/changes/change-requests';
import { WebhookReceiver } from '../../../support/delivery/webhook-receiver';
import type { Session, TestProject, World } from '../../../support/node/world';

type Credential = Pick<Session, 'accessToken'>;

let world: World;
let requests: ChangeRequests;
let billing: TestProject;
let shop: TestProject;
/** An editor of both projects. */
let author: Session;
/** An editor of the shop only. */
let shopEditor: Session;
let items: readonly [billing: ChangesetItemBody, shop: ChangesetItemBody];

const scheduledForTomorrow = (): object => ({ publishAt: new Date(Date.now() + 86_400_000).toISOString() });
const grant = ({ id }: TestProject, { userId }: Session, role: string) =>
  world.asAdmin('post', `/v1/projects/${id}/roles`).send({ userId, role }).expect(201);

async function tokenOf(user: Session, limits: object): Promise<Credential> {
  const created = world.as(user, 'post', `/v1/users/${user.userId}/tokens`).send({ name: unique('ci'), ...limits });
  return { accessToken: (await created.expect(201)).body.token };
}

beforeAll(async () => {
  world = await sharedWorld();
  requests = new ChangeRequests(world, await world.aSchema());
  [author, shopEditor] = [await world.aUser(), await world.aUser()];
});
beforeEach(async () => {
  [billing, shop] = [await world.aProject(), await world.aProject()];
  await grant(billing, author, 'editor');
  await grant(shop, author, 'editor');
  await grant(shop, shopEditor, 'editor');
  await world.aConfig(billing, requests.schema, 'ledger');
  await world.aConfig(shop, requests.schema, 'cart');
  items = [update(billing, 'ledger', 4711), update(shop, 'cart', 2)];
});

describe('the author of a change request', () => {
  const open = async (overrides: object = {}): Promise<string> =>
    (await requests.open(author, items, { ...scheduledForTomorrow(), ...overrides }).expect(201)).body.id;
  const withdraw = (id: string, caller: Credential) => world.as(caller, 'post', `/v1/requests/${id}/withdraw`);
  const dropBilling = (id: string, caller: Credential, status: number) =>
    editRequest(world, caller, id, { title: 'Less', items: [items[1]], ...scheduledForTomorrow() }, status);

  it.each([
    ['the viewer role', () => ({ role: 'viewer' })],
    ['one of its projects', () => ({ projectId: shop.id })],
  ])('cannot withdraw, edit or update it with a token limited to %s', async (_name, limits) => {
    const [id, token] = [await open(), await tokenOf(author, limits())];
    expectProblem(await withdraw(id, token), 403, 'forbidden');
    expectProblem(await dropBilling(id, token, 403), 403, 'forbidden');
    expectProblem(await requests.decide(id, 'update', token), 403, 'forbidden');
    expect((await requests.get(id, token)).body.actions).toEqual([]);
    expect((await requests.get(id)).body).toMatchObject({ state: 'approved', items: [{}, {}] });
  });

  it('cannot replace it by source with a token limited to one of its projects', async () => {
    const [id, token] = [await open({ source: 'main' }), await tokenOf(author, { projectId: shop.id })];
    expectProblem(
      await requests.open(token, [items[1]], { ...scheduledForTomorrow(), source: 'main' }),
      403,
      'forbidden',
    );
    expect((await requests.get(id)).body.state).toBe('approved');
  });

  it('cannot remove the items of a project in which they have no role', async () => {
    const id = await open({ authors: [shopEditor.email] });
    expectProblem(await dropBilling(id, shopEditor, 403), 403, 'forbidden');
  });

  it('edits, replaces and withdraws it with a token that could make the change', async () => {
    const [id, token] = [await open({ source: 'main' }), await tokenOf(author, { role: 'editor' })];
    await dropBilling(id, token, 200);
    const next = await requests.open(token, items, { ...scheduledForTomorrow(), source: 'main' }).expect(201);
    expect((await requests.get(id)).body.state).toBe('withdrawn');
    await withdraw(next.body.id, token).expect(200);
  });

  it('can still withdraw it after losing their role in one of its projects', async () => {
    const id = await open();
    await world.asAdmin('delete', `/v1/projects/${billing.id}/roles/${author.userId}`).expect(204);
    await withdraw(id, author).expect(200);
  });

  it('cannot find out which email addresses have accounts', async () => {
    const outsider = await world.aUser();
    const id = await open({ authors: [outsider.email, shopEditor.email, 'nobody@example.com'] });
    const authorIds = async (reader: Credential): Promise<unknown> =>
      (await requests.get(id, reader)).body.authors.map((entry: { id: string }) => entry.id);
    expect(await authorIds(author)).toEqual([author.userId, shopEditor.userId]);
    expect(await authorIds(world.admin)).toContain(outsider.userId);
    // A hidden author is still an author.
    await grant(billing, outsider, 'editor');
    await grant(shop, outsider, 'editor');
    expectProblem(await requests.decide(id, 'approve', outsider), 403, 'forbidden');
  });

  it('gets an error for too many authors before any address is validated', async () => {
    const rejected = await requests.open(author, items, { authors: Array.from({ length: 101 }, () => 'x') });
    expect(expectProblem(rejected, 400, 'validation-failed').errors).toMatchObject([{ keyword: 'arrayMaxSize' }]);
    const invalid = await requests.open(author, items, { authors: ['x'] });
    expect(expectProblem(invalid, 400, 'validation-failed').errors).toMatchObject([{ keyword: 'isEmail' }]);
  });

  it('can edit it 100 times', async () => {
    const id = await open();
    for (let edit = 0; edit < 100; edit++) await dropBilling(id, author, 200);
    expect(expectProblem(await dropBilling(id, author, 409), 409, 'too-many-edits').detail).toContain('open a new one');
    await withdraw(id, author).expect(200);
  });
});

describe('a change request that spans two projects', () => {
  let receiver: WebhookReceiver;
  /** Paused during setup, so that nothing becomes due too early on a busy machine. */
  let scheduler: jest.SpyInstance;
  const soon = (): string => new Date(Date.now() + 1_000).toISOString();
  async function untilState(id: string, state: string): Promise<void> {
    scheduler.mockRestore();
    await eventually(`the change request is ${state}`, async () => (await requests.get(id)).body.state === state);
  }
  const change = ({ id }: TestProject, key: string, expectedVersion: number) =>
    world
      .asAdmin('put', `/v1/projects/${id}/configs/${key}`)
      .send({ content: { port: 9 }, expectedVersion })
      .expect(200);

  /** Everything that the shop's members and webhooks can read about the change request. */
  async function seenFromShop(id: string, type: string): Promise<readonly string[]> {
    const list = await world.as(shopEditor, 'get', `/v1/requests?projectId=${shop.id}`).expect(200);
    const message = await receiver.waitFor(type, ({ event }) => event.type === type);
    return [(await requests.get(id, shopEditor).expect(200)).text, list.text, message.body];
  }

  /** Opens a change request that is due in a second. Retries if a busy machine misses that time. */
  const openDue = (time: 'publishAt' | 'until'): Promise<string> =>
    eventually(
      'the change request is open',
      async () => (await requests.open(author, items, { [time]: soon() })).body.id,
    );

  beforeEach(async () => {
    scheduler = jest.spyOn(world.app.get(ChangeRequestScheduler), 'perform').mockResolvedValue();
    receiver = await WebhookReceiver.start();
    const webhook = { url: receiver.url, events: ['request.failed', 'request.ended'] };
    await world.asAdmin('post', `/v1/projects/${shop.id}/webhooks`).send(webhook).expect(201);
  });
  afterEach(async () => {
    scheduler.mockRestore();
    await receiver.stop();
  });

  /** Publishing checks the versions before the approvals, so the request fails on the config that is changed here. */
  async function failOn(project: TestProject, key: string): Promise<string> {
    await requests.protect(billing).expect(200);
    const id = await openDue('publishAt');
    const body = { content: { port: 9 }, expectedVersion: 1, emergency: 'Now.' };
    await world.asAdmin('put', `/v1/projects/${project.id}/configs/${key}`).send(body).expect(200);
    await untilState(id, 'failed');
    return id;
  }

  it("hides a failure of one project's item from the other project", async () => {
    const id = await failOn(billing, 'ledger');
    expect((await requests.get(id, author)).body.events.at(-1).note).toContain('ledger');
    for (const text of await seenFromShop(id, 'request.failed')) expect(text).not.toContain('ledger');
  });

  it('shows a project the failure of its own item', async () => {
    const [request, , message] = await seenFromShop(await failOn(shop, 'cart'), 'request.failed');
    for (const text of [request, message]) expect(text).toContain('Expected version 1 of cart');
  });

  it('lists only the visible configs among those that did not expire', async () => {
    const id = await openDue('until');
    await Promise.all([change(billing, 'ledger', 2), change(shop, 'cart', 2)]);
    await untilState(id, 'ended');
    await eventually(async () => (await requests.get(id, author)).body.events.at(-1).type === 'ended');
    expect((await requests.get(id, author)).body.problem).toBe(
      'Modified after publishing, so not reverted: ledger, cart',
    );
    for (const text of await seenFromShop(id, 'request.ended')) {
      // Webhooks deliver the note in its stored wording.
      expect(text).toMatch(/(not reverted|left as it is): cart/);
      expect(text).not.toContain('ledger');
    }
  });

  it('stays hidden from a project that was removed from it, even after it is closed', async () => {
    const { id } = (await requests.open(author, items, scheduledForTomorrow()).expect(201)).body;
    const edited = { title: 'Change ledger', items: [items[0]], ...scheduledForTomorrow() };
    await editRequest(world, author, id, edited);
    const withdrawn = await world.as(author, 'post', `/v1/requests/${id}/withdraw`).expect(200);
    expectProblem(await requests.get(id, shopEditor), 404, 'request-not-found');
    expect(withdrawn.body.projectIds).toEqual([billing.id]);
    expect((await world.as(shopEditor, 'get', `/v1/requests?projectId=${shop.id}`)).body.items).toEqual([]);
  });
});

describe('a viewer who guesses a secret', () => {
  let viewer: Session;
  const putSecret = ({ id }: TestProject) =>
    world.asAdmin('put', `/v1/projects/${id}/secrets/pin`).send({ value: 'right' });
  const listWith = (guess: string): unknown => [{ $secret: 'pin' }, guess];

  beforeEach(async () => {
    viewer = await world.aMember(shop, 'viewer');
    expect((await putSecret(shop)).ok).toBe(true);
    await world.aConfig(shop, await world.aSchema({ uniqueItems: true }), 'pins', listWith('placeholder'));
  });

  it('gets the same preview of a replacement for a right and a wrong guess', async () => {
    const errorsOf = async (replace: string): Promise<unknown> => {
      const preview = world.as(viewer, 'post', '/v1/replacements').send({ find: 'placeholder', replace });
      return (await preview.expect(200)).body.preview[0].errors;
    };
    expect(await errorsOf('right')).toEqual(await errorsOf('wrong'));
  });

  it('gets the same errors in a change request whether or not its content matches the secret', async () => {
    const open = async (guess: string): Promise<string> => {
      const item = { projectId: shop.id, key: 'pins', operation: 'update', expectedVersion: 1 };
      return (await requests.open(author, [{ ...item, content: listWith(guess) }], scheduledForTomorrow()).expect(201))
        .body.id;
    };
    const [matching, other] = [await open('next'), await open('wrong')];
    await putSecret(shop).send({ value: 'next' }).expect(200);
    const errorsOf = async (id: string): Promise<unknown> => (await requests.get(id, viewer)).body.items[0].errors;
    expect(await errorsOf(matching)).toEqual(await errorsOf(other));
  });
});

it('does not reveal to a project admin which addresses have accounts through the audit filter', async () => {
  const [admin, outsider] = [await world.aMember(shop, 'admin'), await world.aUser()];
  const filtered = (email: string, caller: Credential = admin) =>
    world.as(caller, 'get', `/v1/audit?projectId=${shop.id}&actorId=${email}`);
  for (const email of [outsider.email, 'nobody@example.com'])
    expect((await filtered(email).expect(200)).body.items).toEqual([]);
  expectProblem(await filtered('nobody@example.com', world.admin), 400, 'validation-failed');
});

it('limits unacknowledged emergency changes per user, so that another editor can still act', async () => {
  await requests.protect(shop, { emergency: 'editor' }).expect(200);
  const configs = `/v1/projects/${shop.id}/configs`;
  const emergency = 'Checkout is down.';
  const keys = Array.from({ length: 25 }, (_, index) => `key-${index}`);
  await requests
    .post(
      keys.map((key) => requests.create(shop, key)),
      { emergency },
    )
    .expect(201);
  const put = (caller: Credential, key: string, expectedVersion: number) =>
    world
      .as(caller, 'put', `${configs}/${key}`)
      .send({ content: { port: 100 + expectedVersion }, expectedVersion, emergency });
  for (let version = 1; version <= 20; version++)
    await Promise.all(keys.map((key) => put(author, key, version).expect(200)));

  expect(expectProblem(await put(author, 'cart', 1), 409, 'too-many-emergencies').detail).toContain('cg approve');
  expectProblem(await requests.post([items[1]], { emergency }, author), 409, 'too-many-emergencies');
  const file = (await world.asAdmin('get', `/v1/projects/${shop.id}/export`).expect(200)).body;
  file.configs.cart.content.port = 7;
  const imported = world.as(author, 'post', `/v1/projects/${shop.id}/import?onConflict=replace&emergency=Now`);
  expectProblem(await imported.send(file), 409, 'too-many-emergencies');

  const [{ id }] = (await world.asAdmin('get', `/v1/requests?projectId=${shop.id}&limit=1`).expect(200)).body.items;
  await put(shopEditor, 'cart', 1).expect(200);
  await world.as(shopEditor, 'post', `/v1/requests/${id}/seen`).expect(200);
  await put(author, 'cart', 2).expect(200);
});
