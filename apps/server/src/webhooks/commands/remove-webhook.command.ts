import { defineCommand, theSystem } from '../../storage/consensus/command';
import { purgeRow, requireRestoreWindowPassed } from '../../storage/consensus/deletions/deletion.rules';
import { webhooks } from '../webhooks.table';

/** Null if the webhook was already purged with its project. */
type Removal = Readonly<{ projectId: string }> | null;

/** Purges a deleted webhook and its secret once it can no longer be restored. */
export const removeWebhook = defineCommand<{ readonly webhookId: string }, Removal>({
  type: 'webhook.remove',
  version: 1,
  since: 3,
  requires: theSystem,
  apply(state, { webhookId }, { at }) {
    requireRestoreWindowPassed(state, webhooks, webhookId, { at, missing: 'webhook-not-found' });
    const row = purgeRow(state, webhooks, webhookId);
    return row ? { projectId: row.projectId } : null;
  },
  audit: ({ webhookId }, result) => ({
    subject: { type: 'webhook', id: webhookId, projectId: result?.projectId ?? null },
    summary: 'remove a deleted webhook for good',
  }),
});
