import { checkIfMatch, type Precondition } from '../../common/http/precondition';
import { defineCommand } from '../../storage/consensus/command';
import { projectRole } from '../../access/roles/roles.permissions';
import { requireWebhook, webhookSubject } from '../webhook.rules';
import { webhooks } from '../webhooks.table';

export interface DeleteWebhook {
  readonly projectId: string;
  readonly webhookId: string;
  readonly ifMatch: Precondition['ifMatch'];
}

/** Deletes a webhook permanently. Only logs of older releases contain it. */
export const hardDeleteWebhook = defineCommand<DeleteWebhook, null>({
  type: 'webhook.delete',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId, ifMatch }) {
    checkIfMatch(requireWebhook(state, projectId, webhookId), ifMatch);
    state.of(webhooks).delete(webhookId);
    return null;
  },
  audit: (payload) => ({ subject: webhookSubject(payload), summary: 'delete webhook' }),
});
