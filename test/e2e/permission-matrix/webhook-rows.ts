import type { MatrixFixture } from './actors';
import { type Call, type Row, row } from './row';
import * as may from './rules';

/** Subscribes to an event that never occurs here. A test event would go to the node itself, which has no such route. */
async function aWebhook({
  world,
  project,
}: MatrixFixture): Promise<{ readonly webhookId: string; readonly secret: string }> {
  const webhook = { url: `${world.url}/hook`, events: ['webhook.disabled'] };
  const { body } = await world.asAdmin('post', `/v1/projects/${project.id}/webhooks`).send(webhook).expect(201);
  return { webhookId: body.id, secret: body.secret };
}

const sharedDeliveries = new WeakMap<MatrixFixture, Promise<SharedDelivery>>();
export interface SharedDelivery {
  readonly webhookId: string;
  readonly deliveryId: string;
  readonly secret: string;
}

/** One shared webhook with one delivery that is never deleted, because a project can have only a few webhooks. */
export function aDelivery(fixture: MatrixFixture): Promise<SharedDelivery> {
  const make = async (): Promise<SharedDelivery> => {
    const { webhookId, secret } = await aWebhook(fixture);
    const path = `/v1/projects/${fixture.project.id}/webhooks/${webhookId}/test`;
    const { body } = await fixture.world.asAdmin('post', path).expect(200);
    return { webhookId, secret, deliveryId: body.id };
  };
  const delivery = sharedDeliveries.get(fixture) ?? make();
  sharedDeliveries.set(fixture, delivery);
  return delivery;
}
const sharedWebhookCall = async (fixture: MatrixFixture): Promise<Call> => {
  const { webhookId, deliveryId } = await aDelivery(fixture);
  return { parameters: { webhookId, deliveryId } };
};

export const webhookRows: Readonly<Record<string, Row>> = {
  listWebhooks: row(may.projectManagers),
  createWebhook: row(may.projectManagers, ({ world }) => ({
    body: { url: `${world.url}/hook`, events: ['webhook.disabled'] },
  })),
  getWebhook: row(may.projectManagers, sharedWebhookCall),
  updateWebhook: row(may.projectManagers, async (fixture) => ({
    ...(await sharedWebhookCall(fixture)),
    body: { description: 'new' },
  })),
  deleteWebhook: row(
    may.projectManagers,
    async (fixture, actor) => ({
      parameters: {
        webhookId: (await (may.projectManagers[actor] === 'allowed' ? aWebhook(fixture) : aDelivery(fixture)))
          .webhookId,
      },
    }),
    204,
  ),
  restoreWebhook: row(may.projectManagers, async (fixture, actor) => {
    if (may.projectManagers[actor] !== 'allowed') return sharedWebhookCall(fixture);
    const { webhookId } = await aWebhook(fixture);
    await fixture.world.asAdmin('delete', `/v1/projects/${fixture.project.id}/webhooks/${webhookId}`).expect(204);
    return { parameters: { webhookId } };
  }),
  rotateWebhookSecret: row(may.projectManagers, sharedWebhookCall),
  testWebhook: row(may.projectManagers, sharedWebhookCall),
  listWebhookDeliveries: row(may.projectManagers, sharedWebhookCall),
  getWebhookDelivery: row(may.projectManagers, sharedWebhookCall),
  redeliverWebhook: row(may.projectManagers, sharedWebhookCall),
};
