import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { takeBackup } from '../support/backup-fixture';
import { NodeProcess } from '../support/node-process';
import { expectProblem } from '../support/problem';
import { adminEmail, adminPassword, logIn, RemoteWorld } from '../support/remote-world';
import { Rollouts } from '../support/rollouts';
import { aWorld } from '../support/world';

const stages = [50, 100].map((percent) => ({ percent, seconds: 1 }));
const safeguards = { stages, sizeGuard: true };
const directory = mkdtempSync(join(tmpdir(), 'rollout-recovery-'));
let node: NodeProcess;

const connectTo = async (url: string): Promise<RemoteWorld> =>
  new RemoteWorld(url, await logIn(url, adminEmail, adminPassword));

beforeAll(async () => {
  node = await NodeProcess.onTestServer(directory, { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword });
  await node.start();
});
afterAll(async () => {
  await node.kill();
  rmSync(directory, { recursive: true, force: true });
});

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
  const holders = (await rollouts.holdersOf(id)).map(({ identity }) => identity.instance);
  expect(holders).toHaveLength(1);
  return { id, key, rollouts, holders };
}

async function expectToFinishOn(world: RemoteWorld, started: Awaited<ReturnType<typeof aRunningRollout>>) {
  const { id, key, holders, rollouts: earlier } = started;
  const path = `/v1/projects/${earlier.project.id}`;
  const rollouts = new Rollouts(world, earlier.project);
  expect(await rollouts.get(id)).toMatchObject({ state: 'running', stage: 1, events: [{ type: 'started' }] });
  expect((await world.asAdmin('get', `${path}/safeguards`).expect(200)).body).toMatchObject(safeguards);
  const write = world.asAdmin('put', `${path}/configs/${key}`).send({ content: { port: 3 }, expectedVersion: 1 });
  expectProblem(await write, 409, 'rollout-running');
  try {
    await rollouts.connectMany(2, { status: 'starting' });
    expect((await rollouts.holdersOf(id)).map(({ identity }) => identity.instance)).toEqual(holders);
    for (const instance of rollouts.instances) instance.status = 'healthy';
    await rollouts.waitFor(id, { state: 'finished' });
  } finally {
    await rollouts.close();
  }
  const { body } = await world.asAdmin('get', `${path}/configs/${key}`).expect(200);
  expect(body).toMatchObject({ version: 2, content: { port: 2 } });
}

describe('a running rollout', () => {
  it('keeps its holders and safeguards, and finishes after the node was killed', async () => {
    const started = await aRunningRollout(await connectTo(node.url));
    await node.kill();
    await started.rollouts.close();
    await node.start();
    await expectToFinishOn(await connectTo(node.url), started);
  });

  it('is halted by the restore of a backup', async () => {
    const source = await connectTo(node.url);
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
    const target = await aWorld();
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
