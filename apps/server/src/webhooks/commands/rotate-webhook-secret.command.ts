import { checkIfMatch, type Precondition } from '../../common/http/precondition';
import { defineCommand } from '../../storage/consensus/command';
import { stampChange } from '../../storage/consensus/stamp';
import { projectRole } from '../../access/roles/roles.permissions';
import { requireWebhook, secretOverlapMs, type WebhookRow, webhookSubject } from '../webhook.rules';
import { webhookSenders, webhooks } from '../webhooks.table';

export interface RotateWebhookSecret {
  readonly projectId: string;
  readonly webhookId: string;
  readonly secret: string;
  readonly ifMatch: Precondition['ifMatch'];
}

export interface RotatedWebhookSecret {
  readonly webhook: WebhookRow;
  /** Messages are signed with both secrets until this time. Null if there was no previous secret. */
  readonly previousSecretUntil: string | null;
}

/**
 * Replaces a webhook's signing secret. A webhook restored from a backup has no row in `webhookSenders`, so this
 * command creates that row, and deliveries start with the next event.
 */
export const rotateWebhookSecret = defineCommand<RotateWebhookSecret, RotatedWebhookSecret>({
  type: 'webhook.rotate-secret',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId, secret, ifMatch }, context) {
    const webhook = requireWebhook(state, projectId, webhookId);
    checkIfMatch(webhook, ifMatch);
    const { index: modIndex, atMs } = context;
    const senders = state.of(webhookSenders);
    const previousSender = senders.get(webhookId);
    const previousSecretUntil = previousSender ? new Date(atMs + secretOverlapMs).toISOString() : null;
    senders.put({
      webhookId,
      position: previousSender?.position ?? modIndex,
      failingSince: null,
      secret,
      previousSecret: previousSender?.secret ?? null,
      previousSecretUntil,
      modIndex,
    });
    return { webhook: state.of(webhooks).put({ ...webhook, ...stampChange(context) }), previousSecretUntil };
  },
  audit: (payload) => ({ subject: webhookSubject(payload), summary: 'rotate the secret of a webhook' }),
});
