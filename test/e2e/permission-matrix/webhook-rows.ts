import type { MatrixFixture } from './actors';
import type { Call, Row } from './row';
import { row } from './row';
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
  listWebhooks: row(may.projectAdmins),
  createWebhook: row(may.projectAdmins, ({ world }) => ({
    body: { url: `${world.url}/hook`, events: ['webhook.disabled'] },
  })),
  getWebhook: row(may.projectAdmins, sharedWebhookCall),
  updateWebhook: row(may.projectAdmins, async (fixture) => ({
    ...(await sharedWebhookCall(fixture)),
    body: { description: 'new' },
  })),
  deleteWebhook: row(
    may.projectAdmins,
    async (fixture, actor) => ({
      parameters: {
        webhookId: (await (may.projectAdmins[actor] === 'allowed' ? aWebhook(fixture) : aDelivery(fixture))).webhookId,
      },
    }),
    204,
  ),
  restoreWebhook: row(may.projectAdmins, async (fixture, actor) => {
    if (may.projectAdmins[actor] !== 'allowed') return sharedWebhookCall(fixture);
    const { webhookId } = await aWebhook(fixture);
    await fixture.world.asAdmin('delete', `/v1/projects/${fixture.project.id}/webhooks/${webhookId}`).expect(204);
    return { parameters: { webhookId } };
  }),
  rotateWebhookSecret: row(may.projectAdmins, sharedWebhookCall),
  testWebhook: row(may.projectAdmins, sharedWebhookCall),
  listWebhookDeliveries: row(may.projectAdmins, sharedWebhookCall),
  getWebhookDelivery: row(may.projectAdmins, sharedWebhookCall),
  redeliverWebhook: row(may.projectAdmins, sharedWebhookCall),
};
