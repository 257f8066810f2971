// Rollouts during which nodes fail. The drills share an app, so that they run one at a time.
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/common/eventually';
import type { ClusterNode } from '../processes/cluster-node';
import { AppRollout } from './app-rollout';
import type { Drill } from './drill';

type NodeAction = (node: ClusterNode) => unknown;

const outage = (name: string, description: string, fail: NodeAction, recover: NodeAction): Drill => ({
  name,
  description,
  apps: ['search'],
  async run(deployment) {
    const rollout = await AppRollout.start(deployment, 'search');
    await eventually('an instance has the change', () => rollout.touched[0]);
    await Promise.all(deployment.cluster.nodes.map(fail));
    await wait(75_000);
    await Promise.all(deployment.cluster.nodes.map(recover));
    return rollout.expectHalt(/^An outage interrupted/);
  },
});

export const nodeFailureDrills: readonly Drill[] = [
  {
    name: 'node-down',
    description: 'crashes the process while a node is down; a good change follows',
    apps: ['search'],
    async run(deployment) {
      const leader = await deployment.cluster.leader();
      const rollout = await AppRollout.start(deployment, 'search', { fault: 'late-crash', afterMs: 4_000 });
      await leader.kill();
      try {
        const result = await rollout.expectHalt(/^search: .* crashed or went silent/);
        await deployment.untilSettled(['search']);
        await (await AppRollout.start(deployment, 'search', {}, { seconds: 5 })).expectFinish();
        return result;
      } finally {
        await leader.start();
      }
    },
  },
  outage(
    'frozen-nodes',
    'is good, and all nodes freeze for 75 s',
    (node) => node.pause(),
    (node) => node.resume(),
  ),
  outage(
    'killed-nodes',
    'is good, and all nodes are down for 75 s',
    (node) => node.kill(),
    (node) => node.start(),
  ),
];
