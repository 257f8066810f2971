import { eventually } from '../support/common/eventually';
import { withCluster } from './processes/cluster-of-processes';

/** The settings of a node that started standalone and gained peers later. */
const standalone = { CLUSTER_PEERS: undefined, CLUSTER_JOIN: undefined, LOG_LEVEL: 'info' };

describe('a cluster node that restarts with an empty disk and no CLUSTER_PEERS', () => {
  it('is not ready while its former peers contact it, regardless of start order', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const [wiped, ...others] = cluster.nodes as [(typeof cluster.nodes)[0], ...typeof cluster.nodes];
      const reportsReason = async (): Promise<true | undefined> => {
        const response = await fetch(`${wiped.url}/ready`).catch(() => undefined);
        return response?.status === 503 &&
          (await response.text()).includes('is trying to reach this node, which has no data')
          ? true
          : undefined;
      };
      const stopAndWipe = async (): Promise<void> => {
        await wiped.stop();
        await wiped.wipe();
      };

      await stopAndWipe();
      await wiped.spawn(standalone);
      await eventually('it reports why it is not ready', reportsReason);
      expect(await wiped.isReady()).toBe(false);

      await stopAndWipe();
      await Promise.all(others.map((node) => node.stop()));
      await wiped.start(standalone);
      await Promise.all(others.map((node) => node.spawn()));
      await eventually('it becomes unready and reports why', reportsReason);
      for (const node of others) await node.untilReady();
    }));
});
