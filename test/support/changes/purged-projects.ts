import { DeletionPurger } from '../../../apps/server/src/lifecycle/deletions/deletion-purger';
import { ConsensusNode } from '../../../apps/server/src/storage/consensus/consensus-node';
import type { TestProject, World } from '../node/world';

/** Deletes the projects with their environments, and lets a day pass. Do not use it with a shared node. */
export async function deleteAndPurge(world: World, ...projects: readonly Pick<TestProject, 'id'>[]): Promise<void> {
  for (const { id } of projects)
    await world.asAdmin('delete', `/v1/projects/${id}?include=environments&accept=deletes-followed-config`).expect(204);
  const { clock } = world.app.get(ConsensusNode);
  clock.follow(clock.now + 25 * 3_600_000);
  await world.app.get(DeletionPurger).perform();
}
