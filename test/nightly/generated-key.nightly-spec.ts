import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { takeBackup } from '../cluster/clients/backups';
import type { ClusterNode } from '../cluster/processes/cluster-node';
import { ClusterOfProcesses, clusterSecret } from '../cluster/processes/cluster-of-processes';
import { SecretProject, untilKeyCheck } from '../cluster/secrets/secret-project';
import { eventually } from '../support/common/eventually';
import { secretsKeys } from '../support/content/secret-services';
import { OperatorCommand } from '../support/node/operator-command';

const standalone = { CLUSTER_SECRET: undefined };
const peppers = { PASSWORD_PEPPERS: `old:${'p'.repeat(32)}` };
let cluster: ClusterOfProcesses;
let node: ClusterNode;
let project: SecretProject;
let keyFile: string;

beforeAll(async () => {
  cluster = await ClusterOfProcesses.create({ size: 1 });
  node = cluster.node('node-1');
  keyFile = join(node.dataDir, 'secrets-keys');
  await node.start({ ...standalone, ...peppers });
  await cluster.admin.logIn();
});
afterAll(() => cluster.close());

describe('a single node without SECRETS_KEYS', () => {
  it('creates a key, advises backing it up, and stores secrets', async () => {
    expect(node.log).toContain(`Created the encryption key for secrets in ${keyFile}\nBack up this file`);
    project = await SecretProject.create(cluster);
    expect(await project.read(node)).toBe('first');
  });

  it('restores --without-secrets on another machine with warnings about the key and the pepper, and serves its secrets once it has a copy of the key', async () => {
    const backup = join(cluster.directory, 'backup.gz');
    writeFileSync(backup, (await takeBackup(cluster, node)).bytes);
    const otherCluster = await ClusterOfProcesses.create({ size: 1 });
    try {
      const restored = otherCluster.node('node-1');
      const variables = { ...(await restored.environment()), ...standalone };
      expect(await new OperatorCommand('restore', [backup, '--without-secrets'], variables).ended).toEqual({
        code: 0,
        output: expect.stringMatching(
          /Warning: Cannot decrypt 1 secret \(key "generated-.*DATA_DIR\/secrets-keys.*\s+Warning: PASSWORD_PEPPERS lacks the key "old"/,
        ),
      });
      await restored.start(standalone);
      expect(await untilKeyCheck(restored, 'Cannot decrypt 1 secret')).toBe(200);
      await restored.stop();
      await restored.start({ ...standalone, SECRETS_KEYS_FILE: keyFile });
      expect(await project.read(restored)).toBe('first');
    } finally {
      await otherCluster.close();
    }
  });

  it('grows into a cluster, where a node without its key is unready until all use SECRETS_KEYS', async () => {
    await node.stop();
    await node.start({ ...peppers, CLUSTER_SECRET: clusterSecret, SECRETS_KEYS: secretsKeys });
    await untilKeyCheck(node, 'Keys in use: "a".');
    // The rotation guide now archives the generated key.
    await node.stop();
    rmSync(join(node.dataDir, 'secrets-keys'));
    await node.start({ ...peppers, CLUSTER_SECRET: clusterSecret, SECRETS_KEYS: secretsKeys });
    expect(await project.read(node)).toBe('first');
    const second = await cluster.join('node-2');
    await second.spawn();
    await eventually(
      'the second node is not ready',
      async () => (await untilKeyCheck(second, 'key "a" is missing')) === 503,
    );
    await second.stop();
    await second.start({ SECRETS_KEYS: secretsKeys });
    expect(await project.read(second)).toBe('first');
  });
});
