import { setTimeout as delay } from 'node:timers/promises';
import { reportMs, watchMs } from '../../../apps/server/src/safety/change-health/rule/window.rules';
import { eventually } from '../../support/common/eventually';
import { HealthReporter } from '../../support/safety/health-reporter';
import type { Seeder } from './seeder';
import type { Receivers, SeededWebhook } from './webhooks';

export interface SeededChangeHealth {
  readonly projectId: string;
  /** The log indexes of the watched changes. */
  readonly changes: readonly number[];
  readonly webhook: SeededWebhook;
}

/**
 * Seeds a health window with a harmless change, a change that makes an app fail, and the fix. An open window depends on
 * the clock and could not be replayed, so this takes over ten minutes.
 */
export async function seedChangeHealth(seeder: Seeder, { accepting }: Receivers): Promise<SeededChangeHealth> {
  const { admin } = seeder;
  const { id: projectId, apiKey } = await seeder.project('tram');
  const project = `/v1/projects/${projectId}`;
  const { id: schemaId } = await seeder.schema('tram settings', { type: 'string' });
  for (const key of ['fares', 'signature']) await seeder.create(projectId, key, schemaId, 'first');
  const { id: webhookId, secret } = await admin.call<{ id: string; secret: string }>('POST', `${project}/webhooks`, {
    url: accepting.url,
    events: ['health.worsened', 'health.recovered'],
  });

  const web = await HealthReporter.connect(admin.url, apiKey, { app: 'web', instance: 'a' });
  const mail = await HealthReporter.connect(admin.url, apiKey, { app: 'mail', instance: 'a' });
  web.usedKeys = ['fares'];
  mail.usedKeys = ['signature'];

  const publish = async (key: string, content: string): Promise<number> => {
    const { modIndex } = await seeder.change<{ modIndex: number }>('PUT', `${project}/configs/${key}`, { content });
    await eventually(() => [web, mail].every(({ window }) => window?.change.index === modIndex));
    return modIndex;
  };
  const stateOf = async (index: number): Promise<string | undefined> => {
    type Activity = { items: readonly { health?: { state: string } }[] };
    const { items } = await admin.call<Activity>('GET', `/v1/activity?index=${index}`);
    return items[0]?.health?.state;
  };
  const workUntil = (webResult: 'good' | 'bad', isDone: () => boolean | Promise<boolean>): Promise<true> =>
    eventually(
      String(isDone),
      async () => {
        await delay(reportMs);
        await Promise.all([web.work(reportMs / 1_000, webResult), mail.work(reportMs / 1_000, 'good')]);
        return isDone();
      },
      2 * watchMs,
    );

  const harmless = await publish('signature', 'harmless');
  const harmful = await publish('fares', 'harmful');
  await workUntil('bad', async () => (await stateOf(harmful)) === 'worse');
  const fix = await publish('fares', 'fixed');
  await workUntil('good', () => web.window === null);
  for (const reporter of [web, mail]) {
    await reporter.post('applied', { index: fix, leaving: true });
    reporter.stream.close();
  }

  // The access token is about to expire.
  await admin.logIn();
  const changes = [harmless, harmful, fix];
  const states = (await Promise.all(changes.map(stateOf))).join(', ');
  if (states !== 'no-harm-seen, recovered, failing-before') throw new Error(`the watched changes are ${states}`);

  const deliveries = `${project}/webhooks/${webhookId}/deliveries`;
  const { items } = await admin.call<{ items: readonly { id: string }[] }>('GET', deliveries);
  return { projectId, changes, webhook: { id: webhookId, projectId, secrets: [secret], deliveryId: items[0]?.id } };
}
