import type { RemoteWorld, TestProject } from '../node/remote-world';

/** Shares the owner's configs with a new project, which links them. */
export async function aConsumer(
  world: RemoteWorld,
  owner: TestProject,
  ...keys: readonly string[]
): Promise<TestProject> {
  const consumer = await world.aProject();
  for (const key of keys) {
    await world.asAdmin('put', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}`).expect(200);
    await world
      .asAdmin('put', `/v1/projects/${consumer.id}/links/${key}`)
      .send({ sourceProjectId: owner.id })
      .expect(200);
  }
  return consumer;
}

export async function unshare(
  world: RemoteWorld,
  owner: TestProject,
  key: string,
  consumer: TestProject,
): Promise<void> {
  await world.asAdmin('delete', `/v1/projects/${owner.id}/shares/${key}/${consumer.id}?confirm=true`).expect(204);
}
