import { etagOf } from '../common/http/etag';
import { reject } from '../common/problems/rejected';
import type { StateView } from '../storage/consensus/state/state';
import type { WritableState } from '../storage/consensus/state/transaction';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import type { DisabledReason, WebhookEntity, WebhookFormat } from './webhook.entity';
import { webhookDeliveries, webhookSenders, webhooks } from './webhooks.table';

/** The default subscriptions of the standard format. Receivers that predate change requests know only these events. */
export const defaultEventTypes = ['config.changed', 'project.api-key-regenerated', 'webhook.disabled'] as const;

/** The events that a webhook can subscribe to. `webhook.test` is sent only on request. */
export const eventTypes = [
  ...defaultEventTypes,
  'request.opened',
  'request.approved',
  'request.rejected',
  'request.published',
  'request.failed',
  'request.ended',
  'config.emergency',
  'protection.changed',
  'protection.lifted',
  'safeguards.changed',
  'secret.rotated',
  'rollout.started',
  'rollout.halted',
  'rollout.finished',
  'api-key.changed',
  'health.worsened',
  'health.recovered',
  'restarts.stopped',
  'restarts.blocked',
] as const;
export type EventType = (typeof eventTypes)[number] | 'webhook.test';

/** The number of webhooks is limited because the leader holds a connection for each webhook that it is delivering to. */
export const maxWebhooksPerProject = 20;
/** The maximum number of deliveries per webhook that wait for a retry. At the limit, no new events are sent. */
export const maxPendingDeliveries = 100;
export const maxRetainedDeliveries = 100;

export const secretOverlapMs = 24 * 3_600_000;

/** A webhook without its secret, safe to show, store and publish. */
export type WebhookRow = Pick<WebhookEntity, keyof WebhookEntity>;

export interface WebhookView extends Omit<WebhookRow, 'events' | 'disabledReason' | 'format' | 'environmentsSince'> {
  readonly events: readonly string[];
  readonly format: WebhookFormat;
  readonly includeEnvironments: boolean;
  readonly enabled: boolean;
  /** `restored`: the webhook came from a backup, which contains no secrets. */
  readonly disabledReason: DisabledReason | 'restored' | null;
  readonly failingSince: string | null;
  /** These two depend on the time, so `viewOf` leaves them out. */
  readonly retryAfter?: string;
  readonly previousSecretUntil?: string | null;
}

export function viewOf(state: StateView, row: WebhookRow): WebhookView {
  const { events, disabledReason, format, environmentsSince, ...webhook } = row;
  // A deleted webhook's sender row is soft-deleted too.
  const sender = state.withDeleted(webhookSenders).get(webhook.id);
  const reason = disabledReason ?? (sender ? null : 'restored');
  return {
    ...webhook,
    events: events.split(','),
    format: format ?? 'standard',
    includeEnvironments: typeof environmentsSince === 'number',
    enabled: reason === null,
    disabledReason: reason,
    failingSince: sender?.failingSince ?? null,
  };
}

/** The ETag includes the times that change without an update of the webhook row. */
export function webhookEtag({
  modIndex,
  failingSince,
  retryAfter,
  previousSecretUntil,
}: Pick<WebhookView, 'modIndex' | 'failingSince' | 'retryAfter' | 'previousSecretUntil'>): string {
  const times = [failingSince, retryAfter, previousSecretUntil].flatMap((time) => (time ? Date.parse(time) : []));
  return etagOf(modIndex, times.join('_') || null);
}

/** Treats another project's webhook as missing, so that IDs reveal nothing. */
export function requireWebhook(state: StateView, projectId: string, webhookId: string): WebhookEntity {
  const webhook = state.of(webhooks).get(webhookId);
  return webhook?.projectId === projectId ? webhook : reject('webhook-not-found');
}

export function requireBelowWebhookLimit(state: StateView, projectId: string): void {
  const count = [...state.of(webhooks).list('byProject', [projectId])].length;
  if (count >= maxWebhooksPerProject)
    reject('too-many-webhooks', `A project has at most ${maxWebhooksPerProject} webhooks.`);
}

export function requireEnabled(state: StateView, webhook: WebhookEntity): void {
  const { enabled, disabledReason } = viewOf(state, webhook);
  if (!enabled) reject('webhook-disabled', `The webhook sends nothing now: ${disabledReason}.`);
}

/**
 * Returns the end of the receiver's Retry-After pause, or null if there is none. Updating the webhook ends the pause,
 * because the receiver may have been replaced or fixed.
 */
export function pauseOf(state: StateView, webhookId: string): string | null {
  const [webhook, sender] = [state.of(webhooks).get(webhookId), state.of(webhookSenders).get(webhookId)];
  return webhook && sender && sender.modIndex > webhook.modIndex ? (sender.pausedUntil ?? null) : null;
}

/** Returns the webhook's deliveries in log order. */
export const deliveriesOf = (state: StateView, webhookId: string): readonly WebhookDeliveryEntity[] =>
  [...state.of(webhookDeliveries).list('byWebhook', [webhookId])].sort((a, b) => a.index - b.index);

export const isPending = ({ nextAttemptAt }: Pick<WebhookDeliveryEntity, 'nextAttemptAt'>): boolean =>
  nextAttemptAt !== null;

/** Keeps only the most recent successful deliveries. */
export function pruneDelivered(state: WritableState, webhookId: string): void {
  const delivered = deliveriesOf(state, webhookId).filter((delivery) => !isPending(delivery));
  for (const { index } of delivered.slice(0, Math.max(0, delivered.length - maxRetainedDeliveries)))
    state.of(webhookDeliveries).delete(webhookId, String(index));
}

export const webhookSubject = ({
  webhookId,
  projectId,
}: {
  readonly webhookId: string;
  readonly projectId: string;
}) => ({
  type: 'webhook',
  id: webhookId,
  projectId,
});

/** Returns the host of a normalized URL. Only the host may be logged, because the path can contain a credential. */
export const hostOf = (url: string): string => url.split('/')[2] ?? '';
