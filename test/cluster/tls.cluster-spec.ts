import { aCertificateAuthority } from '../../libs/raft-node/test/test-certificates';
import { eventually } from '../support/common/eventually';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import { refusedConnections } from './processes/refused-connections';

const clusterCa = aCertificateAuthority('the cluster');
const otherCa = aCertificateAuthority('somebody else');
const host = '127.0.0.1';

/** Returns the settings for a certificate and its key. `RAFT_TLS_CA` is the CA that the node trusts. */
function tlsVariables({ issue } = clusterCa): Readonly<Record<string, string>> {
  const { cert, key } = issue(host);
  return { RAFT_TLS_CERT: cert, RAFT_TLS_KEY: key, RAFT_TLS_CA: clusterCa.ca };
}

describe('nodes with mutual TLS', () => {
  it('form a cluster, admit a node with a trusted certificate, and reject nodes with none or an untrusted one', () =>
    withCluster({ size: 3, variablesOf: () => tlsVariables() }, async (cluster) => {
      const project = await createProject(cluster.admin, 'certified', ['one', 'two']);
      const writers = await startWriters(cluster.admin, project, () => cluster.nodes.map(({ url }) => url));
      await (await cluster.leader()).kill();
      await cluster.heal();
      await cluster.leader();
      const fourth = await cluster.join('node-4');
      await fourth.start();

      const members = cluster.nodes;
      const countTlsRejections = async (): Promise<number> => {
        const counts = await Promise.all(members.map((node) => refusedConnections(node)));
        return counts.reduce((sum, { tls = 0 }) => sum + tls, 0);
      };
      const untrustedNodes: readonly (readonly [string, Readonly<Record<string, string | undefined>>])[] = [
        ['node-5', { RAFT_TLS_CERT: undefined, RAFT_TLS_KEY: undefined, RAFT_TLS_CA: undefined }],
        // A node starts only if it trusts its own certificate.
        ['node-6', { ...tlsVariables(otherCa), RAFT_TLS_CA: clusterCa.ca + otherCa.ca }],
      ];
      for (const [id, variables] of untrustedNodes) {
        const before = await countTlsRejections();
        const untrusted: ClusterNode = await cluster.join(id);
        // The untrusted node does know the cluster secret.
        await untrusted.spawn(variables);
        await eventually(`${id} fails to join`, () => untrusted.log.includes('not added to the cluster yet'));
        await eventually(`${id} is counted`, async () => (await countTlsRejections()) > before);
        expect(await untrusted.isReady()).toBe(false);
        expect(untrusted.log).not.toContain('cluster secret');
        await untrusted.kill();
      }
      const status = await cluster.admin.do('GET', '/v1/cluster');
      const ids = (status['members'] as { id: string }[]).map(({ id }) => id).sort();
      expect(ids).toEqual(['node-1', 'node-2', 'node-3', 'node-4']);
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence(members);
    }));
});
