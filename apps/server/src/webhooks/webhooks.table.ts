import { deletedWith, defineTable, stamps } from '../storage/consensus/state/table-definition';
import { deletedWithProject } from '../access/projects/projects.table';
import { WebhookDeliveryEntity } from './webhook-delivery.entity';
import { WebhookSenderEntity } from './webhook-sender.entity';
import { WebhookEntity } from './webhook.entity';

export const webhooks = defineTable<WebhookEntity>()({
  name: 'webhooks',
  entity: WebhookEntity,
  originalColumns: ['id', 'projectId', 'url', 'description', 'events', 'disabledReason', ...stamps],
  key: ['id'],
  indexes: { byProject: ['projectId'] },
  isRestorable: true,
});

/**
 * These rows belong to one cluster, like its membership, and are not backed up. Backups therefore contain no signing
 * secrets, and a copy of the cluster sends nothing.
 */
export const webhookSenders = defineTable<WebhookSenderEntity>()({
  name: 'webhook_senders',
  entity: WebhookSenderEntity,
  originalColumns: [
    'webhookId',
    'secret',
    'previousSecret',
    'previousSecretUntil',
    'position',
    'failingSince',
    'modIndex',
  ],
  key: ['webhookId'],
  indexes: { byWebhook: ['webhookId'] },
  isHashed: false,
});

export const webhookDeliveries = defineTable<WebhookDeliveryEntity>()({
  name: 'webhook_deliveries',
  entity: WebhookDeliveryEntity,
  originalColumns: [
    'webhookId',
    'index',
    'type',
    'attempts',
    'lastAttemptAt',
    'lastResult',
    'nextAttemptAt',
    'modIndex',
  ],
  key: ['webhookId', 'index'],
  indexes: { byWebhook: ['webhookId'] },
  isHashed: false,
});

export const webhookOfProject = deletedWithProject(webhooks);

const deletedWithWebhook = deletedWith(webhooks, 'byWebhook');

export const senderOfWebhook = deletedWithWebhook(webhookSenders);

export const deliveryOfWebhook = deletedWithWebhook(webhookDeliveries);
