import { eventually } from '../../support/common/eventually';
import { respondWith, WebhookReceiver } from '../../support/delivery/webhook-receiver';
import type { SeededBasics } from './basics';
import type { Created, Seeder } from './seeder';

interface CreatedWebhook extends Created {
  readonly secret: string;
}

interface Delivery extends Created {
  readonly index: number;
  readonly type: string;
  readonly status: 'waiting' | 'delivered';
  readonly attempts: number;
}

export interface SeededWebhook extends Created {
  readonly projectId: string;
  /** The signing secrets, newest first. */
  readonly secrets: readonly string[];
  /** A delivery whose details are recorded too. */
  readonly deliveryId?: string;
}

/** Webhook receivers on loopback: one accepts every message, one fails, and one returns 410 Gone. */
export class Receivers {
  private constructor(
    readonly accepting: WebhookReceiver,
    readonly failing: WebhookReceiver,
    readonly gone: WebhookReceiver,
  ) {}

  static async start(): Promise<Receivers> {
    const [accepting, failing, gone] = await Promise.all(
      [204, 500, 410].map((status) => WebhookReceiver.start(respondWith(status))),
    );
    return new Receivers(accepting as WebhookReceiver, failing as WebhookReceiver, gone as WebhookReceiver);
  }

  async stop(): Promise<void> {
    await Promise.all([this.accepting, this.failing, this.gone].map((receiver) => receiver.stop()));
  }
}

const hooksOf = (projectId: string): string => `/v1/projects/${projectId}/webhooks`;

const create = async (
  { admin }: Seeder,
  projectId: string,
  { url }: WebhookReceiver,
  fields: object = {},
): Promise<SeededWebhook> => {
  const { id, secret } = await admin.call<CreatedWebhook>('POST', hooksOf(projectId), { url, ...fields });
  return { id, projectId, secrets: [secret] };
};

/** The node records its progress every ten seconds. */
const untilRecorded = (
  { admin }: Seeder,
  { projectId, id }: SeededWebhook,
  matches: (deliveries: readonly Delivery[]) => boolean,
): Promise<readonly Delivery[]> =>
  eventually('the deliveries are recorded', async () => {
    const path = `${hooksOf(projectId)}/${id}/deliveries`;
    const { items } = await admin.call<{ items: readonly Delivery[] }>('GET', path);
    return matches(items) ? items : undefined;
  });

const untilAttempts = (seeder: Seeder, webhook: SeededWebhook, attempts: number): Promise<readonly Delivery[]> =>
  untilRecorded(seeder, webhook, (deliveries) => deliveries.some((delivery) => delivery.attempts >= attempts));

/**
 * Seeds a webhook whose receiver always fails, two days before the rest of the scenario. Its third attempt happens
 * during the rest, and the fourth is due half an hour later, so the responses are stable until then.
 */
export async function seedFailingWebhook(seeder: Seeder, { failing }: Receivers): Promise<SeededWebhook> {
  const { id: projectId } = await seeder.project('unheard');
  const webhook = await create(seeder, projectId, failing, { events: ['webhook.disabled'] });
  await seeder.change('POST', `${hooksOf(projectId)}/${webhook.id}/test`);
  await untilAttempts(seeder, webhook, 2);
  return webhook;
}

/** Seeds webhooks that were delivered to, disabled by a user or by their receiver, given a new secret, and deleted. */
export async function seedWebhooks(
  seeder: Seeder,
  { anything }: SeededBasics,
  { accepting, failing, gone }: Receivers,
  failingWebhook: SeededWebhook,
): Promise<readonly SeededWebhook[]> {
  const { id: projectId } = await seeder.project('newsroom');
  const pathOf = ({ id }: SeededWebhook, rest = ''): string => `${hooksOf(projectId)}/${id}${rest}`;

  const paused = await create(seeder, projectId, failing, { events: ['config.changed'] });
  await seeder.change('POST', pathOf(paused, '/test'));
  await untilAttempts(seeder, paused, 1);
  await seeder.change('PATCH', pathOf(paused), { enabled: false, description: 'The receiver moves.' });

  const active = await create(seeder, projectId, accepting, { description: 'Restarts the "newsroom" 🗞️' });
  const deleted = await create(seeder, projectId, accepting);
  await seeder.change('DELETE', pathOf(deleted));
  const goneWebhook = await create(seeder, projectId, gone, { events: ['webhook.disabled'] });
  await seeder.change('POST', pathOf(goneWebhook, '/test'));
  await accepting.waitFor('the webhook.disabled event', ({ event }) => event.type === 'webhook.disabled');

  await seeder.create(projectId, 'front-page', anything, 1);
  await seeder.changeset('The evening edition', [
    { projectId, key: 'front-page', operation: 'update', expectedVersion: 1, content: 2 },
    { projectId, key: 'last-page', operation: 'create', schemaId: anything, content: 'the weather' },
  ]);
  await seeder.change('POST', `/v1/projects/${projectId}/api-key/regenerate?accept=key-in-use`, {});
  const { secret } = await seeder.change<CreatedWebhook>('POST', pathOf(active, '/rotate-secret'));
  await seeder.change('POST', pathOf(active, '/test'));
  const isAllDelivered = (items: readonly Delivery[]): boolean =>
    items.length === 5 && items.every(({ status }) => status === 'delivered');
  const deliveries = await untilRecorded(seeder, active, isAllDelivered);
  const first = deliveries.at(-1);
  await seeder.change('POST', pathOf(active, `/deliveries/${first?.id}/redeliver`));
  await accepting.waitFor(
    'the redelivered message',
    () => accepting.received.filter(({ id }) => id === first?.id).length > 1,
  );
  await untilRecorded(seeder, active, isAllDelivered);
  await untilAttempts(seeder, failingWebhook, 3);
  return [{ ...active, secrets: [secret, ...active.secrets] }, paused, deleted, goneWebhook, failingWebhook];
}

/** Seeds a chat webhook that has delivered one message. Its URL is a credential. */
export async function seedChatWebhook(
  seeder: Seeder,
  projectId: string,
  { accepting }: Receivers,
  format: 'slack' | 'teams',
): Promise<SeededWebhook> {
  const webhook = await create(seeder, projectId, accepting, {
    url: `${accepting.url}/services/T000/B000/the-credential`,
    format,
    includeEnvironments: true,
    events: ['request.opened'],
  });
  await seeder.change('POST', `${hooksOf(projectId)}/${webhook.id}/test`);
  const [delivery] = await untilRecorded(seeder, webhook, ([first]) => first?.status === 'delivered');
  return { ...webhook, deliveryId: delivery?.id };
}

/** Seeds a webhook whose receiver has asked for a pause of a day. No other webhook may use `gone` afterwards. */
export async function seedThrottledWebhook(
  seeder: Seeder,
  projectId: string,
  { gone }: Receivers,
): Promise<SeededWebhook> {
  gone.respond = (response) => void response.writeHead(429, { 'retry-after': '86400' }).end();
  const webhook = await create(seeder, projectId, gone);
  await seeder.change('POST', `${hooksOf(projectId)}/${webhook.id}/test`);
  await untilAttempts(seeder, webhook, 1);
  return webhook;
}
