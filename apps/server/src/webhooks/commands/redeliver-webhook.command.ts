import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../storage/consensus/command';
import { projectRole } from '../../access/roles/roles.permissions';
import type { WebhookDeliveryEntity } from '../webhook-delivery.entity';
import { deliveryRequested } from '../webhook.events';
import {
  deliveriesOf,
  isPending,
  maxPendingDeliveries,
  requireEnabled,
  requireWebhook,
  webhookSubject,
} from '../webhook.rules';
import { webhookDeliveries } from '../webhooks.table';

export interface RedeliverWebhook {
  readonly projectId: string;
  readonly webhookId: string;
  /** Log index of the event. */
  readonly index: number;
}

export const redeliverWebhook = defineCommand<RedeliverWebhook, WebhookDeliveryEntity>({
  type: 'webhook.redeliver',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId, index }, { index: modIndex, at }) {
    requireEnabled(state, requireWebhook(state, projectId, webhookId));
    const deliveries = state.of(webhookDeliveries);
    const current = deliveries.get(webhookId, String(index)) ?? reject('delivery-not-found');
    if (!isPending(current) && deliveriesOf(state, webhookId).filter(isPending).length >= maxPendingDeliveries)
      reject('webhook-busy', `${maxPendingDeliveries} deliveries wait for another attempt.`);
    const delivery = deliveries.put({ ...current, attempts: 0, nextAttemptAt: at, modIndex });
    state.emit(deliveryRequested({ webhookId, index }));
    return delivery;
  },
  audit: (payload) => ({
    subject: webhookSubject(payload),
    summary: `send the event of index ${payload.index} to the webhook again`,
  }),
});
