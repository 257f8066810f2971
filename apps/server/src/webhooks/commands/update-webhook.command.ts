import { checkIfMatch, type Precondition } from '../../common/http/precondition';
import { type AuditNote, defineCommand } from '../../storage/consensus/command';
import { stampChange } from '../../storage/consensus/stamp';
import { projectRole } from '../../access/roles/roles.permissions';
import { hostOf, requireWebhook, type WebhookRow, webhookSubject } from '../webhook.rules';
import { applyV2Settings, type V2Settings } from '../webhook-settings.rules';
import { webhookSenders, webhooks } from '../webhooks.table';

/** Omitted fields are left unchanged. */
export interface UpdateWebhookV1 {
  readonly projectId: string;
  readonly webhookId: string;
  readonly url?: string;
  readonly description?: string | null;
  readonly events?: readonly string[];
  readonly enabled?: boolean;
  readonly ifMatch: Precondition['ifMatch'];
}

export type UpdateWebhook = UpdateWebhookV1 & V2Settings;

/** Version 1 of the command, without `format` and `includeEnvironments`. */
export const updateWebhookV1 = defineCommand<UpdateWebhookV1, WebhookRow>({
  type: 'webhook.update',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId, url, description, events, enabled, ifMatch }, context) {
    const webhook = requireWebhook(state, projectId, webhookId);
    checkIfMatch(webhook, ifMatch);
    const sender = state.of(webhookSenders).get(webhookId);
    // Any change may have fixed the webhook, so reset its failure timer.
    if (sender) state.of(webhookSenders).put({ ...sender, failingSince: null, modIndex: context.index });
    return state.of(webhooks).put({
      ...webhook,
      ...(url !== undefined && { url }),
      ...(description !== undefined && { description }),
      ...(events !== undefined && { events: events.join() }),
      ...(enabled !== undefined && { disabledReason: enabled ? null : (webhook.disabledReason ?? 'paused') }),
      ...stampChange(context),
    });
  },
  audit: (payload) => describeUpdate(payload, []),
});

export const updateWebhook = defineCommand<UpdateWebhook, WebhookRow>({
  ...updateWebhookV1,
  version: 2,
  since: 3,
  apply: (state, payload, context) =>
    applyV2Settings(state, updateWebhookV1.apply(state, payload, context), payload, context),
  audit(payload) {
    const { format, includeEnvironments } = payload;
    return describeUpdate(payload, [
      format !== undefined && `format to ${format}`,
      includeEnvironments !== undefined && `${includeEnvironments ? 'with' : 'without'} environments`,
    ]);
  },
});

/** Like version 2, but `format` may be `teams`. */
export const updateWebhookV3 = defineCommand({ ...updateWebhook, version: 3, since: 6 });

function describeUpdate(payload: UpdateWebhookV1, extraChanges: readonly (string | false)[]): AuditNote {
  const { url, description, events, enabled } = payload;
  const changes = [
    url !== undefined && `host to ${hostOf(url)}`,
    description !== undefined && 'description',
    events !== undefined && `events to ${events.join(' and ')}`,
    enabled !== undefined && (enabled ? 'to enabled' : 'to disabled'),
    ...extraChanges,
  ].filter((change) => change !== false);
  return { subject: webhookSubject(payload), summary: `change webhook: ${changes.join(', ') || 'nothing'}` };
}
