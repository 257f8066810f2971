import { aCluster } from '../test/test-cluster';
import { describeReplicatedLog } from '../test/replicated-log.contract';

describeReplicatedLog('three Raft nodes with their own disks', async (count) => {
  const cluster = await aCluster(count);
  return {
    members: cluster.nodes,
    settled: (promise) => cluster.clock.settled(promise),
    until: (description, condition) => cluster.clock.until(description, condition),
    close: async () => {
      for (const node of cluster.nodes) await cluster.clock.settled(node.log.stop());
    },
  };
});
