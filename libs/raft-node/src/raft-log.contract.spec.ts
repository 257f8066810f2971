import { aCluster } from '../test/a-cluster';
import { describeReplicatedLog } from '../test/replicated-log.contract';

describeReplicatedLog('three Raft nodes with their own disks', async (count) => {
  const world = await aCluster(count);
  return {
    members: world.nodes,
    settled: (promise) => world.clock.settled(promise),
    until: (description, condition) => world.clock.until(description, condition),
    close: async () => {
      for (const node of world.nodes) await world.clock.settled(node.log.stop());
    },
  };
});
