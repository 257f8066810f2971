import { randomUUID } from 'node:crypto';
import type { ServerResponse } from 'node:http';
import { Deadline } from '../../../apps/server/src/common/deadline';
import type { RequestContext } from '../../../apps/server/src/common/http/request-context';
import { ConsensusService } from '../../../apps/server/src/consensus/consensus.service';
import { deleteProjectAtOnce } from '../../../apps/server/src/projects/commands/delete-project-at-once.command';
import { Changesets } from '../../support/changesets';
import { eventually } from '../../support/eventually';
import { sharedWorld } from '../../support/one-node';
import { problemIn } from '../../support/problem';
import { answering, WebhookReceiver } from '../../support/webhook-receiver';
import type { TestProject, World } from '../../support/world';

describe('a webhook that includes environments', () => {
  let world: World;
  let changesets: Changesets;
  let shop: TestProject;
  let receiver: WebhookReceiver;

  const anEnvironment = async (name: string): Promise<TestProject> =>
    (await world.asAdmin('post', `/v1/projects/${shop.id}/environments`).send({ name }).expect(201)).body;
  const aWebhook = async (more: object = {}): Promise<string> => {
    const path = `/v1/projects/${shop.id}/webhooks`;
    const wanted = { url: receiver.url, events: ['config.changed'], includeEnvironments: true, ...more };
    const { body } = await world.asAdmin('post', path).send(wanted).expect(201);
    expect(body).toMatchObject(wanted);
    return `${path}/${body.id}`;
  };
  const aConfig = (project: TestProject, key: string) => world.aConfig(project, changesets.schema, key);
  const toldOf = (key: string) => receiver.until(key, ({ event }) => event.data.changes?.at(-1)?.key === key);
  const keysTold = () => receiver.received.map(({ event }) => event.data.changes?.map(({ key }) => key).join());
  /** Stalls the first delivery, and so all later ones, until the returned function is called. */
  const holding = (): (() => void) => {
    let held: ServerResponse | undefined;
    receiver.answer = (response, received) => {
      if (receiver.received.length === 1) held = response;
      else answering(204)(response, received);
    };
    return () => void held?.writeHead(204).end();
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
    const live = await anEnvironment('live');
    await aWebhook();
    await aConfig(live, 'in-live');
    const { event } = await toldOf('in-live');
    const change = { operation: 'create', version: 1 };
    const at = { index: expect.any(Number), actor: world.admin.userId };
    expect(event.data).toEqual({
      projectId: live.id,
      ...at,
      changes: [{ projectId: live.id, key: 'in-live', ...change }],
    });
    await changesets.post([changesets.create(live, 'both'), changesets.create(shop, 'both')]).expect(201);
    const { event: both } = await toldOf('both');
    const changes = [shop, live].map(({ id: projectId }) => ({ projectId, key: 'both', ...change }));
    expect(both.data).toEqual({ projectId: shop.id, ...at, changes });
    await aConfig(shop, 'last');
    await toldOf('last');
    expect(keysTold()).toEqual(['in-live', 'both,both', 'last']);
  });

  it('neither loses nor repeats deliveries when environments are created and deleted while the receiver is slow', async () => {
    const [restorable, gone] = [await anEnvironment('restorable'), await anEnvironment('gone')];
    await aWebhook();
    const release = holding();
    await aConfig(shop, 'held');
    await toldOf('held');
    await aConfig(restorable, 'before-deletion');
    await world.asAdmin('delete', `/v1/projects/${restorable.id}`).expect(204);
    await aConfig(gone, 'before-removal');
    // Purge it, as happens a day after deletion. The state then no longer knows that it was an environment.
    const id = randomUUID();
    const context = { commandId: id, actorId: world.admin.userId, requestId: id, trace: null, fingerprint: id };
    const asked = { ...context, idempotencyKey: null, deadline: Deadline.after(30_000) } as unknown as RequestContext;
    const removal = { projectId: gone.id, ifMatch: null };
    await world.app.get(ConsensusService).execute(deleteProjectAtOnce, removal, asked);
    await aConfig(await anEnvironment('new'), 'in-new');
    await world.asAdmin('post', `/v1/projects/${restorable.id}/restore`).expect(200);
    await aConfig(restorable, 'after-return');
    release();
    await toldOf('after-return');
    expect(keysTold()).toEqual(['held', 'before-deletion', 'before-removal', 'in-new', 'after-return']);
    expect(new Set(receiver.received.map((received) => received.id)).size).toBe(5);
  });

  it('includes environments only from when the option is set, and can redeliver after it is unset', async () => {
    const live = await anEnvironment('live');
    const path = await aWebhook({ includeEnvironments: false });
    const release = holding();
    await aConfig(shop, 'held');
    await toldOf('held');
    await aConfig(live, 'unheard');
    await world.asAdmin('patch', path).send({ includeEnvironments: true }).expect(200);
    await aConfig(live, 'heard');
    release();
    const { id, body } = await toldOf('heard');
    const { body: changed } = await world.asAdmin('patch', path).send({ includeEnvironments: false }).expect(200);
    expect(changed.includeEnvironments).toBe(false);
    const again = `${path}/deliveries/${id}`;
    await eventually('the delivery is recorded', async () => (await world.asAdmin('get', again)).status === 200);
    await world.asAdmin('post', `${again}/redeliver`).expect(200);
    await receiver.until('the redelivery', () => receiver.received.length === 3);
    expect(receiver.received[2]).toMatchObject({ id, body });
    expect(keysTold()).toEqual(['held', 'heard', 'heard']);
  });

  it('requires the admin role in every environment', async () => {
    const admin = await world.aMember(shop, 'admin');
    const live = await anEnvironment('live');
    await world.asAdmin('patch', `/v1/projects/${live.id}/roles/${admin.userId}`).send({ role: 'viewer' }).expect(200);
    const wanted = { url: receiver.url, includeEnvironments: true };
    const path = `/v1/projects/${shop.id}/webhooks`;
    const refused = problemIn(await world.as(admin, 'post', path).send(wanted), 403, 'forbidden');
    expect(refused.detail).toContain('each of them');
    await world.as(admin, 'post', path).send({ url: receiver.url }).expect(201);
  });
});
