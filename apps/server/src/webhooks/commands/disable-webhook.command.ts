import { reject } from '../../common/problems/rejected';
import { defineCommand, theSystem } from '../../storage/consensus/command';
import { stampChange } from '../../storage/consensus/stamp';
import { requireWebhook, webhookSubject } from '../webhook.rules';
import { webhooks } from '../webhooks.table';

export interface DisableWebhook {
  readonly projectId: string;
  readonly webhookId: string;
  readonly reason: 'gone' | 'failing';
}

/** The wording of each reason in the audit log. It is part of the state hash and must not change. */
const auditReasons = {
  gone: 'its receiver answered 410 Gone',
  failing: 'nothing has got through for five days',
} as const;

/** Proposed by the leader when the receiver returns 410 Gone or keeps failing. */
export const disableWebhook = defineCommand<DisableWebhook, null>({
  type: 'webhook.disable',
  version: 1,
  since: 2,
  requires: theSystem,
  apply(state, { projectId, webhookId, reason }, context) {
    const webhook = requireWebhook(state, projectId, webhookId);
    if (webhook.disabledReason !== null) reject('webhook-disabled');
    state.of(webhooks).put({ ...webhook, disabledReason: reason, ...stampChange(context) });
    return null;
  },
  audit: (payload) => ({
    subject: webhookSubject(payload),
    summary: `disable webhook, because ${auditReasons[payload.reason]}`,
  }),
});
