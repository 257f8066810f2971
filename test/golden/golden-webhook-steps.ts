import { createWebhookV1 } from '../../apps/server/src/webhooks/commands/create-webhook.command';
import { hardDeleteWebhook } from '../../apps/server/src/webhooks/commands/hard-delete-webhook.command';
import { disableWebhook } from '../../apps/server/src/webhooks/commands/disable-webhook.command';
import {
  recordWebhookProgressV1,
  recordWebhookProgress,
} from '../../apps/server/src/webhooks/commands/record-webhook-progress.command';
import { redeliverWebhook } from '../../apps/server/src/webhooks/commands/redeliver-webhook.command';
import { rotateWebhookSecret } from '../../apps/server/src/webhooks/commands/rotate-webhook-secret.command';
import { testWebhook } from '../../apps/server/src/webhooks/commands/test-webhook.command';
import { updateWebhookV1 } from '../../apps/server/src/webhooks/commands/update-webhook.command';
import { type GoldenStep, step } from './golden-step';

const webhook = (webhookId: string, projectId = 'shop') => ({
  projectId,
  webhookId,
  url: 'https://hooks.example.com/config',
  description: 'Ω',
  secret: `secret of ${webhookId}`,
  events: ['config.changed', 'webhook.disabled'],
});
const target = (webhookId: string) => ({ projectId: 'shop', webhookId });
const [noon, fiveSecondsLater] = ['2026-01-02T12:00:00.000Z', '2026-01-02T12:00:05.000Z'];
const delivery = (index: number, nextAttemptAt: string | null) => ({
  index,
  type: 'config.changed',
  attempts: 1,
  lastAttemptAt: noon,
  lastResult: nextAttemptAt === null ? '204' : 'timeout',
  nextAttemptAt,
});

const progressPausedUntil = (pausedUntil: string | null) => ({
  webhooks: [
    { webhookId: 'first', position: 95, failingSince: noon, pausedUntil, deliveries: [delivery(94, fiveSecondsLater)] },
    { webhookId: 'gone', position: 90, failingSince: null, pausedUntil, deliveries: [] },
  ],
});

export const webhookPauseSteps: readonly GoldenStep[] = [
  step('webhook-progress-paused', recordWebhookProgress, progressPausedUntil(fiveSecondsLater)),
  step('webhook-progress-resumed', recordWebhookProgress, progressPausedUntil(null)),
];

export const webhookSteps: readonly GoldenStep[] = [
  step('webhook', createWebhookV1, webhook('first'), 'root'),
  step('webhook-two', createWebhookV1, webhook('second'), 'root'),
  step('webhook-of-no-project', createWebhookV1, webhook('third', 'gone'), 'root'),
  step('webhook-change', updateWebhookV1, { ...target('first'), events: ['config.changed'], ifMatch: null }, 'root'),
  step('webhook-stale', updateWebhookV1, { ...target('first'), enabled: false, ifMatch: 1 }, 'root'),
  step('webhook-pause', updateWebhookV1, { ...target('second'), enabled: false, ifMatch: null }, 'root'),
  step('webhook-test', testWebhook, target('first'), 'root'),
  step('webhook-test-paused', testWebhook, target('second'), 'root'),
  step('webhook-progress', recordWebhookProgressV1, {
    webhooks: [
      {
        webhookId: 'first',
        position: 90,
        failingSince: noon,
        deliveries: [delivery(88, null), delivery(89, fiveSecondsLater)],
      },
      { webhookId: 'gone', position: 90, failingSince: null, deliveries: [] },
    ],
  }),
  step('webhook-redeliver', redeliverWebhook, { ...target('first'), index: 88 }, 'root'),
  step('webhook-redeliver-unknown', redeliverWebhook, { ...target('first'), index: 1 }, 'root'),
  step('webhook-rotate', rotateWebhookSecret, { ...target('first'), secret: 'next secret', ifMatch: null }, 'root'),
  step('webhook-rotate-missing', rotateWebhookSecret, { ...target('third'), secret: '-', ifMatch: null }, 'root'),
  step('webhook-disable', disableWebhook, { ...target('first'), reason: 'failing' }),
  step('webhook-disable-again', disableWebhook, { ...target('first'), reason: 'gone' }),
  step('webhook-enable', updateWebhookV1, { ...target('first'), enabled: true, ifMatch: null }, 'root'),
  step('webhook-delete-by-editor', hardDeleteWebhook, { ...target('first'), ifMatch: null }, 'bob'),
  step('webhook-delete', hardDeleteWebhook, { ...target('second'), ifMatch: null }, 'root'),
];
