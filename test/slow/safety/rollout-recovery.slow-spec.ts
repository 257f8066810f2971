import { takeBackup } from '../../support/node/backup-fixture';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../../support/node/remote-world';
import { Rollouts } from '../../support/safety/rollouts';
import { aWorld, type World } from '../../support/node/world';

const stages = [50, 100].map((percent) => ({ percent, seconds: 1 }));
const safeguards = { stages, sizeGuard: true };
const connectTo = async (url: string): Promise<RemoteWorld> =>
  new RemoteWorld(url, await logIn(url, adminEmail, adminPassword));

let source: World;
beforeAll(async () => void (source = await aWorld()));
afterAll(() => source.close());

/** Starts a rollout that stays in its first stage, because its instances are not healthy yet. */
async function aRunningRollout(world: RemoteWorld) {
  const project = await world.aProject();
  const { key } = await world.aConfig(project, await world.aSchema());
  const rollouts = new Rollouts(world, project);
  await rollouts.setSafeguards(safeguards).expect(200);
  await rollouts.connectMany(2, { status: 'starting' });
  const items = [{ projectId: project.id, key, operation: 'update', content: { port: 2 }, expectedVersion: 1 }];
  const { body } = await world.asAdmin('post', '/v1/requests').send({ title: 'Port', items, stages }).expect(201);
  const id = String(body.id);
  expect(await rollouts.start(id)).toMatchObject({ status: 201 });
  return { id, rollouts };
}

describe('a running rollout', () => {
  it('is halted by the restore of a backup', async () => {
    const started = await aRunningRollout(source);
    const { project } = started.rollouts;
    await source.aConfig(project, await source.aSchema({}), 'later', 1);
    const { body: scheduled } = await source
      .asAdmin('post', '/v1/requests')
      .send({
        title: 'Later',
        items: [{ projectId: project.id, key: 'later', operation: 'update', expectedVersion: 1, content: 2 }],
        stages,
        publishAt: new Date(Date.now() + 3_600_000).toISOString(),
      })
      .expect(201);
    const { bytes } = await takeBackup(source);
    await started.rollouts.close();
    const target = await aWorld({ CONSENSUS: 'database', JWT_SECRETS: `test:${'x'.repeat(32)}` });
    try {
      const { body } = await target
        .asAdmin('post', '/v1/cluster/restore')
        .type('application/gzip')
        .send(bytes)
        .expect(200);
      expect(body.warnings).toContainEqual(expect.stringContaining(`cg rollout start ${started.id}`));
      expect(body.warnings).toContainEqual(expect.stringContaining(`cg withdraw ${scheduled.id}`));
      const rollouts = new Rollouts(await connectTo(target.url), project);
      expect(await rollouts.get(started.id)).toMatchObject({
        state: 'halted',
        reason: expect.stringContaining('restored from a backup'),
        events: [{ type: 'started' }, { type: 'halted' }],
      });
    } finally {
      await target.close();
    }
  });
});
