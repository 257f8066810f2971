import { createPlainWebhook, createWebhook } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { deleteWebhook } from '../../apps/server/src/webhooks/commands/delete-webhook.command';
import { deleteWebhookAtOnce } from '../../apps/server/src/webhooks/commands/delete-webhook-at-once.command';
import { disableWebhook } from '../../apps/server/src/webhooks/commands/disable-webhook.command';
import { encryptWebhookUrls } from '../../apps/server/src/webhooks/commands/encrypt-webhook-urls.command';
import {
  noteWebhookPosition,
  noteWebhookProgress,
} from '../../apps/server/src/webhooks/commands/note-webhook-progress.command';
import { redeliverWebhook } from '../../apps/server/src/webhooks/commands/redeliver-webhook.command';
import { restoreWebhook } from '../../apps/server/src/webhooks/commands/restore-webhook.command';
import { rotateWebhookSecret } from '../../apps/server/src/webhooks/commands/rotate-webhook-secret.command';
import { testWebhook } from '../../apps/server/src/webhooks/commands/test-webhook.command';
import { updatePlainWebhook, updateWebhook } from '../../apps/server/src/webhooks/commands/update-webhook.command';
import { webhookFormats } from '../../apps/server/src/webhooks/webhook.entity';
import { eventTypes } from '../../apps/server/src/webhooks/webhook.rules';
import { webhookDeliveries, webhooks as webhooksTable } from '../../apps/server/src/webhooks/webhooks.table';
import type { Maker } from './attempt';
import { makes } from './attempt';
import type { Surroundings } from './surroundings';
import { text } from './texts';

function place(a: Surroundings): { readonly projectId: string; readonly webhookId: string } {
  const held = [...a.state.of(webhooksTable).all()];
  if (held.length === 0 || a.pick.chance(0.1)) return { projectId: a.projectId(), webhookId: 'nothing' };
  const { id, projectId } = a.pick.of(held);
  return { projectId, webhookId: id };
}

const ifMatch = (a: Surroundings): number | null => (a.pick.chance(0.9) ? null : a.pick.below(100));
const events = (a: Surroundings) => eventTypes.slice(a.pick.below(eventTypes.length));
/** A small range, so that deliveries often share an index. */
const index = (a: Surroundings): number => 1 + a.pick.below(10);
const moment = '2026-01-01T00:00:01.000Z';

const delivery = (a: Surroundings) => ({
  ...{ index: index(a), type: 'config.changed', attempts: 1 + a.pick.below(9), lastAttemptAt: moment },
  ...{ lastResult: a.pick.of(['200', 'timeout']), nextAttemptAt: a.orNull(() => moment) },
  ...(a.pick.chance(0.5) && { lastDurationMs: 120 }),
});

const progress = (a: Surroundings) => ({
  ...{ webhookId: place(a).webhookId, position: a.pick.below(100), failingSince: a.orNull(() => moment) },
  deliveries: [delivery(a), delivery(a)],
});

const creation = (a: Surroundings) => ({
  ...{ projectId: a.projectId(), webhookId: a.mint('webhook'), url: 'https://hooks.example.com/', events: events(a) },
  ...{ description: a.orNull(() => text(a.pick, 'words')), secret: a.mint('secret') },
});
const change = (a: Surroundings) => ({
  ...{ ...place(a), ifMatch: ifMatch(a) },
  ...a.maybe('url', () => 'https://hooks.example.com/other'),
  ...a.maybe('description', () => a.orNull(() => text(a.pick, 'words'))),
  ...a.maybe('events', () => events(a)),
  ...a.maybe('enabled', () => a.pick.chance(0.7)),
});
const laterSettings = (a: Surroundings) => ({
  ...a.maybe('format', () => a.pick.of(webhookFormats)),
  ...a.maybe('includeEnvironments', () => a.pick.chance(0.5)),
});

const aWebhook = makes(createPlainWebhook, creation);
const aTest = makes(testWebhook, place);
const aRedelivery = makes(redeliverWebhook, (a) => {
  const enabled = (webhookId: string) => {
    const webhook = a.state.of(webhooksTable).get(webhookId);
    return webhook?.disabledReason === null ? webhook : undefined;
  };
  const held = [...a.state.of(webhookDeliveries).all()].filter(({ webhookId }) => enabled(webhookId));
  if (held.length === 0 || a.pick.chance(0.2)) return { ...place(a), index: index(a) };
  const { webhookId, index: at } = a.pick.of(held);
  return { projectId: enabled(webhookId)?.projectId ?? 'nothing', webhookId, index: at };
});

export const webhooks: readonly Maker[] = [
  aWebhook,
  makes(createWebhook, (a) => ({ ...creation(a), ...laterSettings(a) })),
  makes(updatePlainWebhook, change),
  makes(updateWebhook, (a) => ({ ...change(a), ...laterSettings(a) })),
  makes(deleteWebhookAtOnce, (a) => ({ ...place(a), ifMatch: ifMatch(a) })),
  makes(deleteWebhook, (a) => ({ ...place(a), ifMatch: ifMatch(a) })),
  makes(restoreWebhook, (a) => {
    const webhookId = a.deletedId('webhooks');
    return { webhookId, projectId: a.state.withDeleted(webhooksTable).get(webhookId)?.projectId ?? a.projectId() };
  }),
  makes(rotateWebhookSecret, (a) => ({ ...place(a), secret: a.mint('secret'), ifMatch: ifMatch(a) })),
  makes(encryptWebhookUrls, (a) => {
    const webhookId = a.pick.chance(0.5) ? a.deletedId('webhooks') : place(a).webhookId;
    const modIndex = ifMatch(a) ?? a.state.withDeleted(webhooksTable).get(webhookId)?.modIndex ?? 0;
    return { items: [{ webhookId, modIndex, url: 'https://hooks.example.com/#a~encrypted' }] };
  }),
  aTest,
  aRedelivery,
  makes(disableWebhook, (a) => ({ ...place(a), reason: a.pick.of(['gone', 'failing'] as const) })),
  makes(noteWebhookPosition, (a) => ({ webhooks: [progress(a), progress(a)] })),
  makes(noteWebhookProgress, (a) => ({
    webhooks: [progress(a), progress(a)].map((one) => ({ ...one, pausedUntil: a.orNull(() => moment) })),
  })),
];

/**
 * Extra weight for what the other commands depend on: a webhook, a cluster version that supports it, and a delivery.
 */
export const frequentWebhooks: readonly Maker[] = [aWebhook, aTest, aRedelivery, aRedelivery].flatMap((maker) =>
  Array.from({ length: 5 }, () => maker),
);
