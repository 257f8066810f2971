import { etagOf } from '../common/http/etag';
import { reject } from '../common/problems/rejected';
import type { StateView } from '../consensus/state/state';
import type { WritableState } from '../consensus/state/transaction';
import type { WebhookDeliveryEntity } from './webhook-delivery.entity';
import type { DisabledReason, WebhookEntity, WebhookFormat } from './webhook.entity';
import { webhookDeliveries, webhookSenders, webhooks } from './webhooks.table';

/** What a webhook is told of that names no events. Receivers from before there were requests know no others. */
export const usualEventTypes = ['config.changed', 'project.api-key-regenerated', 'webhook.disabled'] as const;
/** Sent only by nodes that know cluster version 4. */
export const securityEventTypes = ['protection.changed', 'protection.lifted', 'secret.rotated'] as const;

/** The events that a webhook can subscribe to. `webhook.test` is sent only on request. */
export const eventTypes = [
  ...usualEventTypes,
  ...(['request.opened', 'request.approved', 'request.rejected', 'request.published'] as const),
  ...(['request.failed', 'request.ended', 'config.emergency'] as const),
  ...securityEventTypes,
] as const;
export type EventType = (typeof eventTypes)[number] | 'webhook.test';

/** The leader holds a connection for each that is being sent to. */
export const mostWebhooks = 20;
/** The most deliveries of a webhook that wait for another attempt. With so many, no new event is sent. */
export const mostWaiting = 100;
export const mostDelivered = 100;

export const secretOverlapMs = 24 * 3_600_000;

/** A webhook without its secret, safe to show, store and publish. */
export type WebhookRow = Pick<WebhookEntity, keyof WebhookEntity>;

export interface WebhookView extends Omit<WebhookRow, 'events' | 'disabledReason' | 'format' | 'environmentsSince'> {
  readonly events: readonly string[];
  readonly format: WebhookFormat;
  readonly includeEnvironments: boolean;
  readonly enabled: boolean;
  /** `restored`: it came with a backup, which holds no secret. */
  readonly disabledReason: DisabledReason | 'restored' | null;
  readonly failingSince: string | null;
}

export function viewOf(state: StateView, row: WebhookRow): WebhookView {
  const { events, disabledReason, format, environmentsSince, ...webhook } = row;
  // Of a deleted webhook it is hidden.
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

/** Includes the failure of the receiver, which is recorded without a change of the webhook. */
export const webhookEtag = ({ modIndex, failingSince }: Pick<WebhookView, 'modIndex' | 'failingSince'>): string =>
  etagOf(modIndex, failingSince && Date.parse(failingSince));

/** Rejects a webhook of another project like a missing one, so that ids reveal nothing. */
export function requireWebhook(state: StateView, projectId: string, webhookId: string): WebhookEntity {
  const webhook = state.of(webhooks).get(webhookId);
  return webhook?.projectId === projectId ? webhook : reject('webhook-not-found');
}

export function requireRoom(state: StateView, projectId: string): void {
  const held = [...state.of(webhooks).list('byProject', [projectId])].length;
  if (held >= mostWebhooks) reject('too-many-webhooks', `A project has at most ${mostWebhooks} webhooks.`);
}

export function requireEnabled(state: StateView, webhook: WebhookEntity): void {
  const { enabled, disabledReason } = viewOf(state, webhook);
  if (!enabled) reject('webhook-disabled', `The webhook sends nothing now: ${disabledReason}.`);
}

/**
 * Until when the receiver wants to be left alone; null if it has not said so. A change of the webhook ends the pause: it
 * may have another receiver, or the same one may have been mended.
 */
export function pauseOf(state: StateView, webhookId: string): string | null {
  const [webhook, sender] = [state.of(webhooks).get(webhookId), state.of(webhookSenders).get(webhookId)];
  return webhook && sender && sender.modIndex > webhook.modIndex ? (sender.pausedUntil ?? null) : null;
}

/** In the order of the log. */
export const deliveriesOf = (state: StateView, webhookId: string): readonly WebhookDeliveryEntity[] =>
  [...state.of(webhookDeliveries).list('byWebhook', [webhookId])].sort((a, b) => a.index - b.index);

export const isWaiting = ({ nextAttemptAt }: Pick<WebhookDeliveryEntity, 'nextAttemptAt'>): boolean =>
  nextAttemptAt !== null;

/** Keeps only the last successful deliveries. */
export function forgetDelivered(state: WritableState, webhookId: string): void {
  const delivered = deliveriesOf(state, webhookId).filter((delivery) => !isWaiting(delivery));
  for (const { index } of delivered.slice(0, Math.max(0, delivered.length - mostDelivered)))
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

/** The part of the URL that may be logged: the path can be a credential. A normalised URL has its host here. */
export const hostOf = (url: string): string => url.split('/')[2] ?? '';
