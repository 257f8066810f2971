import { gunzipSync } from 'node:zlib';
import { ConsensusService } from '../../../../apps/server/src/storage/consensus/consensus.service';
import { webhooks } from '../../../../apps/server/src/webhooks/webhooks.table';
import { sharedWorld } from '../../../support/runner/shared-node';
import { expectProblem } from '../../../support/http/problem';
import { ChangeRequests } from '../../../support/changes/change-requests';
import { eventually } from '../../../support/common/eventually';
import { binaryParser } from '../../../support/node/backup-fixture';
import { verifyDelivery, WebhookReceiver } from '../../../support/delivery/webhook-receiver';
import { adminEmail, adminPassword, aWorld, type TestProject, type World } from '../../../support/node/world';

let world: World;
let shop: TestProject;
let hooks: string;
let receiver: WebhookReceiver;

const create = async (webhook: object): Promise<string> =>
  (await world.asAdmin('post', hooks).send(webhook).expect(201)).body.id;

beforeEach(async () => {
  world = await sharedWorld();
  shop = await world.aProject();
  hooks = `/v1/projects/${shop.id}/webhooks`;
  receiver = await WebhookReceiver.start();
});
afterEach(() => receiver.stop());

describe('security events', () => {
  const events = ['protection.changed', 'protection.lifted', 'secret.rotated'];

  async function changeProtectionAndSecret(): Promise<void> {
    const requests = new ChangeRequests(world, await world.aSchema());
    const put = (value: string) => world.asAdmin('put', `/v1/projects/${shop.id}/secrets/db-password`).send({ value });
    expect((await put('first value')).ok).toBe(true);
    await requests.protect(shop, { approvals: 2, undoHours: 4, emergency: 'nobody' }).expect(200);
    await world.asAdmin('delete', `/v1/projects/${shop.id}/protection`).expect(204);
    await put('second value').expect(200);
  }

  it('report changed or removed protection and a rotated secret, without its value', async () => {
    await create({ url: receiver.url, events });
    await changeProtectionAndSecret();
    await receiver.waitFor('the secret', ({ event }) => event.type === 'secret.rotated');
    const common = { projectId: shop.id, index: expect.any(Number), actor: world.admin.userId };
    expect(receiver.received.map(({ event }) => [event.type, event.data])).toEqual([
      [
        'protection.changed',
        { ...common, protection: { approvals: 2, undoHours: 4, emergency: 'nobody', secrets: true } },
      ],
      ['protection.lifted', common],
      ['secret.rotated', { ...common, secret: { name: 'db-password', version: 2 } }],
    ]);
  });

  it('do not report removing protection from an unprotected project', async () => {
    await create({ url: receiver.url, events });
    const lift = () => world.asAdmin('delete', `/v1/projects/${shop.id}/protection`).expect(204);
    await lift();
    await changeProtectionAndSecret();
    await lift();
    await world.asAdmin('put', `/v1/projects/${shop.id}/protection`).send({ approvals: 3 }).expect(200);
    await receiver.waitFor('the last protection', ({ body }) => body.includes('"approvals":3'));
    expect(receiver.received.map(({ event }) => event.type)).toEqual([...events, 'protection.changed']);
  });

  it('are formatted as sentences for chat webhooks', async () => {
    await create({ url: receiver.url, events, format: 'slack' });
    await changeProtectionAndSecret();
    await receiver.waitFor('the secret', ({ body }) => body.includes('rotated'));
    expect(receiver.received.map(({ body }) => JSON.parse(body).text.replace(/ <.*/, ''))).toEqual([
      `admin set the protection of ${shop.name}: 2 approvals, undo for 4 hours, emergency changes by nobody, including secrets.`,
      `admin lifted the protection of ${shop.name}.`,
      `admin rotated the secret \`db-password\` in ${shop.name}.`,
    ]);
  });

  it('are not sent to a webhook that has not subscribed to them', async () => {
    await create({ url: receiver.url });
    await changeProtectionAndSecret();
    await world.aConfig(shop, await world.aSchema());
    await receiver.waitFor('the config', ({ event }) => event.type === 'config.changed');
    expect(receiver.received).toHaveLength(1);
  });
});

it("does not let a project's admin redirect or read the messages of an environment that they cannot see", async () => {
  const admin = await world.aMember(shop, 'admin');
  const environments = `/v1/projects/${shop.id}/environments`;
  const live = (await world.asAdmin('post', environments).send({ name: 'live' }).expect(201)).body;
  await world.asAdmin('delete', `/v1/projects/${live.id}/roles/${admin.userId}`).expect(204);
  const hook = `${hooks}/${await create({ url: receiver.url, includeEnvironments: true })}`;
  const patch = (body: object) => world.as(admin, 'patch', hook).send(body);
  expectProblem(await patch({ url: `${receiver.url}/mine` }), 403, 'forbidden');
  await patch({ url: receiver.url, description: 'Same URL' }).expect(200);

  await world.aConfig(live, await world.aSchema());
  const delivery = await eventually(
    'the delivery is recorded',
    async () => (await world.asAdmin('get', `${hook}/deliveries`)).body.items[0],
  );
  expectProblem(await world.as(admin, 'get', `${hook}/deliveries/${delivery.id}`), 403, 'forbidden');
  await world.asAdmin('get', `${hook}/deliveries/${delivery.id}`).expect(200);
  await patch({ url: `${receiver.url}/mine`, includeEnvironments: false }).expect(200);
  expectProblem(await world.as(admin, 'post', `${hook}/deliveries/${delivery.id}/redeliver`), 403, 'forbidden');
});

