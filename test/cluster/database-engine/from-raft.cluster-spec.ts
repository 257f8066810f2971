import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Release, withoutStops } from '../../released/release';
import { newestRelease, olderReleases } from '../../released/release-names';
import { secretsKeys } from '../../support/content/secret-services';
import { NodeProcess } from '../../support/node/node-process';
import { OperatorCommand } from '../../support/node/operator-command';
import { temporaryDirectory } from '../../support/postgres/postgres-directory';
import { takeBackup, restoreBackup } from '../clients/backups';
import type { ClusterNode } from '../processes/cluster-node';
import { sampleBySeed } from '../seed';
import { withReplicas } from './with-replicas';

describe.each([newestRelease, ...sampleBySeed(olderReleases)])('the data directory of release %s', (name) => {
  const release = new Release(name);
  // The first releases had no key, and the node encrypts the URLs of their chat webhooks.
  const variables = { SECRETS_KEYS: secretsKeys, ...release.variables };
  const directory = temporaryDirectory();
  let node: NodeProcess | undefined;
  afterEach(() => node?.kill());
  afterAll(() => directory.remove());

  it('migrates to the database engine and back with a backup, as described in docs/operate/topologies.md', async () => {
    const dataDir = join(directory.path, 'data');
    const file = join(directory.path, 'backup.gz');
    release.unpackTo(dataDir);
    node = await NodeProcess.on(dataDir, variables);
    await node.start();
    const backup = new OperatorCommand('backup-command', ['--url', node.url, '--out', file], variables);
    const { code, output } = await backup.ended;
    expect({ code, output }).toEqual({ code: 0, output: expect.stringContaining('Saved and verified') as string });
    await node.stop();
    const [, stateHash] = /state hash +(\w+)/.exec(output) ?? [];

    await withReplicas(
      async (cluster) => {
        const [first, second] = cluster.nodes as [ClusterNode, ClusterNode];
        const restored = await restoreBackup(cluster, first, readFileSync(file));
        expect(restored).toMatchObject({ status: 200, body: { stateHash } });
        await cluster.admin.logIn();
        await cluster.waitForConvergence();
        expect(await release.changedResponses(first.url, release.exchangesAfterRestore)).toEqual({});
        const laterExchanges = withoutStops(release.exchangesAfterRestore);
        for (const { url } of cluster.nodes.slice(1))
          expect(await release.changedResponses(url, laterExchanges)).toEqual({});

        const { bytes } = await takeBackup(cluster, second);
        node = await NodeProcess.on(join(directory.path, 'again'), variables);
        await node.start();
        await release.restoreInto(node.url, bytes);
        expect(await release.changedResponses(node.url, laterExchanges)).toEqual({});
      },
      { variables },
    );
  });
});
