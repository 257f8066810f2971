import { eventually } from '../support/common/eventually';
import { codeOf } from './clients/request';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';

/**
 * Changes a row on a stopped node and updates its hash to match, so that the node cannot notice on its own. A bit flip
 * in memory or a nondeterministic `apply` would have the same effect.
 */
async function injectDivergence(node: ClusterNode, content: string): Promise<void> {
  await node.stop();
  await node.query(`UPDATE configs SET content = '${content}' WHERE key = 'shared'`);
  await node.spawn();
  const computed = await eventually(`${node.id} fails to start and logs the actual hash of its rows`, () =>
    node.isRunning ? undefined : /\(([0-9a-f]{32}) instead of [0-9a-f]{32}\)/.exec(node.log)?.[1],
  );
  await node.query(`UPDATE raft_meta SET row_hash = '${computed}'`);
}

async function aSharedConfig(cluster: ClusterOfProcesses): Promise<string> {
  const project = await createProject(cluster.admin, 'difference', []);
  const configs = `/v1/projects/${project.projectId}/configs`;
  await cluster.admin.do('POST', configs, { key: 'shared', schemaId: project.schemaId, content: { at: 'all' } });
  await cluster.waitForConvergence();
  return `${configs}/shared`;
}

/** Checks the reason too, because a node that is still starting is also not ready. */
async function stopsServing(cluster: ClusterOfProcesses, node: ClusterNode, path: string): Promise<void> {
  await eventually(`${node.id} rejects reads because of its state hash`, async () => {
    const reply = await cluster.admin.send(node.url, 'GET', `${path}?consistency=local`);
    if (reply.type !== 'response' || reply.status !== 503 || codeOf(reply) !== 'not-ready') return undefined;
    return /state hash.* has stopped serving/.test(String(reply.body['detail']));
  });
  expect(await node.isReady()).toBe(false);
}

/** Waits until `target` is the leader. Both nodes are running, and `other` transfers leadership if necessary. */
async function makeLeader(cluster: ClusterOfProcesses, target: ClusterNode, other: ClusterNode): Promise<void> {
  await eventually(`${target.id} is the leader`, async () => {
    const leader = await cluster.leader();
    if (leader === target) return true;
    const reply = await cluster.admin.send(other.url, 'POST', '/v1/cluster/leader/transfer', {
      body: { to: target.id },
    });
    return reply.type === 'response' && reply.status === 200;
  });
}

describe('injected state divergence', () => {
  it('takes a diverged leader out of service after it transfers leadership', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const path = await aSharedConfig(cluster);
      const [diverged] = (await cluster.followers()) as [ClusterNode];
      const others = cluster.nodes.filter((node) => node !== diverged);
      await injectDivergence(diverged, '{"at":"one"}');
      // With three nodes, the divergence would be detected before the diverged node became the leader. Two nodes have
      // no majority to decide.
      const [stopped, healthy] = others as [ClusterNode, ClusterNode];
      await stopped.kill();
      await diverged.spawn();
      await makeLeader(cluster, diverged, healthy);
      await stopped.start();
      await stopsServing(cluster, diverged, path);
      const successor = await eventually('there is a new leader', async () => {
        const current = await cluster.leaderNow();
        return current === diverged ? undefined : current;
      });
      await successor.untilReady();
      await cluster.waitForLog(diverged, 'differs from that of the majority');
      const body = { content: { at: 'others' }, expectedVersion: 1 };
      for (const node of others) {
        await node.untilReady();
        const reply = await cluster.admin.send(node.url, 'GET', path);
        expect(reply).toMatchObject({ status: 200, body: { content: { at: 'all' } } });
      }
      expect(await cluster.admin.send(successor.url, 'PUT', path, { body })).toMatchObject({ status: 200 });
      expect(await diverged.isReady()).toBe(false);
    }));

  it('takes all nodes out of service if no majority agrees', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const path = await aSharedConfig(cluster);
      const [one, other] = (await cluster.followers()) as [ClusterNode, ClusterNode];
      await injectDivergence(one, '{"at":"one"}');
      await one.spawn();
      await cluster.leader();
      await injectDivergence(other, '{"at":"other"}');
      await other.spawn();
      await Promise.all(cluster.nodes.map((node) => stopsServing(cluster, node, path)));
    }));
});
