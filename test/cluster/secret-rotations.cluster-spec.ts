import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { waitForExit } from '../support/cli/command-line';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { logIn, RemoteWorld, type Session } from '../support/node/remote-world';
import { describeUnless } from '../support/runner/skip-reasons';
import { buildRelease, previousRelease as release, withoutRelease } from './builds/released-build';
import { adminEmail, adminPassword } from './clients/administrator';
import { takeBackup, restoreBackup } from './clients/backups';
import { withReplicas } from './database-engine/with-replicas';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

type Work = (cluster: ClusterOfProcesses) => Promise<void>;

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
