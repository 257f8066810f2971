import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { newestClusterVersion } from '../../apps/server/src/common/release';
import { waitForExit } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { RemoteWorld, logIn } from '../support/node/remote-world';
import type { Session, TestProject } from '../support/node/remote-world';
import { describeUnless } from '../support/runner/skip-reasons';
import { withoutRelease, buildRelease, releasedBuilds } from './builds/released-build';
import { adminEmail, adminPassword } from './clients/administrator';
import { takeBackup, restoreBackup } from './clients/backups';
import { withReplicas } from './database-engine/with-replicas';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';
import { upgrade, waitForVersion } from './rollouts/mixed-builds';
import { hangTimeoutMs } from './timeout';

type Work = (cluster: ClusterOfProcesses) => Promise<void>;

const release = '0.5.0';
const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;
const optionsWith = (kid: string) => ({ size: 1, variables: { SECRETS_KEYS: key(kid), LOG_LEVEL: 'info' } });
const worldAt = async (url: string) => new RemoteWorld(url, await logIn(url, adminEmail, adminPassword));

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'));
});
afterAll(() => rmSync(directory, { recursive: true, force: true }));

describeUnless(withoutRelease(release), 'a pending rotation', () => {
  beforeAll(() => void buildRelease(release, directory));

  async function releasedCg(url: string, { accessToken }: Session, ...args: readonly string[]): Promise<string> {
    const program = join(directory, release, 'dist/apps/cli/cg.js');
    const env = { HOME: directory, CG_URL: url, CG_TOKEN: accessToken };
    const result = await waitForExit(spawn(process.execPath, [program, ...args], { cwd: directory, env }));
    expect(result).toMatchObject({ code: 0, err: expect.any(String) });
    return result.out;
  }

  it.each([
    ['Raft', (kid: string, work: Work) => withCluster(optionsWith(kid), work)],
    ['a shared database', (kid: string, work: Work) => withReplicas(work, optionsWith(kid))],
  ])(`survives a key rotation and a restore on %s, and cg ${release} publishes it`, (_engine, withKey) =>
    withKey('a', async (cluster) => {
      const node = cluster.node('node-1');
      const world = await worldAt(node.url);
      const shop = await world.aProject();
      const { email, password, userId } = await world.aMember(shop, 'editor');
      const path = `/v1/projects/${shop.id}`;
      const settings = { approvals: 1, secrets: true, approvers: [`user:${userId}`] };
      await world.asAdmin('put', `${path}/secrets/db`).send({ value: 'old' }).expect(200);
      await world.aConfig(shop, await world.aSchema({}), 'app', { $secret: 'db' });
      await world.asAdmin('put', `${path}/protection`).send(settings).expect(200);
      const { body: request } = await world
        .asAdmin('post', `${path}/secrets/db/rotations`)
        .send({ value: 'new' })
        .expect(201);
      await node.stop();
      await node.start({ SECRETS_KEYS: `${key('b')},${key('a')}` });
      await eventually('the old key is unused', () => /all secrets are encrypted with the key \W+b\W/.test(node.log));
      const { bytes } = await takeBackup(cluster, node);

      await withKey('b', async (other) => {
        const restored = other.node('node-1');
        expect(await restoreBackup(other, restored, bytes)).toMatchObject({ status: 200 });
        await restored.untilReady();
        const restoredWorld = await worldAt(restored.url);
        const { url, admin } = restoredWorld;
        const approver = await logIn(url, email, password);
        expect(await restored.query('TABLE pending_secrets')).toHaveLength(1);

        await releasedCg(url, admin, 'protect', shop.name, '--undo-hours', '1');
        expect((await restoredWorld.asAdmin('get', `${path}/protection`)).body).toMatchObject({
          ...settings,
          undoHours: 1,
        });
        expect(await releasedCg(url, approver, 'requests', '--waiting')).toContain('Rotate secret db');
        await releasedCg(url, approver, 'approve', request.id, '--yes');
        await releasedCg(url, admin, 'publish', request.id);

        expect((await restoredWorld.http('get', `/v1/read/${shop.apiKey}/app`)).body.content).toBe('new');
        await eventually(
          'the pending value is deleted',
          async () => (await restored.query('TABLE pending_secrets')).length === 0,
        );
      });
    }),
  );
});

