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

export interface TestWebhook {
  readonly projectId: string;
  readonly webhookId: string;
}

/** Schedules a test event. It bypasses the queue, because its purpose is to check whether the receiver works right now. */
export const testWebhook = defineCommand<TestWebhook, WebhookDeliveryEntity>({
  type: 'webhook.test',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId }, { index, at }) {
    requireEnabled(state, requireWebhook(state, projectId, webhookId));
    if (deliveriesOf(state, webhookId).filter(isPending).length >= maxPendingDeliveries)
      reject(
        'webhook-busy',
        `${maxPendingDeliveries} deliveries wait for another attempt. Send one of them again instead.`,
      );
    const delivery = state.of(webhookDeliveries).put({
      webhookId,
      index,
      type: 'webhook.test',
      attempts: 0,
      lastAttemptAt: null,
      lastResult: null,
      nextAttemptAt: at,
      modIndex: index,
    });
    state.emit(deliveryRequested({ webhookId, index }));
    return delivery;
  },
  audit: (payload) => ({ subject: webhookSubject(payload), summary: 'test webhook' }),
});
