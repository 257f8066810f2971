import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { NodeProcess } from '../support/node-process';
import { WebhookReceiver } from '../support/webhook-receiver';
import type { Target } from './http-target';
import { document, json, password, prepare } from './http-target';
import { printTable, quantilesOf } from './load-run';

/**
 * Measures webhook delivery latency, with and without a receiver that never responds. `npm run bench:webhooks [--
 * seconds changes-per-second]`
 */
const [seconds = 10, perSecond = 50] = process.argv.slice(2).map(Number);
const configs = 16;

async function addWebhook({ url, configs: path, authorization }: Target, receiver: WebhookReceiver): Promise<void> {
  const body = JSON.stringify({ url: receiver.url, events: ['config.changed'] });
  const headers = { ...json, authorization };
  const answer = await fetch(`${url}${path.replace(/configs$/, 'webhooks')}`, { method: 'POST', headers, body });
  if (!answer.ok) throw new Error(`${answer.status} ${await answer.text()}`);
}

/** Returns the milliseconds from each change's response to its delivery, for every receiver. */
async function delays(target: Target, receivers: readonly WebhookReceiver[]): Promise<readonly number[]> {
  const { url, configs: path, authorization } = target;
  const answeredAt = new Map<number, number>();
  const told: { readonly index: number; readonly at: number }[] = [];
  for (const receiver of receivers)
    receiver.answer = (response, { event }) => {
      told.push({ index: event.data.index, at: performance.now() });
      response.writeHead(204).end();
    };
  const change = async (n: number): Promise<void> => {
    const headers = { ...json, authorization, 'if-match': '*' };
    const body = JSON.stringify({ content: document(n) });
    const answer = await fetch(`${url}${path}/config-${n % configs}`, { method: 'PUT', headers, body });
    answeredAt.set(((await answer.json()) as { modIndex: number }).modIndex, performance.now());
  };
  const changes: Promise<void>[] = [];
  const from = performance.now();
  for (let n = 0; n < perSecond * seconds; n++) {
    await wait(from + (n * 1_000) / perSecond - performance.now());
    changes.push(change(n));
  }
  await Promise.all(changes);
  const wanted = changes.length * receivers.length;
  for (let patience = 300; told.length < wanted && patience > 0; patience--) await wait(100);
  if (told.length !== wanted) throw new Error(`expected ${wanted} deliveries, but got ${told.length}`);
  return told.map(({ index, at }) => Math.max(0, at - (answeredAt.get(index) ?? Number.NaN)));
}

async function main(): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), 'webhooks-bench-'));
  const variables = { ADMIN_PASSWORD: password, ACCESS_TOKEN_TTL: '1d', WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' };
  const node = await NodeProcess.on(join(directory, 'data'), variables);
  const receivers = await Promise.all([1, 2, 3].map(() => WebhookReceiver.start()));
  const hanging = await WebhookReceiver.start(() => undefined);
  try {
    await node.start();
    const target = await prepare(node, configs);
    for (const receiver of receivers) await addWebhook(target, receiver);
    const without = quantilesOf(await delays(target, receivers));
    await addWebhook(target, hanging);
    const beside = quantilesOf(await delays(target, receivers));
    if (hanging.received.length === 0) throw new Error('the hanging receiver got no delivery');
    printTable(
      ['change to delivery', 'p50 ms', 'p99 ms'],
      [
        ['three receivers', without(0.5).toFixed(0), without(0.99).toFixed(0)],
        ['plus one hanging receiver', beside(0.5).toFixed(0), beside(0.99).toFixed(0)],
      ],
    );
  } finally {
    if (node.isRunning) await node.stop();
    for (const receiver of [...receivers, hanging]) await receiver.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

main().catch((error: unknown) => {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
  process.exit(1);
});
