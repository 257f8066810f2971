import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { Deadline } from '../../../apps/server/src/common/deadline';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { hardDeleteProject } from '../../../apps/server/src/access/projects/commands/hard-delete-project.command';
import { Changesets } from '../../support/changes/changesets';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { expectProblem } from '../../support/http/problem';
import { respondWith, WebhookReceiver } from '../../support/delivery/webhook-receiver';
import type { TestProject, World } from '../../support/node/world';

describe('a webhook that includes environments', () => {
  let world: World;
  let changesets: Changesets;
  let shop: TestProject;
  let receiver: WebhookReceiver;

  const createEnvironment = async (name: string): Promise<TestProject> =>
    (await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name }).expect(201)).body;
  const createWebhook = async (overrides: object = {}): Promise<string> => {
    const path = `/v1/projects/${shop.id}/webhooks`;
    const settings = { url: receiver.url, events: ['config.changed'], includeEnvironments: true, ...overrides };
    const { body } = await world.asAdmin('post', path).send(settings).expect(201);
    expect(body).toMatchObject(settings);
    return `${path}/${body.id}`;
  };
  const createConfig = (project: TestProject, key: string) => world.aConfig(project, changesets.schema, key);
  const waitForKey = (key: string) => receiver.waitFor(key, ({ event }) => event.data.changes?.at(-1)?.key === key);
  const deliveredKeys = () => receiver.received.map(({ event }) => event.data.changes?.map(({ key }) => key).join());
  /** Stalls the first delivery, and so all later ones, until the returned function is called. */
  const stallDeliveries = (): (() => void) => {
    let stalled: ServerResponse | undefined;
    receiver.respond = (response, received) => {
      if (receiver.received.length === 1) stalled = response;
      else respondWith(204)(response, received);
    };
    return () => void stalled?.writeHead(204).end();
  };

  beforeAll(async () => {
    world = await sharedWorld();
    changesets = new Changesets(world, await world.aSchema());
  });
  beforeEach(async () => {
    shop = await world.aProject();
    receiver = await WebhookReceiver.start();
  });
  afterEach(() => receiver.stop());

  it('receives one delivery per log entry, listing the projects that changed', async () => {
    const live = await createEnvironment('live');
    await createWebhook();
    await createConfig(live, 'in-live');
    const { event } = await waitForKey('in-live');
    const change = { operation: 'create', version: 1 };
    const common = { index: expect.any(Number), actor: world.admin.userId };
    expect(event.data).toEqual({
      projectId: live.id,
      ...common,
      changes: [{ projectId: live.id, key: 'in-live', ...change }],
    });
    await changesets.post([changesets.create(live, 'both'), changesets.create(shop, 'both')]).expect(201);
    const { event: both } = await waitForKey('both');
    const changes = [shop, live].map(({ id: projectId }) => ({ projectId, key: 'both', ...change }));
    expect(both.data).toEqual({ projectId: shop.id, ...common, changes });
    await createConfig(shop, 'last');
    await waitForKey('last');
    expect(deliveredKeys()).toEqual(['in-live', 'both,both', 'last']);
  });

  it('neither loses nor repeats deliveries when environments are created and deleted while the receiver is slow', async () => {
    const [restorable, purged] = [await createEnvironment('restorable'), await createEnvironment('gone')];
    await createWebhook();
    const release = stallDeliveries();
    await createConfig(shop, 'held');
    await waitForKey('held');
    await createConfig(restorable, 'before-deletion');
    await world.asAdmin('delete', `/v1/projects/${restorable.id}`).expect(204);
    await createConfig(purged, 'before-removal');
    // Purge it, as happens a day after deletion. The state then no longer knows that it was an environment.
    const id = randomUUID();
    const context = { commandId: id, actorId: world.admin.userId, requestId: id, trace: null, fingerprint: id };
    const requestContext = {
      ...context,
      idempotencyKey: null,
      deadline: Deadline.after(30_000),
    } as unknown as RequestContext;
    const removal = { projectId: purged.id, ifMatch: null };
    await world.app.get(ConsensusService).execute(hardDeleteProject, removal, requestContext);
    await createConfig(await createEnvironment('new'), 'in-new');
    await world.asAdmin('post', `/v1/projects/${restorable.id}/restore`).expect(200);
    await createConfig(restorable, 'after-return');
    release();
    await waitForKey('after-return');
    expect(deliveredKeys()).toEqual(['held', 'before-deletion', 'before-removal', 'in-new', 'after-return']);
    expect(new Set(receiver.received.map((received) => received.id)).size).toBe(5);
  });

  it('includes environments only from when the option is set, and can redeliver after it is unset', async () => {
    const live = await createEnvironment('live');
    const path = await createWebhook({ includeEnvironments: false });
    const release = stallDeliveries();
    await createConfig(shop, 'held');
    await waitForKey('held');
    await createConfig(live, 'unheard');
    await world.asAdmin('patch', path).send({ includeEnvironments: true }).expect(200);
    await createConfig(live, 'heard');
    release();
    const { id, body } = await waitForKey('heard');
    const { body: changed } = await world.asAdmin('patch', path).send({ includeEnvironments: false }).expect(200);
    expect(changed.includeEnvironments).toBe(false);
    const deliveryPath = `${path}/deliveries/${id}`;
    await eventually('the delivery is recorded', async () => (await world.asAdmin('get', deliveryPath)).status === 200);
    await world.asAdmin('post', `${deliveryPath}/redeliver`).expect(200);
    await receiver.waitFor('the redelivery', () => receiver.received.length === 3);
    expect(receiver.received[2]).toMatchObject({ id, body });
    expect(deliveredKeys()).toEqual(['held', 'heard', 'heard']);
  });

  it('requires the admin role in every environment', async () => {
    const admin = await world.aMember(shop, 'admin');
    const live = await createEnvironment('live');
    await world.asAdmin('patch', `/v1/projects/${live.id}/roles/${admin.userId}`).send({ role: 'viewer' }).expect(200);
    const settings = { url: receiver.url, includeEnvironments: true };
    const path = `/v1/projects/${shop.id}/webhooks`;
    const problem = expectProblem(await world.as(admin, 'post', path).send(settings), 403, 'forbidden');
    expect(problem.detail).toContain('each of them');
    await world.as(admin, 'post', path).send({ url: receiver.url }).expect(201);
  });
});
