import { aConsensus } from '../../../../test/support/storage/consensus';
import { aMachineWithMembers } from '../../../../test/support/access/members';
import { createWebhook } from './commands/create-webhook.command';
import { disableWebhook } from './commands/disable-webhook.command';
import { recordWebhookProgress } from './commands/record-webhook-progress.command';
import { rotateWebhookSecret } from './commands/rotate-webhook-secret.command';
import { testWebhook } from './commands/test-webhook.command';
import { updateWebhook } from './commands/update-webhook.command';
import { WebhookDeliveriesService } from './webhook-deliveries.service';
import type { WebhookBodies } from './webhook-bodies';
import type { WebhookHistory } from './webhook-history';
import { WebhookMessageIds } from './webhook-message-ids';
import type { WebhookTargets } from './webhook-targets';
import type { WebhookUrls } from './webhook-urls';
import { webhookEtag } from './webhook.rules';
import { webhooksFeature } from './webhooks.feature';
import { WebhooksService } from './webhooks.service';

const [target, asAdam] = [{ projectId: 'shop', webhookId: 'hook' }, { actor: 'adam' }];
const settings = { url: 'https://hooks.example.com/', description: null, secret: 'secret', events: ['config.changed'] };

it('shows no next attempt for a pending delivery while the webhook is disabled', () => {
  const machine = aMachineWithMembers(webhooksFeature);
  const { consensus } = aConsensus(machine);
  const deliveries = new WebhookDeliveriesService(
    consensus,
    { of: () => 'delivery' } as unknown as WebhookMessageIds,
    {} as WebhookHistory,
    {} as WebhookBodies,
    {} as WebhookUrls,
  );
  machine.run(createWebhook, { ...target, ...settings }, asAdam);
  machine.run(testWebhook, target, asAdam);
  const listed = () => deliveries.list('shop', 'hook', { limit: 10 }).items;
  expect(listed()).toMatchObject([{ status: 'waiting', nextAttemptAt: expect.any(String) }]);
  machine.run(disableWebhook, { ...target, reason: 'gone' });
  expect(listed()).toMatchObject([{ status: 'waiting', nextAttemptAt: null }]);
  machine.run(updateWebhook, { ...target, enabled: true, ifMatch: null }, asAdam);
  expect(listed()).toMatchObject([{ status: 'waiting', nextAttemptAt: expect.any(String) }]);
});

it("shows a receiver's hold and the previous secret while they last, and changes the ETag when they end", () => {
  const machine = aMachineWithMembers(webhooksFeature);
  const { consensus } = aConsensus(machine);
  const urls = { toDisplayUrl: () => settings.url } as unknown as WebhookUrls;
  const service = new WebhooksService(consensus, {} as WebhookTargets, urls, { maxResponseBytes: Infinity });
  const at = Date.now();
  const inHours = (hours: number): string => new Date(at + hours * 3_600_000).toISOString();
  machine.run(createWebhook, { ...target, ...settings }, { ...asAdam, at });
  machine.run(rotateWebhookSecret, { ...target, secret: 'new', ifMatch: null }, { ...asAdam, at });
  const progress = { webhookId: 'hook', position: 0, failingSince: null, pausedUntil: inHours(1), deliveries: [] };
  machine.run(recordWebhookProgress, { webhooks: [progress] }, { at });
  const views = [0, 2, 25].map((hours) => {
    Object.defineProperty(consensus, 'now', { value: Date.parse(inHours(hours)), configurable: true });
    return service.get('shop', 'hook');
  });
  expect(views.map(({ retryAfter, previousSecretUntil }) => [retryAfter, previousSecretUntil])).toEqual([
    [inHours(1), inHours(24)],
    [undefined, inHours(24)],
    [undefined, undefined],
  ]);
  expect(new Set(views.map(webhookEtag)).size).toBe(3);
});
