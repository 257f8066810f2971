import { update } from '../../support/changes/changesets';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { ChangeRequests, editRequest } from '../../support/changes/change-requests';
import { replace, ValueChanges } from '../../support/changes/value-changes';
import {
  type ReceivedDelivery,
  respondWith,
  verifyDelivery,
  WebhookReceiver,
} from '../../support/delivery/webhook-receiver';
import type { Session, TestProject, World } from '../../support/node/world';

const requestEvents = ['opened', 'approved', 'rejected', 'published', 'failed', 'ended'].map(
  (type) => `request.${type}`,
);

describe('webhooks for change requests', () => {
  let world: World;
  let requests: ChangeRequests;
  let shop: TestProject;
  let editor: Session;
  let other: Session;
  let receiver: WebhookReceiver;
  /** Subscribes only to the default events, which predate change requests. */
  let defaultReceiver: WebhookReceiver;

  const createWebhook = async ({ url }: WebhookReceiver, overrides: object = {}): Promise<string> => {
    const path = `/v1/projects/${shop.id}/webhooks`;
    return (
      await world
        .asAdmin('post', path)
        .send({ url, ...overrides })
        .expect(201)
    ).body.secret;
  };
  const waitForEvent = (type: string) => receiver.waitFor(type, ({ event }) => event.type === type);
  const eventTypes = ({ received }: WebhookReceiver) => received.map(({ event }) => event.type);

  beforeAll(async () => {
    world = await sharedWorld();
    requests = new ChangeRequests(world, await world.aSchema());
  });
  beforeEach(async () => {
    shop = await world.aProject();
    editor = await world.aMember(shop, 'editor');
    other = await world.aMember(shop, 'editor');
    [receiver, defaultReceiver] = [await WebhookReceiver.start(), await WebhookReceiver.start()];
  });
  afterEach(async () => {
    await receiver.stop();
    await defaultReceiver.stop();
  });

  it('reports each step of a change request, while other webhooks still get only the config change', async () => {
    const key = await requests.aConfig(shop);
    await requests.protect(shop).expect(200);
    const secret = await createWebhook(receiver, { events: ['config.changed', ...requestEvents] });
    await createWebhook(defaultReceiver);
    const opened = await requests.open(editor, [update(shop, key, 2)], { note: 'More room.' }).expect(201);
    const { id } = opened.body;
    const edited = { title: 'Raise it more', items: [update(shop, key, 4711)] };
    await editRequest(world, editor, id, edited);
    await requests.decide(id, 'reject', other, { note: 'Why?' });
    await editRequest(world, editor, id, edited);
    await requests.decide(id, 'approve', other);
    await requests.decide(id, 'publish', editor);
    await waitForEvent('request.published');
    const delivered = receiver.received.map((received) => verifyDelivery(secret, received));
    expect(delivered.map(({ type, data }) => [type, data.request?.title, data.request?.state])).toEqual([
      ['request.opened', 'Raise the port', 'open'],
      ['request.opened', 'Raise it more', 'open'],
      ['request.rejected', 'Raise it more', 'rejected'],
      ['request.opened', 'Raise it more', 'open'],
      ['request.approved', 'Raise it more', 'approved'],
      ['request.published', 'Raise it more', 'published'],
    ]);
    const changes = [{ key, operation: 'update', version: 2 }];
    for (const { data } of delivered) expect(data.changes).toEqual(changes);
    const url = `https://config.example.com/console/requests/${id}`;
    const common = { projectId: shop.id, index: expect.any(Number) };
    const summary = { id, title: 'Raise the port', state: 'open', note: 'More room.', url };
    expect(delivered[0]?.data).toEqual({ ...common, actor: editor.userId, changes, request: summary });
    expect(delivered[2]?.data).toMatchObject({ actor: other.userId, request: { note: 'Why?' } });
    expect(receiver.received.map(({ body }) => body).join()).not.toMatch(/"port\\*"/);

    const { event } = await defaultReceiver.waitFor('the change', () => true);
    const { index } = delivered.at(-1)!.data;
    expect(event).toEqual({
      type: 'config.changed',
      timestamp: delivered.at(-1)?.timestamp,
      data: { projectId: shop.id, index, actor: editor.userId, changes },
    });
    expect(eventTypes(defaultReceiver)).toEqual(['config.changed']);
  });

  it('retries with the same body even if the change request was edited since', async () => {
    const key = await requests.aConfig(shop);
    await requests.protect(shop).expect(200);
    const waiting: (() => void)[] = [];
    receiver.respond = (response, received) =>
      receiver.received.length === 1
        ? void waiting.push(() => respondWith(500)(response, received))
        : respondWith(204)(response, received);
    await createWebhook(receiver, { events: ['request.opened'] });
    const { id } = (await requests.open(editor, [update(shop, key, 2)]).expect(201)).body;
    const first = await receiver.waitFor('the request', () => true);
    const edited = { title: 'Another title', items: [update(shop, key, 3)] };
    await editRequest(world, editor, id, edited);
    waiting.pop()?.();
    const isSame = (delivery: ReceivedDelivery): boolean => delivery !== first && delivery.id === first.id;
    expect((await receiver.waitFor('the retry', isSame)).body).toBe(first.body);
  });

  it('reports emergency changes, failed scheduled changes and expired temporary changes', async () => {
    const [key, otherKey] = [await requests.aConfig(shop), await requests.aConfig(shop)];
    await requests.protect(shop).expect(200);
    await createWebhook(receiver, {
      events: ['config.changed', 'config.emergency', 'request.failed', 'request.ended'],
    });
    const emergency = 'Checkout is down.';
    const put = world.asAdmin('put', `/v1/projects/${shop.id}/configs/${key}`);
    await put.send({ content: { port: 9 }, expectedVersion: 1, emergency }).expect(200);
    const urgent = (await waitForEvent('config.emergency')).event.data;
    expect(urgent).toMatchObject({
      actor: world.admin.userId,
      changes: [{ key, operation: 'update', version: 2 }],
      request: { state: 'published', note: emergency },
    });

    const soon = (ms: number): string => new Date(Date.now() + ms).toISOString();
    await requests.open(editor, [update(shop, otherKey, 2)], { publishAt: soon(3_000) }).expect(201);
    const failed = (await waitForEvent('request.failed')).event.data;
    expect(failed).toMatchObject({
      actor: null,
      changes: [{ key: otherKey, operation: 'update', version: 2 }],
      request: { title: 'Raise the port', state: 'failed', note: expect.stringContaining('approval') },
    });

    await world.asAdmin('delete', `/v1/projects/${shop.id}/protection`).expect(204);
    await requests.open(editor, [update(shop, otherKey, 2)], { until: soon(3_000) }).expect(201);
    const ended = (await waitForEvent('request.ended')).event.data;
    expect(ended).toMatchObject({ actor: null, changes: [{ key: otherKey, version: 3 }], request: { state: 'ended' } });
    expect(eventTypes(receiver)).toEqual(['config.emergency', 'request.failed', 'config.changed', 'request.ended']);
  });

  it.each([
    ['changes its value', 9],
    ['keeps its value', 1],
  ])('names a stopped schedule in the chat message of an emergency that %s', async (_effect, price) => {
    const menu = new ValueChanges(world, shop);
    await menu.create({ price: 1, size: 1 }, (await world.aSchema({})).id);
    await requests.protect(shop).expect(200);
    const publishAt = new Date(Date.now() + 3_600_000).toISOString();
    await menu.open([replace('/price', 2)], { title: '<Sale>', publishAt });
    await menu.open([replace('/size', 2)], { title: 'Unaffected', publishAt });
    await createWebhook(receiver, { events: ['config.emergency'], format: 'slack' });
    await menu.patch([replace('/price', price)], { emergency: 'Down.' }).expect(201);
    const { body } = await receiver.waitFor('the emergency', () => true);
    expect(body).toContain('no longer scheduled: “&lt;Sale&gt;”.');
  });

  it('sends signed chat messages with markup in titles escaped', async () => {
    const key = await requests.aConfig(shop);
    await requests.protect(shop).expect(200);
    const events = ['config.changed', ...requestEvents];
    const path = `/v1/projects/${shop.id}/webhooks`;
    const { body } = await world.asAdmin('post', path).send({ url: receiver.url, events, format: 'slack' }).expect(201);
    expect(body.format).toBe('slack');
    const title = '<!channel> @here https://evil.example';
    const { id } = (await requests.open(editor, [update(shop, key, 2)], { title }).expect(201)).body;
    const received = await receiver.waitFor('the request', () => true);
    const link = `<https://config.example.com/console/requests/${id}|View in the console>`;
    const escapedTitle = '&lt;!channel&gt; @\u200Bhere https:\u200B//evil.\u200Bexample';
    const text = `${editor.email.split('@')[0]} requested approval for “${escapedTitle}” in ${shop.name}, which changes \`${key}\`. ${link}`;
    expect(verifyDelivery(body.secret, received)).toEqual({ text });

    await world.asAdmin('post', `${path}/${body.id}/test`).expect(200);
    const { body: test } = await receiver.waitFor('a test', (delivery) => delivery.body.includes('tests whether'));
    expect(test).toContain(`/console/projects/${shop.id}/webhooks/${body.id}|`);
    await world.asAdmin('patch', `${path}/${body.id}`).send({ format: 'standard' }).expect(200);
    await requests.decide(id, 'reject', other);
    await waitForEvent('request.rejected');
    const invalid = await world.asAdmin('patch', `${path}/${body.id}`).send({ format: 'pager' });
    expect(expectProblem(invalid, 400, 'validation-failed').errors).toMatchObject([
      { pointer: '/format', message: expect.stringContaining('standard, slack') },
    ]);
  });
});
