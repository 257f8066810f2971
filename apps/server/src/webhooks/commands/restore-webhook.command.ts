import { reject } from '../../common/problems/rejected';
import { defineCommand } from '../../storage/consensus/command';
import { requireRestorable } from '../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import { stampChange } from '../../storage/consensus/stamp';
import { projectRole } from '../../access/roles/roles.permissions';
import { webhookRestored } from '../webhook.events';
import { deliveriesOf, isPending, requireBelowWebhookLimit, type WebhookRow, webhookSubject } from '../webhook.rules';
import { webhookDeliveries, webhookSenders, webhooks } from '../webhooks.table';

export interface RestoreWebhook {
  readonly projectId: string;
  readonly webhookId: string;
}

/**
 * Restores a deleted webhook with its secret. It resumes with the next event. Pending deliveries are dropped, because
 * it is unknown which of them succeeded before the deletion.
 */
export const restoreWebhook = defineCommand<RestoreWebhook, WebhookRow>({
  type: 'webhook.restore',
  version: 1,
  since: 3,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId }, context) {
    const { at, index } = context;
    const missing = 'webhook-not-found';
    const { row } = requireRestorable(state, webhooks, webhookId, { at, missing });
    if (row.projectId !== projectId) reject(missing);
    requireBelowWebhookLimit(state, projectId);
    state.of(deletions).delete(webhookId);
    const sender = state.of(webhookSenders).get(webhookId);
    if (sender) state.of(webhookSenders).put({ ...sender, position: index, failingSince: null, modIndex: index });
    for (const delivery of deliveriesOf(state, webhookId))
      if (isPending(delivery)) state.of(webhookDeliveries).delete(webhookId, String(delivery.index));
    state.emit(webhookRestored({ webhookId }));
    return state.of(webhooks).put({ ...row, ...stampChange(context) });
  },
  audit: (payload) => ({ subject: webhookSubject(payload), summary: 'bring a deleted webhook back' }),
});
