import { eventually } from '../../support/common/eventually';
import { RolloutHolder } from '../../support/safety/rollout-holder';
import type { SeededBasics } from './basics';
import { type ChangeRequest, open, untilState } from './change-requests';
import type { CreatedProject, Seeder } from './seeder';
import { patch } from './value-changes';

/**
 * Seeds a config with a secret that is shared with four projects: one links it, one has unlinked it, one has kept its
 * copy, and one lost its share. The owner requires work, and has a finished, a halted and a running rollout.
 */
export async function seedSharedConfigs(seeder: Seeder, { olga, anything }: SeededBasics) {
  const { admin } = seeder;
  const owner = await seeder.project('waterworks');
  const linked = await seeder.project('laundry');
  const unlinked = await seeder.project('fountain');
  const unshared = await seeder.project('car wash');
  const keeper = await seeder.project('ice rink');
  const consumers = [linked, unlinked, unshared, keeper];
  const project = `/v1/projects/${owner.id}`;
  for (const { id } of [linked, keeper]) await seeder.grant(id, olga, 'viewer');

  await seeder.change('PUT', `${project}/secrets/valve`, { value: 'the first shared password' });
  await seeder.create(owner.id, 'mains', anything, { pressure: 1, password: 'in plain text' });
  const sharePath = ({ id }: CreatedProject): string => `${project}/shares/mains/${id}`;
  for (const consumer of consumers) {
    await admin.call('PUT', sharePath(consumer));
    await admin.call('PUT', `/v1/projects/${consumer.id}/links/mains`, { sourceProjectId: owner.id });
  }
  const content = { pressure: 1, password: { $secret: 'valve' } };
  await seeder.update(owner.id, 'mains', { content, note: 'Use a secret.' });
  await admin.call('POST', `${project}/configs/mains/erasures`, { versions: [1] });
  for (const { id } of [unlinked, unshared]) await seeder.recordCurrentVersions(id);
  await admin.call('DELETE', `/v1/projects/${unlinked.id}/links/mains?confirm=true`);
  await admin.call('DELETE', `/v1/projects/${keeper.id}/links/mains?keep=true`);
  await admin.call('DELETE', `${sharePath(unshared)}?confirm=true`);

  const stages = [{ percent: 100, seconds: 2 }];
  await admin.call('PUT', `${project}/safeguards`, { stages, requireWork: true });
  const failures = { with: 0, without: 0, after: 0 };
  const holder = await RolloutHolder.connect(admin.url, linked.apiKey, { app: 'washer', instance: 'a', failures });
  const rollOut = async ({ id, hash }: ChangeRequest): Promise<string> => {
    await admin.call('POST', '/v1/rollouts', { requestId: id, hash });
    return id;
  };
  const rotation = { value: 'the rotated shared password 🔑', stages, requireWork: true };
  const finished = await rollOut(await admin.call('POST', `${project}/secrets/valve/rotations`, rotation));
  await untilState(admin, finished, 'published');
  const raisePressure = async (pressure: number): Promise<string> => {
    const items = [patch(owner.id, 'mains', '/pressure', pressure)];
    const weekLong = [{ percent: 100, seconds: 7 * 24 * 3_600 }];
    return rollOut(await open(admin, 'Raise the pressure', { items, stages: weekLong, requireWork: true }));
  };
  const halted = await raisePressure(9);
  await admin.call('POST', `/v1/rollouts/${halted}/halt`, { note: 'The pipes are too old.' });

  // A silent holder would halt the running rollout during a replay.
  const running = await raisePressure(2);
  await holder.leave();
  await eventually(async () => {
    const { apps } = await admin.call<{ apps: readonly unknown[] }>('GET', `/v1/rollouts/${running}`);
    return apps.length === 0;
  });

  return {
    projects: [owner, ...consumers].map(({ id }) => id),
    rollouts: [finished, halted, running],
    apiKeys: [owner, linked, unlinked, keeper].map(({ apiKey }) => ({ apiKey, configs: ['mains'] })),
  };
}
