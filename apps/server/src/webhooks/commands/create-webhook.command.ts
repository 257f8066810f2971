import { defineCommand } from '../../storage/consensus/command';
import { stampCreation } from '../../storage/consensus/stamp';
import { projectRole } from '../../access/roles/roles.permissions';
import { hostOf, requireBelowWebhookLimit, type WebhookRow, webhookSubject } from '../webhook.rules';
import { applyV2Settings, type V2Settings } from '../webhook-settings.rules';
import { webhookSenders, webhooks } from '../webhooks.table';

export interface CreateWebhookV1 {
  readonly projectId: string;
  readonly webhookId: string;
  readonly url: string;
  readonly description: string | null;
  readonly events: readonly string[];
  readonly secret: string;
}

export type CreateWebhook = CreateWebhookV1 & V2Settings;

/** Version 1 of the command, without `format` and `includeEnvironments`. */
export const createWebhookV1 = defineCommand<CreateWebhookV1, WebhookRow>({
  type: 'webhook.create',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  allowsApiTokens: 'manage',
  apply(state, { projectId, webhookId, url, description, events, secret }, context) {
    requireBelowWebhookLimit(state, projectId);
    const stamp = stampCreation(context);
    const fields = { id: webhookId, projectId, url, description, events: events.join(), disabledReason: null };
    const webhook = state.of(webhooks).put({ ...fields, ...stamp });
    const { index } = context;
    const noPreviousSecret = { previousSecret: null, previousSecretUntil: null };
    state
      .of(webhookSenders)
      .put({ webhookId, secret, ...noPreviousSecret, position: index, failingSince: null, modIndex: index });
    return webhook;
  },
  audit: (payload) => ({ subject: webhookSubject(payload), summary: `create webhook to ${hostOf(payload.url)}` }),
});

export const createWebhook = defineCommand<CreateWebhook, WebhookRow>({
  ...createWebhookV1,
  version: 2,
  since: 3,
  apply: (state, payload, context) =>
    applyV2Settings(state, createWebhookV1.apply(state, payload, context), payload, context),
});

/** Like version 2, but `format` may be `teams`. */
export const createWebhookV3 = defineCommand({ ...createWebhook, version: 3, since: 6 });
