import { aConsensus, aContext } from '../../../../../test/support/storage/consensus';
import { aMachineWithMembers } from '../../../../../test/support/access/members';
import { createWebhook } from './commands/create-webhook.command';
import { disableWebhook } from './commands/disable-webhook.command';
import { testWebhook } from './commands/test-webhook.command';
import { updateWebhook } from './commands/update-webhook.command';
import { WebhookDeliveriesService } from './webhook-deliveries.service';
import type { WebhookBodies } from './webhook-bodies';
import type { WebhookHistory } from './webhook-history';
import { WebhookMessageIds } from './webhook-message-ids';
import type { WebhookTargets } from './webhook-targets';
import type { WebhookUrls } from './webhook-urls';
import { webhooksFeature } from './webhooks.feature';
import { WebhooksService } from './webhooks.service';

const targets = {
  requireAllowedUrl: () => Promise.reject(new Error('unexpected address lookup')),
} as Partial<WebhookTargets> as WebhookTargets;

it('shows no next attempt for a pending delivery while the webhook is disabled', () => {
  const machine = aMachineWithMembers(webhooksFeature);
  machine.state.clusterVersion = 2;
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

describe('webhooks during an upgrade from a release without them', () => {
  const { consensus } = aConsensus(aMachineWithMembers(webhooksFeature));
  const webhooks = new WebhooksService(consensus, targets, {} as WebhookUrls, { maxResponseBytes: 1_000_000 });
  const ids = new WebhookMessageIds(consensus);
  const deliveries = new WebhookDeliveriesService(
    consensus,
    ids,
    {} as WebhookHistory,
    {} as WebhookBodies,
    {} as WebhookUrls,
  );
  const context = aContext({ actorId: 'adam' });
  const page = { limit: 10 };

  it.each<[string, () => unknown]>([
    ['listed', () => webhooks.list('shop', page, context)],
    ['read', () => webhooks.get('shop', 'hook')],
    ['created', () => webhooks.create('shop', { url: 'https://hooks.example.com/' }, context)],
    ['updated', () => webhooks.update('shop', 'hook', { url: 'https://hooks.example.com/' }, context)],
    ['deleted', () => webhooks.delete('shop', 'hook', context)],
    ['restored', () => webhooks.restore('shop', 'hook', context)],
    ['given a new secret', () => webhooks.rotateSecret('shop', 'hook', context)],
    ['tested', () => deliveries.test('shop', 'hook', context)],
    ['queried for deliveries', () => deliveries.list('shop', 'hook', page)],
    ['queried for one delivery', () => deliveries.get('shop', 'hook', 'delivery', context)],
    ['redelivered', () => deliveries.redeliver('shop', 'hook', 'delivery', context)],
  ])('cannot be %s yet', async (_label, call) => {
    await expect((async () => call())()).rejects.toMatchObject({ code: 'cluster-upgrading' });
  });
});
