import {
  createWebhookV1,
  createWebhook,
  createWebhookV3,
} from '../../apps/server/src/webhooks/commands/create-webhook.command';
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
import {
  updateWebhookV1,
  updateWebhook,
  updateWebhookV3,
} from '../../apps/server/src/webhooks/commands/update-webhook.command';
import { eventTypes } from '../../apps/server/src/webhooks/webhook.rules';
import { webhookDeliveries, webhooks as webhooksTable } from '../../apps/server/src/webhooks/webhooks.table';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import type { GeneratorContext } from './generator-context';
import { text } from './random-strings';

function pickWebhook(context: GeneratorContext): { readonly projectId: string; readonly webhookId: string } {
  const existing = [...context.state.of(webhooksTable).all()];
  if (existing.length === 0 || context.pick.chance(0.1))
    return { projectId: context.projectId(), webhookId: 'nothing' };
  const { id, projectId } = context.pick.of(existing);
  return { projectId, webhookId: id };
}

const ifMatch = (context: GeneratorContext): number | null =>
  context.pick.chance(0.9) ? null : context.pick.below(100);
const events = (context: GeneratorContext) => eventTypes.slice(context.pick.below(eventTypes.length));
/** A small range, so that deliveries often share an index. */
const index = (context: GeneratorContext): number => 1 + context.pick.below(10);
const timestamp = '2026-01-01T00:00:01.000Z';

const delivery = (context: GeneratorContext) => ({
  index: index(context),
  type: 'config.changed',
  attempts: 1 + context.pick.below(9),
  lastAttemptAt: timestamp,
  lastResult: context.pick.of(['200', 'timeout']),
  nextAttemptAt: context.orNull(() => timestamp),
  ...(context.pick.chance(0.5) && { lastDurationMs: 120 }),
});

const progress = (context: GeneratorContext) => ({
  webhookId: pickWebhook(context).webhookId,
  position: context.pick.below(100),
  failingSince: context.orNull(() => timestamp),
  deliveries: [delivery(context), delivery(context)],
});

const creation = (context: GeneratorContext) => ({
  projectId: context.projectId(),
  webhookId: context.newId('webhook'),
  url: 'https://hooks.example.com/',
  events: events(context),
  description: context.orNull(() => text(context.pick, 'words')),
  secret: context.newId('secret'),
});
const change = (context: GeneratorContext) => ({
  ...pickWebhook(context),
  ifMatch: ifMatch(context),
  ...context.maybe('url', () => 'https://hooks.example.com/other'),
  ...context.maybe('description', () => context.orNull(() => text(context.pick, 'words'))),
  ...context.maybe('events', () => events(context)),
  ...context.maybe('enabled', () => context.pick.chance(0.7)),
});
const newerSettings = (context: GeneratorContext) => ({
  ...context.maybe('format', () => context.pick.of(['standard', 'slack'] as const)),
  ...context.maybe('includeEnvironments', () => context.pick.chance(0.5)),
});

const aWebhook = generatorFor(createWebhookV1, creation);
const aTest = generatorFor(testWebhook, pickWebhook);
const aRedelivery = generatorFor(redeliverWebhook, (context) => {
  const enabled = (webhookId: string) => {
    const webhook = context.state.of(webhooksTable).get(webhookId);
    return webhook?.disabledReason === null ? webhook : undefined;
  };
  const existing = [...context.state.of(webhookDeliveries).all()].filter(({ webhookId }) => enabled(webhookId));
  if (existing.length === 0 || context.pick.chance(0.2)) return { ...pickWebhook(context), index: index(context) };
  const { webhookId, index: at } = context.pick.of(existing);
  return { projectId: enabled(webhookId)?.projectId ?? 'nothing', webhookId, index: at };
});

export const webhookGenerators: readonly ProposalGenerator[] = [
  aWebhook,
  generatorFor(createWebhook, (context) => ({ ...creation(context), ...newerSettings(context) })),
  generatorFor(createWebhookV3, (context) => ({ ...creation(context), format: 'teams' as const })),
  generatorFor(updateWebhookV3, (context) => ({ ...change(context), format: 'teams' as const })),
  generatorFor(updateWebhookV1, change),
  generatorFor(updateWebhook, (context) => ({ ...change(context), ...newerSettings(context) })),
  generatorFor(hardDeleteWebhook, (context) => ({ ...pickWebhook(context), ifMatch: ifMatch(context) })),
  generatorFor(deleteWebhook, (context) => ({ ...pickWebhook(context), ifMatch: ifMatch(context) })),
  generatorFor(restoreWebhook, (context) => {
    const webhookId = context.deletedId('webhooks');
    return {
      webhookId,
      projectId: context.state.withDeleted(webhooksTable).get(webhookId)?.projectId ?? context.projectId(),
    };
  }),
  generatorFor(rotateWebhookSecret, (context) => ({
    ...pickWebhook(context),
    secret: context.newId('secret'),
    ifMatch: ifMatch(context),
  })),
  generatorFor(encryptWebhookUrls, (context) => {
    const webhookId = context.pick.chance(0.5) ? context.deletedId('webhooks') : pickWebhook(context).webhookId;
    const modIndex = ifMatch(context) ?? context.state.withDeleted(webhooksTable).get(webhookId)?.modIndex ?? 0;
    return { items: [{ webhookId, modIndex, url: 'https://hooks.example.com/#a~encrypted' }] };
  }),
  aTest,
  aRedelivery,
  generatorFor(disableWebhook, (context) => ({
    ...pickWebhook(context),
    reason: context.pick.of(['gone', 'failing'] as const),
  })),
  generatorFor(recordWebhookProgressV1, (context) => ({ webhooks: [progress(context), progress(context)] })),
  generatorFor(recordWebhookProgress, (context) => ({
    webhooks: [progress(context), progress(context)].map((one) => ({
      ...one,
      pausedUntil: context.orNull(() => timestamp),
    })),
  })),
];

/**
 * Extra weight for what the other commands depend on: a webhook, a cluster version that supports it, and a delivery.
 */
export const frequentWebhookGenerators: readonly ProposalGenerator[] = [
  aWebhook,
  aTest,
  aRedelivery,
  aRedelivery,
].flatMap((generator) => Array.from({ length: 5 }, () => generator));