describe("a chat webhook's URL", () => {
  const credential = 'B000-credential-of-the-chat';
  const storedUrl = (id: string): string | undefined =>
    world.app.get(ConsensusService).state.withDeleted(webhooks).get(id)?.url;

  async function backup(): Promise<string> {
    const headers = { authorization: `Bearer ${world.admin.accessToken}` };
    const response = await fetch(`${world.url}/v1/cluster/backup`, { headers });
    return gunzipSync(await response.arrayBuffer()).toString();
  }

  async function expectDelivery(id: string, url: string): Promise<void> {
    expect((await world.asAdmin('get', `${hooks}/${id}`).expect(200)).body.url).toBe(url);
    const delivery = (await world.asAdmin('post', `${hooks}/${id}/test`)).body;
    const received = await receiver.waitFor('the test', (message) => message.id === delivery.id);
    expect(received.path).toBe(new URL(url).pathname);
    expect((await world.asAdmin('get', `${hooks}/${id}/deliveries/${delivery.id}`)).body.url).toBe(url);
  }

  it('appears in no backup or audit record, but is returned by the API and receives deliveries', async () => {
    const url = `${receiver.url}/${credential}`;
    const id = await create({ url, format: 'slack' });
    await expectDelivery(id, url);
    await world
      .asAdmin('patch', `${hooks}/${id}`)
      .send({ url: `${url}-2` })
      .expect(200);
    await expectDelivery(id, `${url}-2`);
    await world.asAdmin('delete', `${hooks}/${id}`).expect(204);
    const text = await backup();
    expect(text).toContain(id);
    expect(text).not.toContain(credential);
    expect((await world.asAdmin('post', `${hooks}/${id}/restore`)).body.url).toBe(`${url}-2`);
  });

  it('is encrypted in the background if it was stored as plain text', async () => {
    const url = `${receiver.url}/${credential}`;
    const id = await create({ url });
    expect(storedUrl(id)).toBe(url);
    await world.asAdmin('patch', `${hooks}/${id}`).send({ format: 'slack' }).expect(200);
    await eventually('the URL is encrypted', () => storedUrl(id) !== url);
    expect(await backup()).not.toContain(credential);
    await expectDelivery(id, url);
  });
});

it('disables a webhook after a backup is restored, and resumes with new events once its secret is rotated', async () => {
  const schema = await world.aSchema();
  const { body: webhook } = await world.asAdmin('post', hooks).send({ url: receiver.url }).expect(201);
  const hook = `${hooks}/${webhook.id}`;
  await world.aConfig(shop, schema, 'before');
  await receiver.waitFor('a change', () => true);
  const backup = await world.asAdmin('get', '/v1/cluster/backup').buffer(true).parse(binaryParser).expect(200);
  const text = gunzipSync(backup.body as Buffer).toString('utf8');
  expect(text).toContain(webhook.id);
  expect(text).not.toContain('whsec_');
  expect(text).not.toContain(webhook.secret.slice(6));
  const copy = await aWorld({ WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' });
  try {
    const restore = copy.asAdmin('post', '/v1/cluster/restore').set('Content-Type', 'application/gzip');
    await restore.send(backup.body as Buffer).expect(200);
    const admin = await copy.logIn(adminEmail, adminPassword);
    const callCopy = (method: 'get' | 'post', path: string) => copy.as(admin, method, path);
    const { body } = await callCopy('get', hook).expect(200);
    expect(body).toMatchObject({ enabled: false, disabledReason: 'restored' });
    const configs = `/v1/projects/${shop.id}/configs`;
    const config = { schemaId: schema.id, content: { port: 1 } };
    await callCopy('post', configs)
      .send({ key: 'unheard', ...config })
      .expect(201);
    expectProblem(await callCopy('post', `${hook}/test`), 409, 'webhook-disabled');
    const { body: rotated } = await callCopy('post', `${hook}/rotate-secret`).expect(200);
    expect(rotated).toMatchObject({ enabled: true, previousSecretUntil: null });
    await callCopy('post', configs)
      .send({ key: 'heard', ...config })
      .expect(201);
    const delivery = await receiver.waitFor('a change from the restored cluster', ({ body: sent }) =>
      sent.includes('"heard"'),
    );
    verifyDelivery(rotated.secret, delivery);
    expect(receiver.received.map(({ event }) => event.data.changes?.[0]?.key)).toEqual(['before', 'heard']);
  } finally {
    await copy.close();
  }
});
