import { aConsensus } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers } from '../../../../../test/support/access/members';
import { createWebhook } from './commands/create-webhook.command';
import { disableWebhook } from './commands/disable-webhook.command';
import { testWebhook } from './commands/test-webhook.command';
import { updateWebhook } from './commands/update-webhook.command';
import { WebhookDeliveriesService } from './webhook-deliveries.service';
import type { WebhookBodies } from './webhook-bodies';
import type { WebhookHistory } from './webhook-history';
import { WebhookMessageIds } from './webhook-message-ids';
import type { WebhookUrls } from './webhook-urls';
import { webhooksFeature } from './webhooks.feature';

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
  const [target, asAdam] = [{ projectId: 'shop', webhookId: 'hook' }, { actor: 'adam' }];
  const settings = {
    url: 'https://hooks.example.com/',
    description: null,
    secret: 'secret',
    events: ['config.changed'],
  };
  machine.run(createWebhook, { ...target, ...settings }, asAdam);
  machine.run(testWebhook, target, asAdam);
  const listed = () => deliveries.list('shop', 'hook', { limit: 10 }).items;
  expect(listed()).toMatchObject([{ status: 'waiting', nextAttemptAt: expect.any(String) }]);
  machine.run(disableWebhook, { ...target, reason: 'gone' });
  expect(listed()).toMatchObject([{ status: 'waiting', nextAttemptAt: null }]);
  machine.run(updateWebhook, { ...target, enabled: true, ifMatch: null }, asAdam);
  expect(listed()).toMatchObject([{ status: 'waiting', nextAttemptAt: expect.any(String) }]);
});
