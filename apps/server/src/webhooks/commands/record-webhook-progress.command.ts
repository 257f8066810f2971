import { defineCommand, theSystem } from '../../storage/consensus/command';
import type { WebhookDeliveryEntity } from '../webhook-delivery.entity';
import { pruneDelivered } from '../webhook.rules';
import { webhookDeliveries, webhookSenders } from '../webhooks.table';

export interface WebhookProgress {
  readonly webhookId: string;
  /** Every event up to this log index has been delivered or is waiting for a retry. */
  readonly position: number;
  readonly failingSince: string | null;
  /** The receiver asked for no requests until this time (Retry-After). */
  readonly pausedUntil?: string | null;
  /** The deliveries attempted since the last command. */
  readonly deliveries: readonly Omit<WebhookDeliveryEntity, 'webhookId' | 'modIndex'>[];
}

export interface RecordWebhookProgress {
  readonly webhooks: readonly WebhookProgress[];
}

/** Version 1 of the command, without `pausedUntil` and `lastDurationMs`. */
export const recordWebhookProgressV1 = defineCommand<RecordWebhookProgress, null>({
  type: 'webhook.note-progress',
  version: 1,
  since: 2,
  requires: theSystem,
  apply(state, { webhooks }, { index: modIndex }) {
    const senders = state.of(webhookSenders);
    for (const { webhookId, position, failingSince, deliveries } of webhooks) {
      const sender = senders.get(webhookId);
      if (!sender) continue;
      senders.put({ ...sender, position: Math.max(sender.position, position), failingSince, modIndex });
      for (const delivery of deliveries) state.of(webhookDeliveries).put({ webhookId, ...delivery, modIndex });
      pruneDelivered(state, webhookId);
    }
    return null;
  },
  isAudited: false,
  audit: () => ({ subject: { type: 'webhook', id: '' }, summary: 'note the progress of webhooks' }),
});

/**
 * Records where the next leader must continue delivering. A deposed leader may still report older attempts. Such a
 * report can cause duplicate deliveries but no loss, because the position never decreases and is stored together with
 * the pending deliveries before that position.
 */
export const recordWebhookProgress = defineCommand<RecordWebhookProgress, null>({
  ...recordWebhookProgressV1,
  version: 2,
  since: 3,
  apply(state, payload, context) {
    recordWebhookProgressV1.apply(state, payload, context);
    const senders = state.of(webhookSenders);
    for (const { webhookId, pausedUntil = null } of payload.webhooks) {
      const sender = senders.get(webhookId);
      if (sender) senders.put({ ...sender, pausedUntil });
    }
    return null;
  },
});
