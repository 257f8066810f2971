import { eventually } from '../support/common/eventually';
import { logIn, RemoteWorld } from '../support/node/remote-world';
import { adminEmail, adminPassword } from './clients/administrator';
import { restoreBackup, takeBackup } from './clients/backups';
import { withReplicas } from './database-engine/with-replicas';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

type Work = (cluster: ClusterOfProcesses) => Promise<void>;

const key = (kid: string): string => `${kid}:${kid.repeat(32)}`;
const optionsWith = (kid: string) => ({ size: 1, variables: { SECRETS_KEYS: key(kid), LOG_LEVEL: 'info' } });
const worldAt = async (url: string) => new RemoteWorld(url, await logIn(url, adminEmail, adminPassword));

it.each([
  ['Raft', (kid: string, work: Work) => withCluster(optionsWith(kid), work)],
  ['a shared database', (kid: string, work: Work) => withReplicas(work, optionsWith(kid))],
])('a kept secret survives a restart, a key rotation and a restore on %s', (_engine, withKey) =>
  withKey('a', async (cluster) => {
    const node = cluster.node('node-1');
    const world = await worldAt(node.url);
    const shop = await world.aProject();
    const path = `/v1/projects/${shop.id}/secrets/db`;
    for (const value of ['right', 'wrong'])
      await world.asAdmin('put', path).send({ value, keepPrevious: true }).expect(200);
    await world.aConfig(shop, await world.aSchema({}), 'app', { $secret: 'db' });
    await node.stop();
    await node.start({ SECRETS_KEYS: `${key('b')},${key('a')}` });
    await eventually('the old key is unused', () => /all secrets are encrypted with the key \W+b\W/.test(node.log));
    const { bytes } = await takeBackup(cluster, node);

    await withKey('b', async (other) => {
      const restored = other.node('node-1');
      expect(await restoreBackup(other, restored, bytes)).toMatchObject({ status: 200 });
      await restored.untilReady();
      const restoredWorld = await worldAt(restored.url);
      await restoredWorld.asAdmin('post', `${path}/undo`).send({ expectedVersion: 2 }).expect(200);
      expect((await restoredWorld.http('get', `/v1/read/${shop.apiKey}/app`)).body.content).toBe('right');
      const countKept = async (): Promise<number> => (await restored.query('TABLE kept_secrets')).length;
      await restoredWorld.asAdmin('put', path).send({ value: 'third', keepPrevious: true }).expect(200);
      await eventually('a value is stored', async () => (await countKept()) === 1);
      await restoredWorld.asAdmin('put', path).send({ value: 'fourth', keepPrevious: false }).expect(200);
      await eventually('the leader purges it', async () => (await countKept()) === 0);
    });
  }),
);
