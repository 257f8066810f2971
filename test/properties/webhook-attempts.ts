import { createWebhookV1, createWebhook } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { deleteWebhook } from '../../apps/server/src/webhooks/commands/delete-webhook.command';
import { hardDeleteWebhook } from '../../apps/server/src/webhooks/commands/hard-delete-webhook.command';
import { disableWebhook } from '../../apps/server/src/webhooks/commands/disable-webhook.command';
import { encryptWebhookUrls } from '../../apps/server/src/webhooks/commands/encrypt-webhook-urls.command';
import {
  recordWebhookProgressV1,
  recordWebhookProgress,
} from '../../apps/server/src/webhooks/commands/record-webhook-progress.command';
import { redeliverWebhook } from '../../apps/server/src/webhooks/commands/redeliver-webhook.command';
import { restoreWebhook } from '../../apps/server/src/webhooks/commands/restore-webhook.command';
import { rotateWebhookSecret } from '../../apps/server/src/webhooks/commands/rotate-webhook-secret.command';
import { testWebhook } from '../../apps/server/src/webhooks/commands/test-webhook.command';
import { updateWebhookV1, updateWebhook } from '../../apps/server/src/webhooks/commands/update-webhook.command';
import { webhookFormats } from '../../apps/server/src/webhooks/webhook.entity';
import { eventTypes } from '../../apps/server/src/webhooks/webhook.rules';
import { webhookDeliveries, webhooks as webhooksTable } from '../../apps/server/src/webhooks/webhooks.table';
import type { ProposalGenerator } from './attempt';
import { generatorFor } from './attempt';
import type { GeneratorContext } from './generator-context';
import { text } from './texts';

function pickWebhook(a: GeneratorContext): { readonly projectId: string; readonly webhookId: string } {
  const existing = [...a.state.of(webhooksTable).all()];
  if (existing.length === 0 || a.pick.chance(0.1)) return { projectId: a.projectId(), webhookId: 'nothing' };
  const { id, projectId } = a.pick.of(existing);
  return { projectId, webhookId: id };
}

const ifMatch = (a: GeneratorContext): number | null => (a.pick.chance(0.9) ? null : a.pick.below(100));
const events = (a: GeneratorContext) => eventTypes.slice(a.pick.below(eventTypes.length));
/** A small range, so that deliveries often share an index. */
const index = (a: GeneratorContext): number => 1 + a.pick.below(10);
const timestamp = '2026-01-01T00:00:01.000Z';

const delivery = (a: GeneratorContext) => ({
  index: index(a),
  type: 'config.changed',
  attempts: 1 + a.pick.below(9),
  lastAttemptAt: timestamp,
  lastResult: a.pick.of(['200', 'timeout']),
  nextAttemptAt: a.orNull(() => timestamp),
  ...(a.pick.chance(0.5) && { lastDurationMs: 120 }),
});

const progress = (a: GeneratorContext) => ({
  webhookId: pickWebhook(a).webhookId,
  position: a.pick.below(100),
  failingSince: a.orNull(() => timestamp),
  deliveries: [delivery(a), delivery(a)],
});

const creation = (a: GeneratorContext) => ({
  projectId: a.projectId(),
  webhookId: a.newId('webhook'),
  url: 'https://hooks.example.com/',
  events: events(a),
  description: a.orNull(() => text(a.pick, 'words')),
  secret: a.newId('secret'),
});
const change = (a: GeneratorContext) => ({
  ...pickWebhook(a),
  ifMatch: ifMatch(a),
  ...a.maybe('url', () => 'https://hooks.example.com/other'),
  ...a.maybe('description', () => a.orNull(() => text(a.pick, 'words'))),
  ...a.maybe('events', () => events(a)),
  ...a.maybe('enabled', () => a.pick.chance(0.7)),
});
const newerSettings = (a: GeneratorContext) => ({
  ...a.maybe('format', () => a.pick.of(webhookFormats)),
  ...a.maybe('includeEnvironments', () => a.pick.chance(0.5)),
});

const aWebhook = generatorFor(createWebhookV1, creation);
const aTest = generatorFor(testWebhook, pickWebhook);
const aRedelivery = generatorFor(redeliverWebhook, (a) => {
  const enabled = (webhookId: string) => {
    const webhook = a.state.of(webhooksTable).get(webhookId);
    return webhook?.disabledReason === null ? webhook : undefined;
  };
  const existing = [...a.state.of(webhookDeliveries).all()].filter(({ webhookId }) => enabled(webhookId));
  if (existing.length === 0 || a.pick.chance(0.2)) return { ...pickWebhook(a), index: index(a) };
  const { webhookId, index: at } = a.pick.of(existing);
  return { projectId: enabled(webhookId)?.projectId ?? 'nothing', webhookId, index: at };
});

export const webhooks: readonly ProposalGenerator[] = [
  aWebhook,
  generatorFor(createWebhook, (a) => ({ ...creation(a), ...newerSettings(a) })),
  generatorFor(updateWebhookV1, change),
  generatorFor(updateWebhook, (a) => ({ ...change(a), ...newerSettings(a) })),
  generatorFor(hardDeleteWebhook, (a) => ({ ...pickWebhook(a), ifMatch: ifMatch(a) })),
  generatorFor(deleteWebhook, (a) => ({ ...pickWebhook(a), ifMatch: ifMatch(a) })),
  generatorFor(restoreWebhook, (a) => {
    const webhookId = a.deletedId('webhooks');
    return { webhookId, projectId: a.state.withDeleted(webhooksTable).get(webhookId)?.projectId ?? a.projectId() };
  }),
  generatorFor(rotateWebhookSecret, (a) => ({ ...pickWebhook(a), secret: a.newId('secret'), ifMatch: ifMatch(a) })),
  generatorFor(encryptWebhookUrls, (a) => {
    const webhookId = a.pick.chance(0.5) ? a.deletedId('webhooks') : pickWebhook(a).webhookId;
    const modIndex = ifMatch(a) ?? a.state.withDeleted(webhooksTable).get(webhookId)?.modIndex ?? 0;
    return { items: [{ webhookId, modIndex, url: 'https://hooks.example.com/#a~encrypted' }] };
  }),
  aTest,
  aRedelivery,
  generatorFor(disableWebhook, (a) => ({ ...pickWebhook(a), reason: a.pick.of(['gone', 'failing'] as const) })),
  generatorFor(recordWebhookProgressV1, (a) => ({ webhooks: [progress(a), progress(a)] })),
  generatorFor(recordWebhookProgress, (a) => ({
    webhooks: [progress(a), progress(a)].map((one) => ({ ...one, pausedUntil: a.orNull(() => timestamp) })),
  })),
];

/**
 * Extra weight for what the other commands depend on: a webhook, a cluster version that supports it, and a delivery.
 */
export const frequentWebhooks: readonly ProposalGenerator[] = [aWebhook, aTest, aRedelivery, aRedelivery].flatMap(
  (generator) => Array.from({ length: 5 }, () => generator),
);
