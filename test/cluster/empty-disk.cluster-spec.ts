import { eventually } from '../support/eventually';
import { withCluster } from './processes/cluster-of-processes';

/** The settings of a node that started standalone and gained peers later. */
const alone = { CLUSTER_PEERS: undefined, CLUSTER_JOIN: undefined, LOG_LEVEL: 'info' };

describe('a cluster node that restarts with an empty disk and no CLUSTER_PEERS', () => {
  it('is not ready while its former peers contact it, regardless of start order', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const [lost, ...others] = cluster.nodes as [(typeof cluster.nodes)[0], ...typeof cluster.nodes];
      const saysWhy = async (): Promise<true | undefined> => {
        const answer = await fetch(`${lost.url}/ready`).catch(() => undefined);
        return answer?.status === 503 &&
          (await answer.text()).includes('is trying to reach this node, which has no data')
          ? true
          : undefined;
      };
      const emptied = async (): Promise<void> => {
        await lost.stop();
        await lost.wipe();
      };

      await emptied();
      await lost.spawn(alone);
      await eventually('it reports why it is not ready', saysWhy);
      expect(await lost.isReady()).toBe(false);

      await emptied();
      await Promise.all(others.map((node) => node.stop()));
      await lost.start(alone);
      await Promise.all(others.map((node) => node.spawn()));
      await eventually('it becomes unready and reports why', saysWhy);
      for (const node of others) await node.untilReady();
    }));
});
