import type { Cast } from './actors';
import type { Call, Row } from './row';
import { row } from './row';
import * as may from './rules';

/** Subscribes to an event that never occurs here. A test event would go to the node itself, which has no such route. */
async function aWebhook({ world, project }: Cast): Promise<{ readonly webhookId: string; readonly secret: string }> {
  const webhook = { url: `${world.url}/hook`, events: ['webhook.disabled'] };
  const { body } = await world.asAdmin('post', `/v1/projects/${project.id}/webhooks`).send(webhook).expect(201);
  return { webhookId: body.id, secret: body.secret };
}

const usualDeliveries = new WeakMap<Cast, Promise<UsualDelivery>>();
export interface UsualDelivery {
  readonly webhookId: string;
  readonly deliveryId: string;
  readonly secret: string;
}

/** One shared webhook with one delivery that is never deleted, because a project can have only a few webhooks. */
export function aDelivery(cast: Cast): Promise<UsualDelivery> {
  const make = async (): Promise<UsualDelivery> => {
    const { webhookId, secret } = await aWebhook(cast);
    const path = `/v1/projects/${cast.project.id}/webhooks/${webhookId}/test`;
    const { body } = await cast.world.asAdmin('post', path).expect(200);
    return { webhookId, secret, deliveryId: body.id };
  };
  const known = usualDeliveries.get(cast) ?? make();
  usualDeliveries.set(cast, known);
  return known;
}
const ofTheWebhook = async (cast: Cast): Promise<Call> => {
  const { webhookId, deliveryId } = await aDelivery(cast);
  return { parameters: { webhookId, deliveryId } };
};

export const webhooks: Readonly<Record<string, Row>> = {
  listWebhooks: row(may.projectAdmins),
  createWebhook: row(may.projectAdmins, ({ world }) => ({
    body: { url: `${world.url}/hook`, events: ['webhook.disabled'] },
  })),
  getWebhook: row(may.projectAdmins, ofTheWebhook),
  updateWebhook: row(may.projectAdmins, async (cast) => ({
    ...(await ofTheWebhook(cast)),
    body: { description: 'new' },
  })),
  deleteWebhook: row(
    may.projectAdmins,
    async (cast, actor) => ({
      parameters: {
        webhookId: (await (may.projectAdmins[actor] === 'allowed' ? aWebhook(cast) : aDelivery(cast))).webhookId,
      },
    }),
    204,
  ),
  restoreWebhook: row(may.projectAdmins, async (cast, actor) => {
    if (may.projectAdmins[actor] !== 'allowed') return ofTheWebhook(cast);
    const { webhookId } = await aWebhook(cast);
    await cast.world.asAdmin('delete', `/v1/projects/${cast.project.id}/webhooks/${webhookId}`).expect(204);
    return { parameters: { webhookId } };
  }),
  rotateWebhookSecret: row(may.projectAdmins, ofTheWebhook),
  testWebhook: row(may.projectAdmins, ofTheWebhook),
  listWebhookDeliveries: row(may.projectAdmins, ofTheWebhook),
  getWebhookDelivery: row(may.projectAdmins, ofTheWebhook),
  redeliverWebhook: row(may.projectAdmins, ofTheWebhook),
};