/** Rotates a protected secret, and keeps its previous value. */
async function aRotation(world: RemoteWorld) {
  const path = `/v1/projects/${(await world.aProject()).id}`;
  const protect = () => world.asAdmin('put', `${path}/protection`).send({ approvals: 1, secrets: true }).expect(200);
  await protect();
  for (const value of ['old', 'new'])
    await world.asAdmin('put', `${path}/secrets/db`).send({ value, keepPrevious: true, emergency: 'Leak' }).expect(200);
  return { protect, undo: () => world.asAdmin('post', `${path}/secrets/db/undo`).send({}) };
}

/** Makes one emergency change in these projects, and returns a function that acknowledges it. */
async function anEmergency(world: RemoteWorld, projects: readonly TestProject[]) {
  const { id: schemaId, name: key } = await world.aSchema({});
  const items = projects.map(({ id: projectId }) => ({ operation: 'create', projectId, key, schemaId, content: 1 }));
  const { body } = await world
    .asAdmin('post', '/v1/changesets')
    .send({ title: 'Fix', emergency: 'Outage', items })
    .expect(201);
  return (by: Session) => world.as(by, 'post', `/v1/requests/${body.id}/seen`).send({});
}

async function undoAndAcknowledgeDuringUpgrade(cluster: ClusterOfProcesses): Promise<void> {
  const upgradedNode = cluster.node('node-1');
  await waitForVersion(cluster, releasedBuilds['0.6.0'].clusterVersion);
  await upgrade(upgradedNode);
  await cluster.waitForConvergence();
  const world = await worldAt(upgradedNode.url);
  const [north, south] = [await world.aProject(), await world.aProject()];
  const [northEditor, southEditor] = [await world.aMember(north, 'editor'), await world.aMember(south, 'editor')];
  for (const { id } of [north, south])
    await world.asAdmin('put', `/v1/projects/${id}/protection`).send({ approvals: 1 }).expect(200);

  // The released node must apply each of these writes, and reach the same state.
  await (await aRotation(world)).undo().expect(200);
  const earlyRotation = await aRotation(world);
  const reprotectedRotation = await aRotation(world);
  await reprotectedRotation.protect();
  await reprotectedRotation.undo().expect(403);
  const acknowledgeNorth = await anEmergency(world, [north]);
  expect((await acknowledgeNorth(northEditor)).body).toMatchObject({ isSeen: true });
  const acknowledgeBoth = await anEmergency(world, [north, south]);
  await acknowledgeBoth(northEditor).expect(403);
  await cluster.waitForConvergence();

  await upgrade(cluster.node('node-2'));
  await waitForVersion(cluster, newestClusterVersion);
  await cluster.waitForConvergence();
  await earlyRotation.undo().expect(200);
  await reprotectedRotation.undo().expect(403);
  const lateRotation = await aRotation(world);
  await lateRotation.protect();
  expect((await acknowledgeBoth(northEditor)).body).toMatchObject({ isSeen: false });

  // The restarted node loads the undo window and the first acknowledgement from its database.
  await upgrade(upgradedNode);
  await cluster.waitForConvergence();
  await lateRotation.undo().expect(200);
  expect((await acknowledgeBoth(southEditor)).body).toMatchObject({ isSeen: true });
  await cluster.waitForConvergence();
}

describeUnless(
  withoutRelease('0.6.0'),
  'undo windows and acknowledgements by project wait for the last node of 0.6.0',
  () => {
    let releasedServer: string;
    beforeAll(() => {
      releasedServer = buildRelease('0.6.0', directory);
    });
    const options = { ...optionsWith('a'), size: 2, entryOf: (): string => releasedServer };

    it('with Raft', () => withCluster(options, undoAndAcknowledgeDuringUpgrade), 2 * hangTimeoutMs);
    it('with a shared database', () => withReplicas(undoAndAcknowledgeDuringUpgrade, options), 2 * hangTimeoutMs);
  },
);
