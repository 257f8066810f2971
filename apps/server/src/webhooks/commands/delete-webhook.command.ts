import { checkIfMatch } from '../../common/http/precondition';
import { defineCommand } from '../../consensus/command';
import { hide } from '../../consensus/deletions/deletion.rules';
import { requireWebhook } from '../webhook.rules';
import { webhooks } from '../webhooks.table';
import type { DeleteWebhook } from './delete-webhook-at-once.command';
import { deleteWebhookAtOnce } from './delete-webhook-at-once.command';

/**
 * Soft-deletes a webhook, which stops its deliveries. `restoreWebhook` can restore it for a day, after which
 * `removeWebhook` purges its rows.
 */
export const deleteWebhook = defineCommand<DeleteWebhook, null>({
  ...deleteWebhookAtOnce,
  version: 2,
  since: 3,
  before: { command: deleteWebhookAtOnce, payload: (payload) => payload },
  apply(state, { projectId, webhookId, ifMatch }, context) {
    const webhook = requireWebhook(state, projectId, webhookId);
    checkIfMatch(webhook, ifMatch);
    hide(state, webhooks, { id: webhookId, name: webhook.url }, context);
    return null;
  },
});
