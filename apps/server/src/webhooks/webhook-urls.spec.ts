import { aConsensus } from '../../../../test/support/storage/consensus';
import { secretsOf } from '../../../../test/support/content/secret-services';
import { aMachineWithMembers } from '../../../../test/support/access/members';
import { deletions } from '../storage/consensus/deletions/deletions.table';
import type { LeaderTasks } from '../storage/consensus/leader-tasks';
import { KeyInventory } from '../storage/encryption/key-inventory';
import { createWebhook } from './commands/create-webhook.command';
import { deleteWebhook } from './commands/delete-webhook.command';
import { encryptWebhookUrls } from './commands/encrypt-webhook-urls.command';
import { updateWebhook } from './commands/update-webhook.command';
import type { WebhookTargets } from './webhook-targets';
import { WebhookUrls } from './webhook-urls';
import type { WebhookEntity } from './webhook.entity';
import { webhooksFeature } from './webhooks.feature';
import { WebhooksService } from './webhooks.service';
import { webhooks } from './webhooks.table';

const url = 'https://chat.example.com/hooks/credential';
const [oldKey, newKey] = [`old:${'o'.repeat(32)}`, `new:${'n'.repeat(32)}`];
const asAdmin = { actor: 'adam' };
const chat = { projectId: 'shop', webhookId: 'chat', ifMatch: null };

/** A cluster with a chat webhook and a standard one, both stored in plaintext as in release 0.3.0. */
function aCluster() {
  const machine = aMachineWithMembers(webhooksFeature);
  const { consensus, events } = aConsensus(machine);
  const settings = { projectId: 'shop', url, description: null, secret: 'secret', events: ['config.changed'] };
  machine.run(createWebhook, { ...settings, webhookId: 'chat', format: 'slack' }, asAdmin);
  machine.run(createWebhook, { ...settings, webhookId: 'standard' }, asAdmin);
  const nodeWith = (keys: string) => {
    const { keyring } = secretsOf(consensus, events, keys);
    const urls = new WebhookUrls(consensus, {} as LeaderTasks, keyring);
    const targets = { requireAllowedUrl: (text: string) => Promise.resolve(text) } as WebhookTargets;
    return { keyring, urls, service: new WebhooksService(consensus, targets, urls, { maxResponseBytes: 1_000_000 }) };
  };
  const stored = (id = 'chat') => machine.state.withDeleted(webhooks).get(id) as WebhookEntity;
  return { machine, nodeWith, stored };
}

describe('the URL of a chat webhook', () => {
  it('is encrypted by the leader once, and again after each key rotation', async () => {
    const { machine, nodeWith, stored } = aCluster();
    await nodeWith(oldKey).urls.perform();
    expect(stored().url).toMatch(/^https:\/\/chat\.example\.com\/#old~/);
    expect(stored('standard').url).toBe(url);
    const { index } = machine;
    await nodeWith(oldKey).urls.perform();
    expect(machine.index).toBe(index);
    await nodeWith(`${newKey},${oldKey}`).urls.perform();
    expect(nodeWith(newKey).service.get('shop', 'chat').url).toBe(url);
  });

  it('is also encrypted in the deletion record', async () => {
    const { machine, nodeWith, stored } = aCluster();
    machine.run(deleteWebhook, chat, asAdmin);
    await nodeWith(oldKey).urls.perform();
    expect(JSON.stringify([stored(), machine.state.of(deletions).get('chat')])).not.toContain('credential');
  });

  it('stays in plaintext while another node lacks the key', async () => {
    const { nodeWith, stored } = aCluster();
    const { urls, keyring } = nodeWith(oldKey);
    keyring.choice = { refusal: 'Key "old" is missing on node2.' };
    await urls.perform();
    expect([stored().url, urls.encrypt(stored())]).toEqual([url, url]);
  });

  it('is reported as undecryptable, and left intact, by a node without its key', async () => {
    const { machine, nodeWith } = aCluster();
    await nodeWith(oldKey).urls.perform();
    const { urls, service, keyring } = nodeWith(newKey);
    await urls.perform();
    expect(service.get('shop', 'chat').url).toBe('https://chat.example.com/#encrypted');
    const { undecryptable } = await new KeyInventory(webhooksFeature.encrypted ?? [], keyring).scan(machine.state);
    expect(undecryptable).toEqual([{ noun: 'webhook URL', kid: 'old', count: 1 }]);
    expect(nodeWith(oldKey).service.get('shop', 'chat').url).toBe(url);
  });

  it('cannot be decrypted as the URL of another webhook', async () => {
    const { nodeWith, stored } = aCluster();
    const { urls } = nodeWith(oldKey);
    await urls.perform();
    expect(urls.decrypt({ ...stored(), id: 'standard' })).toBeUndefined();
  });

  it('is not overwritten by an encryption that started before a user changed it', () => {
    const { machine, nodeWith, stored } = aCluster();
    const item = { webhookId: 'chat', modIndex: stored().modIndex, url: nodeWith(oldKey).urls.encrypt(stored()) };
    machine.run(updateWebhook, { ...chat, url: `${url}-2` }, asAdmin);
    machine.run(encryptWebhookUrls, { items: [item] });
    expect(stored().url).toBe(`${url}-2`);
  });
});
