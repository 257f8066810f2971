import { eventually } from '../../support/eventually';
import { answering, WebhookReceiver } from '../../support/webhook-receiver';
import type { ToldFirst } from './first-routes';
import type { Made, Storyteller } from './storyteller';

interface MadeWebhook extends Made {
  readonly secret: string;
}

interface Delivery extends Made {
  readonly index: number;
  readonly type: string;
  readonly status: 'waiting' | 'delivered';
  readonly attempts: number;
}

export interface ToldWebhook extends Made {
  readonly projectId: string;
  /** The signing secrets, newest first. */
  readonly secrets: readonly string[];
  /** A delivery whose details are recorded too. */
  readonly deliveryId?: string;
}

/** Webhook receivers on loopback: one accepts every message, one fails, and one returns 410 Gone. */
export class Receivers {
  private constructor(
    readonly taking: WebhookReceiver,
    readonly failing: WebhookReceiver,
    readonly gone: WebhookReceiver,
  ) {}

  static async start(): Promise<Receivers> {
    const [taking, failing, gone] = await Promise.all(
      [204, 500, 410].map((status) => WebhookReceiver.start(answering(status))),
    );
    return new Receivers(taking as WebhookReceiver, failing as WebhookReceiver, gone as WebhookReceiver);
  }

  async stop(): Promise<void> {
    await Promise.all([this.taking, this.failing, this.gone].map((receiver) => receiver.stop()));
  }
}

const hooksOf = (projectId: string): string => `/v1/projects/${projectId}/webhooks`;

const create = async (
  { admin }: Storyteller,
  projectId: string,
  { url }: WebhookReceiver,
  more: object = {},
): Promise<ToldWebhook> => {
  const { id, secret } = await admin.ask<MadeWebhook>('POST', hooksOf(projectId), { url, ...more });
  return { id, projectId, secrets: [secret] };
};

/** The node records its progress every ten seconds. */
const untilOnRecord = (
  { admin }: Storyteller,
  { projectId, id }: ToldWebhook,
  isIt: (deliveries: readonly Delivery[]) => boolean,
): Promise<readonly Delivery[]> =>
  eventually('the deliveries are recorded', async () => {
    const path = `${hooksOf(projectId)}/${id}/deliveries`;
    const { items } = await admin.ask<{ items: readonly Delivery[] }>('GET', path);
    return isIt(items) ? items : undefined;
  });

const untilAttempts = (teller: Storyteller, webhook: ToldWebhook, attempts: number): Promise<readonly Delivery[]> =>
  untilOnRecord(teller, webhook, (deliveries) => deliveries.some((delivery) => delivery.attempts >= attempts));

/**
 * Seeds a webhook whose receiver always fails, two days before the rest of the scenario. Its third attempt happens
 * during the rest, and the fourth is due half an hour later, so the responses are stable until then.
 */
export async function tellUnheardWebhook(teller: Storyteller, { failing }: Receivers): Promise<ToldWebhook> {
  const { id: projectId } = await teller.project('unheard');
  const webhook = await create(teller, projectId, failing, { events: ['webhook.disabled'] });
  await teller.change('POST', `${hooksOf(projectId)}/${webhook.id}/test`);
  await untilAttempts(teller, webhook, 2);
  return webhook;
}

/** Seeds webhooks that were delivered to, disabled by a user or by their receiver, given a new secret, and deleted. */
export async function tellWebhooks(
  teller: Storyteller,
  { anything }: ToldFirst,
  { taking, failing, gone }: Receivers,
  unheard: ToldWebhook,
): Promise<readonly ToldWebhook[]> {
  const { id: projectId } = await teller.project('newsroom');
  const of = ({ id }: ToldWebhook, rest = ''): string => `${hooksOf(projectId)}/${id}${rest}`;

  const paused = await create(teller, projectId, failing, { events: ['config.changed'] });
  await teller.change('POST', of(paused, '/test'));
  await untilAttempts(teller, paused, 1);
  await teller.change('PATCH', of(paused), { enabled: false, description: 'The receiver moves.' });

  const told = await create(teller, projectId, taking, { description: 'Restarts the "newsroom" 🗞️' });
  const deleted = await create(teller, projectId, taking);
  await teller.change('DELETE', of(deleted));
  const left = await create(teller, projectId, gone, { events: ['webhook.disabled'] });
  await teller.change('POST', of(left, '/test'));
  await taking.until('the webhook.disabled event', ({ event }) => event.type === 'webhook.disabled');

  await teller.create(projectId, 'front-page', anything, 1);
  await teller.changeset('The evening edition', [
    { projectId, key: 'front-page', operation: 'update', expectedVersion: 1, content: 2 },
    { projectId, key: 'last-page', operation: 'create', schemaId: anything, content: 'the weather' },
  ]);
  await teller.change('POST', `/v1/projects/${projectId}/api-key/regenerate`, {});
  const { secret } = await teller.change<MadeWebhook>('POST', of(told, '/rotate-secret'));
  await teller.change('POST', of(told, '/test'));
  const isAllDelivered = (items: readonly Delivery[]): boolean =>
    items.length === 5 && items.every(({ status }) => status === 'delivered');
  const deliveries = await untilOnRecord(teller, told, isAllDelivered);
  const first = deliveries.at(-1);
  await teller.change('POST', of(told, `/deliveries/${first?.id}/redeliver`));
  await taking.until('the redelivered message', () => taking.received.filter(({ id }) => id === first?.id).length > 1);
  await untilOnRecord(teller, told, isAllDelivered);
  await untilAttempts(teller, unheard, 3);
  return [{ ...told, secrets: [secret, ...told.secrets] }, paused, deleted, left, unheard];
}

/** Seeds a chat webhook that has delivered one message. Its URL is a credential. */
export async function tellChatWebhook(
  teller: Storyteller,
  projectId: string,
  { taking }: Receivers,
): Promise<ToldWebhook> {
  const webhook = await create(teller, projectId, taking, {
    url: `${taking.url}/services/T000/B000/the-credential`,
    format: 'slack',
    includeEnvironments: true,
    events: ['request.opened'],
  });
  await teller.change('POST', `${hooksOf(projectId)}/${webhook.id}/test`);
  const [delivery] = await untilOnRecord(teller, webhook, ([first]) => first?.status === 'delivered');
  return { ...webhook, deliveryId: delivery?.id };
}
