import { checkIfMatch } from '../../common/http/precondition';
import { defineCommand } from '../../storage/consensus/command';
import { softDelete } from '../../storage/consensus/deletions/deletion.rules';
import { requireWebhook } from '../webhook.rules';
import { webhooks } from '../webhooks.table';
import { type DeleteWebhook, hardDeleteWebhook } from './hard-delete-webhook.command';

/**
 * Soft-deletes a webhook, which stops its deliveries. `restoreWebhook` can restore it for a day, after which
 * `removeWebhook` purges its rows.
 */
export const deleteWebhook = defineCommand<DeleteWebhook, null>({
  ...hardDeleteWebhook,
  version: 2,
  since: 3,
  apply(state, { projectId, webhookId, ifMatch }, context) {
    const webhook = requireWebhook(state, projectId, webhookId);
    checkIfMatch(webhook, ifMatch);
    softDelete(state, webhooks, { id: webhookId, name: webhook.url }, context);
    return null;
  },
});
