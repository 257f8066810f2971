import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { respondWith, verifyDelivery, WebhookReceiver } from '../../support/delivery/webhook-receiver';
import type { TestProject, TestSchema, World } from '../../support/node/world';

interface TestWebhook {
  readonly id: string;
  readonly secret: string;
  readonly path: string;
}

describe('a webhook', () => {
  let world: World;
  let schema: TestSchema;
  let project: TestProject;
  let receiver: WebhookReceiver;

  const createWebhook = async (overrides: object = {}): Promise<TestWebhook> => {
    const path = `/v1/projects/${project.id}/webhooks`;
    const { body, headers } = await world
      .asAdmin('post', path)
      .send({ url: receiver.url, ...overrides })
      .expect(201);
    expect(headers['location']).toBe(`${path}/${body.id}`);
    return { id: body.id, secret: body.secret, path: `${path}/${body.id}` };
  };
  const deliveries = async ({ path }: TestWebhook) =>
    (await world.asAdmin('get', `${path}/deliveries`).expect(200)).body.items as {
      readonly id: string;
      readonly status: string;
      readonly lastResult: string | null;
      readonly type: string;
    }[];

  beforeAll(async () => {
    world = await sharedWorld();
    schema = await world.aSchema();
  });
  beforeEach(async () => {
    project = await world.aProject();
    receiver = await WebhookReceiver.start();
  });
  afterEach(() => receiver.stop());

  it('can be restored after deletion, and then delivers only new events', async () => {
    const settings = { events: ['config.changed'], description: 'rings' };
    const { path, secret, id } = await createWebhook(settings);
    const hooks = `/v1/projects/${project.id}/webhooks`;
    const expectDeliveryFor = async (key: string) => {
      await world.aConfig(project, schema, key);
      await receiver.waitFor(key, ({ event }) => event.data.changes?.[0]?.key === key);
    };
    const listed = async (query = '') => (await world.asAdmin('get', hooks + query).expect(200)).body.items;
    await expectDeliveryFor('before');
    const { body: preview } = await world.asAdmin('delete', `${path}?dryRun=true`).expect(200);
    expect(preview).toMatchObject({ name: receiver.url, restorableUntil: expect.any(String) });
    await world.asAdmin('delete', path).expect(204);
    await world.aConfig(project, schema, 'between');
    expectProblem(await world.asAdmin('get', path), 404, 'webhook-not-found');
    const deleted = { ...settings, id, enabled: true, deletedByName: world.admin.email };
    expect([await listed(), await listed('?deleted=true')]).toMatchObject([[], [deleted]]);
    expect((await world.asAdmin('post', `${path}/restore`).expect(200)).body).toMatchObject({ id, ...settings });
    await expectDeliveryFor('after');
    const deliveredKeys = receiver.received.map((received) => verifyDelivery(secret, received).data.changes?.[0]?.key);
    expect([deliveredKeys, await listed('?deleted=true')]).toEqual([['before', 'after'], []]);
    expectProblem(await world.asAdmin('post', `${path}/restore`), 404, 'webhook-not-found');
  });

  it('delivers every change since its creation, in order, signed and without content', async () => {
    await world.aConfig(project, schema, 'before');
    const webhook = await createWebhook();
    const { key } = await world.aConfig(project, schema, 'app', { port: 4711 });
    const path = `/v1/projects/${project.id}/configs/${key}`;
    const { body } = await world
      .asAdmin('put', path)
      .send({ content: { port: 4712 }, expectedVersion: 1 })
      .expect(200);
    await world.asAdmin('delete', path).set('If-Match', `"${body.modIndex}"`).expect(204);
    await world.asAdmin('post', `/v1/projects/${project.id}/api-key/regenerate`).expect(200);
    await receiver.waitFor('the new API key', ({ event }) => event.type === 'project.api-key-regenerated');
    const events = receiver.received.map((received) => verifyDelivery(webhook.secret, received));
    expect(events.map(({ type, data }) => [type, data.changes])).toEqual([
      ['config.changed', [{ key, operation: 'create', version: 1 }]],
      ['config.changed', [{ key, operation: 'update', version: 2 }]],
      ['config.changed', [{ key, operation: 'delete', version: 3 }]],
      ['project.api-key-regenerated', undefined],
    ]);
    expect(events[1]).toMatchObject({
      timestamp: body.updatedAt,
      data: { projectId: project.id, index: body.modIndex, actor: world.admin.userId },
    });
    expect(JSON.stringify(events)).not.toMatch(/"port\\*"/);
    expect(new Set(receiver.received.map(({ id }) => id)).size).toBe(4);
  });

  it('reports that a named API key was created and revoked, without the key', async () => {
    await createWebhook({ events: ['api-key.changed'] });
    const apiKey = await world.anApiKey(project, 'orders', ['orders']);
    await world.asAdmin('delete', `/v1/projects/${project.id}/api-keys/orders`).expect(204);
    await receiver.waitFor('the revocation', ({ body }) => body.includes('revoked'));
    const events = receiver.received.map(({ event }) => event);
    expect(events).toMatchObject([
      { type: 'api-key.changed', data: { namedKey: { name: 'orders', action: 'created' } } },
      { type: 'api-key.changed', data: { namedKey: { name: 'orders', action: 'revoked' } } },
    ]);
    expect(JSON.stringify(events)).not.toContain(apiKey);
  });

  it("reports a changeset's configs in its own project in a single delivery", async () => {
    await createWebhook();
    const other = await world.aProject();
    const item = (projectId: string, key: string) => ({
      projectId,
      key,
      operation: 'create',
      schemaId: schema.id,
      content: { port: 1 },
    });
    const items = [item(project.id, 'two'), item(other.id, 'elsewhere'), item(project.id, 'one')];
    const { body } = await world.asAdmin('post', '/v1/changesets').send({ title: 'Together', items }).expect(201);
    const { event } = await receiver.waitFor('the changeset', () => true);
    expect(event.data).toEqual({
      projectId: project.id,
      index: body.index,
      actor: world.admin.userId,
      changes: ['one', 'two'].map((key) => ({ key, operation: 'create', version: 1 })),
    });
  });

  it('skips a version whose value is unchanged', async () => {
    await createWebhook();
    const { key } = await world.aConfig(project, schema, 'app', { port: 1 });
    const put = (port: number, expectedVersion: number) =>
      world
        .asAdmin('put', `/v1/projects/${project.id}/configs/${key}`)
        .send({ content: { port }, expectedVersion })
        .expect(200);
    await put(1, 1);
    await put(2, 2);
    await receiver.waitFor('the last change', ({ event }) => event.data.changes?.[0]?.version === 3);
    expect(receiver.received.map(({ event }) => event.data.changes?.[0]?.version)).toEqual([1, 3]);
  });

  it('signs with both secrets after a rotation', async () => {
    const webhook = await createWebhook();
    const { body } = await world.asAdmin('post', `${webhook.path}/rotate-secret`).expect(200);
    expect(Date.parse(body.previousSecretUntil) - Date.parse(body.updatedAt)).toBe(24 * 3_600_000);
    await world.asAdmin('post', `${webhook.path}/test`).expect(200);
    const received = await receiver.waitFor('a test', () => true);
    expect(received.event).toMatchObject({ type: 'webhook.test', data: { webhookId: webhook.id } });
    expect(verifyDelivery(webhook.secret, received)).toEqual(verifyDelivery(body.secret, received));
    expect(() => verifyDelivery(`whsec_${Buffer.alloc(32).toString('base64')}`, received)).toThrow();
  });

  it('records a delivery, and redelivers it with the same ID', async () => {
    receiver.respond = respondWith(200);
    const webhook = await createWebhook();
    await world.aConfig(project, schema);
    const first = await receiver.waitFor('the change', () => true);
    const [delivery] = await eventually('the delivery is recorded', async () => {
      const found = await deliveries(webhook);
      return found[0]?.status === 'delivered' ? found : undefined;
    });
    expect(delivery).toMatchObject({ id: first.id, lastResult: '200', attempts: 1, nextAttemptAt: null });
    const { body: message } = await world.asAdmin('get', `${webhook.path}/deliveries/${delivery?.id}`).expect(200);
    expect(message).toMatchObject({ ...delivery, url: receiver.url, body: first.body });
    expect(message.lastDurationMs).toBeGreaterThanOrEqual(0);
    await world.asAdmin('post', `${webhook.path}/deliveries/${delivery?.id}/redeliver`).expect(200);
    await eventually('the redelivery arrives', () => receiver.received.length === 2);
    expect(receiver.received[1]?.id).toBe(first.id);
    const unknown = await world.asAdmin('post', `${webhook.path}/deliveries/another/redeliver`);
    expectProblem(unknown, 404, 'delivery-not-found');
  });

  it('is disabled by a 410 until it is re-enabled, which the audit log and other webhooks report', async () => {
    const other = await WebhookReceiver.start();
    await createWebhook({ url: other.url, events: ['webhook.disabled'] });
    receiver.respond = respondWith(410);
    const webhook = await createWebhook();
    await world.aConfig(project, schema);
    const { event } = await other.waitFor('webhook.disabled', () => true);
    expect(event).toMatchObject({ type: 'webhook.disabled', data: { webhookId: webhook.id, actor: null } });
    const { body } = await world.asAdmin('get', webhook.path).expect(200);
    expect(body).toMatchObject({ enabled: false, disabledReason: 'gone' });
    const audit = await world.asAdmin('get', `/v1/audit?projectId=${project.id}&command=webhook.disable`).expect(200);
    expect(audit.body.items).toMatchObject([{ subject: { id: webhook.id }, summary: expect.stringContaining('410') }]);
    const rejected = await world.asAdmin('post', `${webhook.path}/test`);
    expectProblem(rejected, 409, 'webhook-disabled');
    receiver.respond = respondWith(200);
    await world.asAdmin('patch', webhook.path).send({ enabled: true }).expect(200);
    await world.asAdmin('post', `${webhook.path}/test`).expect(200);
    await receiver.waitFor('a test', (received) => received.event.type === 'webhook.test');
    await other.stop();
  });

  /** These URLs can only reach the test's own receiver. The address ranges are covered by tests that make no calls. */
  it.each([
    ['no URL', () => 'receiver', 400, 'validation-failed'],
    ['another protocol', () => receiver.url.replace('http', 'ftp'), 400, 'validation-failed'],
    ['a password', () => receiver.url.replace('//', '//user:password@'), 400, 'validation-failed'],
    [
      'http with a host that is not allowed',
      () => receiver.url.replace('127.0.0.1', '[::ffff:127.0.0.1]'),
      400,
      'validation-failed',
    ],
    [
      'a host that is not public',
      () => receiver.url.replace('http://127.0.0.1', 'https://[::ffff:127.0.0.1]'),
      422,
      'webhook-address-refused',
    ],
  ])('cannot be created with %s', async (_what, url, status, code) => {
    const response = await world.asAdmin('post', `/v1/projects/${project.id}/webhooks`).send({ url: url() });
    expectProblem(response, status, code);
  });

  it('belongs to one project, which can have at most twenty', async () => {
    const webhook = await createWebhook();
    const otherProject = await world.aProject();
    const missing = await world.asAdmin('get', `/v1/projects/${otherProject.id}/webhooks/${webhook.id}`);
    expectProblem(missing, 404, 'webhook-not-found');
    for (let n = 1; n < 20; n += 1) await createWebhook({ events: ['webhook.disabled'] });
    const rejected = await world.asAdmin('post', `/v1/projects/${project.id}/webhooks`).send({ url: receiver.url });
    expectProblem(rejected, 409, 'too-many-webhooks');
    const { body } = await world.asAdmin('get', `/v1/projects/${project.id}/webhooks?limit=15`).expect(200);
    const rest = await world
      .asAdmin('get', `/v1/projects/${project.id}/webhooks?limit=15&cursor=${body.nextCursor}`)
      .expect(200);
    expect([body.items.length, rest.body.items.length, rest.body.nextCursor]).toEqual([15, 5, null]);
    await world.asAdmin('delete', webhook.path).expect(204);
    await world.asAdmin('get', webhook.path).expect(404);
  });
});
