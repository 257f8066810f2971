import { eventually } from '../support/eventually';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { withCluster } from './processes/cluster-of-processes';
import { refusedConnections } from './processes/refused-connections';

const [oldSecret, newSecret] = ['the first secret of this cluster', 'the secret that comes after it'];

/** First all nodes accept the new secret, then all connect with it, and only then is the old one removed. */
const steps = [`${oldSecret},${newSecret}`, `${newSecret},${oldSecret}`, newSecret];

describe('the cluster secret', () => {
  it('can be rotated node by node without downtime, after which the old one is rejected', () =>
    withCluster({ size: 3, variables: { CLUSTER_SECRET: oldSecret } }, async (cluster) => {
      const project = await createProject(cluster.admin, 'secrets', ['one', 'two', 'three']);
      const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
      const writers = await startWriters(cluster.admin, project, urls);
      for (const secrets of steps) {
        for (const node of cluster.nodes) {
          await Promise.all(writers.map((writer) => writer.next()));
          await node.stop();
          await node.start({ CLUSTER_SECRET: secrets });
          await cluster.caughtUp(cluster.nodes);
        }
        // Access token secrets are derived from the cluster secret. A token from one step stays valid during the next.
        await cluster.admin.logIn();
      }
      await Promise.all(writers.map((writer) => writer.next()));
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
      const refused = await Promise.all(cluster.nodes.map((node) => refusedConnections(node)));
      expect(refused.map(({ secret = 0 }) => secret)).toEqual([0, 0, 0]);

      const late = await cluster.join('node-4');
      await late.spawn();
      await eventually('the node logs why it cannot join', () =>
        late.log.includes('the peer may have a different cluster secret'),
      );
      await eventually('its attempts are counted', async () => {
        const counts = await Promise.all(cluster.nodes.slice(0, 3).map((node) => refusedConnections(node)));
        return counts.every(({ secret = 0 }) => secret > 0);
      });
      expect(await late.isReady()).toBe(false);
      const { members } = await cluster.admin.do('GET', '/v1/cluster');
      expect(members).toHaveLength(3);
    }));
});
