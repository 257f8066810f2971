import { eventually } from '../../support/common/eventually';
import { RolloutHolder } from '../../support/safety/rollout-holder';
import type { SeededBasics } from './basics';
import { open } from './change-requests';
import type { Seeder } from './seeder';
import { patch } from './value-changes';

interface Rollout {
  readonly state: string;
  readonly apps: readonly unknown[];
}

const stagesOf = (seconds: number) => [50, 100].map((percent) => ({ percent, seconds }));
const weekSeconds = 7 * 24 * 3_600;
const checks = [{ name: 'errors', query: 'sum(errors{pod=~"$holders"})', max: 0.05 }];

const noFailures = { with: 0, without: 0, after: 0 };

/** Seeds a rollout in every state, and safeguards. Needs a Prometheus that finds every check good. */
export async function seedRollouts(seeder: Seeder, { olga, anything }: SeededBasics) {
  const { admin } = seeder;
  const { id: fleet, apiKey } = await seeder.project('fleet');
  await seeder.grant(fleet, olga, 'viewer');
  await seeder.change('PUT', `/v1/projects/${fleet}/secrets/token`, { value: 'for the candidate' });
  const keys = [
    'unstaged',
    'finished',
    'finished-early',
    'rejected',
    'halted',
    'compared',
    'failing',
    'paused',
    'running',
  ];
  for (const key of keys) await seeder.create(fleet, key, anything, { limit: 1 });

  const rollouts: string[] = [];
  const start = async (key: string, fields: object = {}, value: unknown = 2): Promise<string> => {
    const items = [patch(fleet, key, '/limit', value)];
    const { id, hash } = await open(admin, `Roll out ${key}`, { items, stages: stagesOf(weekSeconds), ...fields });
    await admin.call('POST', '/v1/rollouts', { requestId: id, hash, unstaged: key === 'unstaged' });
    rollouts.push(id);
    return id;
  };
  const control = (id: string, action: string) => admin.call('POST', `/v1/rollouts/${id}/${action}`, { note: action });
  const until = (id: string, isReached: (rollout: Rollout) => boolean) =>
    eventually(async (seen) => isReached(seen(await admin.call<Rollout>('GET', `/v1/rollouts/${id}`))));

  await start('unstaged');
  const holders = await Promise.all(
    ['a', 'б'].map((instance) => RolloutHolder.connect(admin.url, apiKey, { instance, group: 'eu' })),
  );
  await until(await start('finished', { stages: stagesOf(1) }), ({ state }) => state === 'finished');
  await control(await start('finished-early', { checks }), 'finish');
  const halted = await start('halted', { checks });
  for (const action of ['pause', 'resume', 'halt']) await control(halted, action);

  for (const holder of holders) holder.failures = noFailures;
  await until(await start('compared', { stages: stagesOf(2) }), ({ state }) => state === 'finished');
  const failing = await start('failing', { stages: stagesOf(50) });
  const failingHolder = await eventually(() => holders.find(({ held }) => held?.id === failing));
  failingHolder.failures = { ...noFailures, with: 10 };
  await until(failing, ({ state }) => state === 'halted');
  for (const holder of holders) holder.failures = undefined;

  const rejected = await start('rejected');
  await (await eventually(() => holders.find(({ held }) => held?.id === rejected))).reject('The limit is too high.');
  await until(rejected, ({ state }) => state === 'halted');

  // A rollout without picked instances waits for its stage to end. A silent instance would halt it during a replay.
  const active = [await start('paused'), await start('running', {}, { $secret: 'token' })];
  await control(active[0] ?? '', 'pause');
  await Promise.all(holders.map((holder) => holder.leave()));
  for (const id of active) await until(id, ({ apps }) => apps.length === 0);
  await admin.call('PUT', `/v1/projects/${fleet}/safeguards`, { stages: stagesOf(600), checks, sizeGuard: true });
  return { projectId: fleet, rollouts, apiKey: { apiKey, configs: ['finished', 'running'] } };
}
