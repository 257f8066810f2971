import { join } from 'node:path';
import { Webhook } from 'standardwebhooks';
import { recordedUsers } from '../released/recorded-users';
import { Release } from '../released/release';
import { releaseNames } from '../released/release-names';
import { ApiClient } from '../support/api-client';
import { NodeProcess } from '../support/node-process';
import { temporaryDirectory } from '../support/postgres-directory';
import type { ReceivedDelivery } from '../support/webhook-receiver';
import { WebhookReceiver } from '../support/webhook-receiver';

const withWebhooks = releaseNames.map((name) => new Release(name)).filter(({ webhooks }) => webhooks.length > 0);

/** Verifies the signature manually, because the library rejects old timestamps and the node's clock is in the past. */
function isSignedWith(secret: string, { id, headers, body }: ReceivedDelivery): boolean {
  const signedAt = new Date(Number(headers['webhook-timestamp']) * 1000);
  return String(headers['webhook-signature'])
    .split(' ')
    .includes(new Webhook(secret).sign(id, signedAt, body));
}

describe.each(withWebhooks)('a webhook stored by release $name', (release) => {
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  let receiver: WebhookReceiver | undefined;
  afterAll(async () => {
    await node?.kill();
    await receiver?.stop();
    directory.remove();
  });

  it('keeps delivering, signed with the secrets that its receiver already has', async () => {
    const dataDir = join(directory.path, 'data');
    release.unpackTo(dataDir);
    receiver = await WebhookReceiver.start();
    // Keep the stored addresses blocked, so that nothing is sent to whatever now uses their ports.
    node = await NodeProcess.on(dataDir, { ...release.variables, WEBHOOK_ALLOWED_HOSTS: 'localhost' });
    await node.start();
    const admin = new ApiClient(node.url);
    await admin.logIn(recordedUsers.admin.email, recordedUsers.admin.password);
    const [webhook] = release.webhooks;
    if (!webhook) throw new Error('the release stored no webhook');
    const path = `/v1/projects/${webhook.projectId}/webhooks/${webhook.id}`;
    await admin.call('PATCH', path, { url: receiver.url.replace('127.0.0.1', 'localhost') });
    await admin.call('POST', `${path}/test`);
    const received = await receiver.waitFor('the test', ({ event }) => event.type === 'webhook.test');
    expect(webhook.secrets.length).toBe(2);
    for (const secret of webhook.secrets) expect(isSignedWith(secret, received)).toBe(true);
  });
});
