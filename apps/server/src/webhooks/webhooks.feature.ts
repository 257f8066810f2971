import type { Feature } from '../storage/consensus/command.registry';
import { createWebhookV1, createWebhook, createWebhookV3 } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { hardDeleteWebhook } from './commands/hard-delete-webhook.command';
import { disableWebhook } from './commands/disable-webhook.command';
import { encryptWebhookUrls } from './commands/encrypt-webhook-urls.command';
import { recordWebhookProgressV1, recordWebhookProgress } from './commands/record-webhook-progress.command';
import { redeliverWebhook } from './commands/redeliver-webhook.command';
import { removeWebhook } from './commands/remove-webhook.command';
import { restoreWebhook } from './commands/restore-webhook.command';
import { rotateWebhookSecret } from './commands/rotate-webhook-secret.command';
import { testWebhook } from './commands/test-webhook.command';
import { updateWebhookV1, updateWebhook, updateWebhookV3 } from './commands/update-webhook.command';
import { encryptedUrls } from './stored-url';
import { hostOf } from './webhook.rules';
import {
  deliveryOfWebhook,
  senderOfWebhook,
  webhookDeliveries,
  webhookOfProject,
  webhookSenders,
  webhooks,
} from './webhooks.table';

export const webhooksFeature: Feature = {
  tables: [webhooks, webhookSenders, webhookDeliveries],
  commands: [
    createWebhookV1,
    createWebhook,
    createWebhookV3,
    updateWebhookV1,
    updateWebhook,
    updateWebhookV3,
    hardDeleteWebhook,
    deleteWebhook,
    restoreWebhook,
    removeWebhook,
    rotateWebhookSecret,
    testWebhook,
    redeliverWebhook,
    disableWebhook,
    recordWebhookProgressV1,
    recordWebhookProgress,
    encryptWebhookUrls,
  ],
  encrypted: [encryptedUrls],
  references: [webhookOfProject, senderOfWebhook, deliveryOfWebhook],
  subjects: {
    // Only the host, because the rest of the URL may be secret.
    webhook: (state, webhookId) => {
      const webhook = state.of(webhooks).get(webhookId);
      return webhook && hostOf(webhook.url);
    },
  },
  tags: { Webhooks: 'Notify other systems of changes, in the Standard Webhooks format.' },
  module: async () => (await import('./webhooks.module.js')).WebhooksModule,
};
