import { defineCommand } from '../../consensus/command';
import { stampCreation } from '../../consensus/stamp';
import { projectRole } from '../../roles/roles.permissions';
import type { WebhookRow } from '../webhook.rules';
import { hostOf, requireRoom, webhookSubject } from '../webhook.rules';
import type { LaterSettings } from '../webhook-settings.rules';
import { putLaterSettings, withoutLaterSettings } from '../webhook-settings.rules';
import { webhookSenders, webhooks } from '../webhooks.table';

export interface CreatePlainWebhook {
  readonly projectId: string;
  readonly webhookId: string;
  readonly url: string;
  readonly description: string | null;
  readonly events: readonly string[];
  readonly secret: string;
}

export type CreateWebhook = CreatePlainWebhook & LaterSettings;

/** Version 1 of the command, without `format` and `includeEnvironments`. */
export const createPlainWebhook = defineCommand<CreatePlainWebhook, WebhookRow>({
  type: 'webhook.create',
  version: 1,
  since: 2,
  requires: projectRole('admin'),
  apply(state, { projectId, webhookId, url, description, events, secret }, context) {
    requireRoom(state, projectId);
    const stamp = stampCreation(context);
    const about = { id: webhookId, projectId, url, description, events: events.join(), disabledReason: null };
    const webhook = state.of(webhooks).put({ ...about, ...stamp });
    const { index } = context;
    const noSecret = { previousSecret: null, previousSecretUntil: null };
    state
      .of(webhookSenders)
      .put({ webhookId, secret, ...noSecret, position: index, failingSince: null, modIndex: index });
    return webhook;
  },
  audit: (payload) => ({ subject: webhookSubject(payload), summary: `create webhook to ${hostOf(payload.url)}` }),
});

export const createWebhook = defineCommand<CreateWebhook, WebhookRow>({
  ...createPlainWebhook,
  version: 2,
  since: 3,
  before: { command: createPlainWebhook, payload: withoutLaterSettings },
  apply: (state, payload, context) =>
    putLaterSettings(state, createPlainWebhook.apply(state, payload, context), payload, context),
});
