import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeProcess } from '../support/node/node-process';
import { WebhookReceiver } from '../support/delivery/webhook-receiver';
import { createBenchDirectory } from './bench-directory';
import { json, password, prepareTarget, sampleConfig, type Target } from './http-target';
import { printTable, quantilesOf } from './load-run';

/**
 * Measures webhook delivery latency, with and without a receiver that never responds. `npm run bench -- webhooks [--
 * seconds changes-per-second]`
 */
const [seconds = 10, perSecond = 50] = process.argv.slice(2).map(Number);
const configs = 16;

async function addWebhook({ url, configs: path, authorization }: Target, receiver: WebhookReceiver): Promise<void> {
  const body = JSON.stringify({ url: receiver.url, events: ['config.changed'] });
  const headers = { ...json, authorization };
  const response = await fetch(`${url}${path.replace(/configs$/, 'webhooks')}`, { method: 'POST', headers, body });
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
}

/** Returns the milliseconds from each change's response to its delivery, for every receiver. */
async function measureDelays(target: Target, receivers: readonly WebhookReceiver[]): Promise<readonly number[]> {
  const { url, configs: path, authorization } = target;
  const respondedAt = new Map<number, number>();
  const deliveries: { readonly index: number; readonly at: number }[] = [];
  for (const receiver of receivers)
    receiver.respond = (response, { event }) => {
      deliveries.push({ index: event.data.index, at: performance.now() });
      response.writeHead(204).end();
    };
  const change = async (n: number): Promise<void> => {
    const headers = { ...json, authorization, 'if-match': '*' };
    // Config N starts as sample N, and an unchanged content would send no event.
    const body = JSON.stringify({ content: sampleConfig(configs + n) });
    const response = await fetch(`${url}${path}/config-${n % configs}`, { method: 'PUT', headers, body });
    respondedAt.set(((await response.json()) as { modIndex: number }).modIndex, performance.now());
  };
  const changes: Promise<void>[] = [];
  const startedAt = performance.now();
  for (let n = 0; n < perSecond * seconds; n++) {
    await wait(startedAt + (n * 1_000) / perSecond - performance.now());
    changes.push(change(n));
  }
  await Promise.all(changes);
  const expected = changes.length * receivers.length;
  for (let retries = 300; deliveries.length < expected && retries > 0; retries--) await wait(100);
  if (deliveries.length !== expected) throw new Error(`expected ${expected} deliveries, but got ${deliveries.length}`);
  return deliveries.map(({ index, at }) => Math.max(0, at - (respondedAt.get(index) ?? Number.NaN)));
}

async function main(): Promise<void> {
  const directory = createBenchDirectory();
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' };
  const node = await NodeProcess.on(join(directory, 'data'), variables);
  const receivers = await Promise.all([1, 2, 3].map(() => WebhookReceiver.start()));
  const hanging = await WebhookReceiver.start(() => undefined);
  try {
    await node.start();
    const target = await prepareTarget(node, configs);
    for (const receiver of receivers) await addWebhook(target, receiver);
    const baseline = quantilesOf(await measureDelays(target, receivers));
    await addWebhook(target, hanging);
    const withHanging = quantilesOf(await measureDelays(target, receivers));
    if (hanging.received.length === 0) throw new Error('the hanging receiver got no delivery');
    printTable(
      ['change to delivery', 'p50 ms', 'p99 ms'],
      [
        ['three receivers', baseline(0.5).toFixed(0), baseline(0.99).toFixed(0)],
        ['plus one hanging receiver', withHanging(0.5).toFixed(0), withHanging(0.99).toFixed(0)],
      ],
    );
  } finally {
    if (node.isRunning) await node.stop();
    for (const receiver of [...receivers, hanging]) await receiver.stop();
  }
}

void main();
