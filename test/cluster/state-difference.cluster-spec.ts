import { eventually } from '../support/eventually';
import { codeOf } from './clients/request';
import { aPlace } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import type { ClusterOfProcesses } from './processes/cluster-of-processes';
import { withCluster } from './processes/cluster-of-processes';

/**
 * Changes a row on a stopped node and updates its hash to match, so that the node cannot notice on its own. A bit flip
 * in memory or a nondeterministic `apply` would have the same effect.
 */
async function plantDifference(node: ClusterNode, content: string): Promise<void> {
  await node.stop();
  await node.query(`UPDATE configs SET content = '${content}' WHERE key = 'shared'`);
  await node.spawn();
  const computed = await eventually(`${node.id} fails to start and logs the actual hash of its rows`, () =>
    node.isRunning ? undefined : /\(([0-9a-f]{32}) instead of [0-9a-f]{32}\)/.exec(node.log)?.[1],
  );
  await node.query(`UPDATE raft_meta SET row_hash = '${computed}'`);
}

async function aSharedConfig(cluster: ClusterOfProcesses): Promise<string> {
  const place = await aPlace(cluster.admin, 'difference', []);
  const configs = `/v1/projects/${place.projectId}/configs`;
  await cluster.admin.do('POST', configs, { key: 'shared', schemaId: place.schemaId, content: { at: 'all' } });
  await cluster.converged();
  return `${configs}/shared`;
}

/** Checks the reason too, because a node that is still starting is also not ready. */
async function stopsServing(cluster: ClusterOfProcesses, node: ClusterNode, path: string): Promise<void> {
  await eventually(`${node.id} rejects reads because of its state hash`, async () => {
    const reply = await cluster.admin.send(node.url, 'GET', `${path}?consistency=local`);
    if (reply.type !== 'answer' || reply.status !== 503 || codeOf(reply) !== 'not-ready') return undefined;
    return /state hash.* has stopped serving/.test(String(reply.body['detail']));
  });
  expect(await node.isReady()).toBe(false);
}

/** Waits until `target` is the leader. Both nodes are running, and `other` transfers leadership if necessary. */
async function leads(cluster: ClusterOfProcesses, wanted: ClusterNode, other: ClusterNode): Promise<void> {
  await eventually(`${wanted.id} is the leader`, async () => {
    const leader = await cluster.leader();
    if (leader === wanted) return true;
    const reply = await cluster.admin.send(other.url, 'POST', '/v1/cluster/leader/transfer', {
      body: { to: wanted.id },
    });
    return reply.type === 'answer' && reply.status === 200;
  });
}

describe('injected state divergence', () => {
  it('takes the minority out of service while the others continue', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const path = await aSharedConfig(cluster);
      const leader = await cluster.leader();
      const [odd, other] = (await cluster.followers()) as [ClusterNode, ClusterNode];
      await plantDifference(odd, '{"at":"one"}');
      await odd.spawn();
      await stopsServing(cluster, odd, path);
      for (const node of [leader, other]) {
        await node.untilReady();
        const reply = await cluster.admin.send(node.url, 'GET', path);
        expect(reply).toMatchObject({ status: 200, body: { content: { at: 'all' } } });
        await cluster.logged(node, `${odd.id} has a different state than this node`);
      }
      await cluster.logged(odd, `The state hash of ${odd.id} differs from that of the majority`);
    }));

  it('takes a diverged leader out of service after it transfers leadership', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const path = await aSharedConfig(cluster);
      const [odd] = (await cluster.followers()) as [ClusterNode];
      const others = cluster.nodes.filter((node) => node !== odd);
      await plantDifference(odd, '{"at":"one"}');
      // With three nodes, the divergence would be detected before the diverged node became the leader. Two nodes have
      // no majority to decide.
      const [late, kept] = others as [ClusterNode, ClusterNode];
      await late.kill();
      await odd.spawn();
      await leads(cluster, odd, kept);
      await late.start();
      await stopsServing(cluster, odd, path);
      const successor = await eventually('there is a new leader', async () => {
        const now = await cluster.leaderNow();
        return now === odd ? undefined : now;
      });
      await successor.untilReady();
      await cluster.logged(odd, 'differs from that of the majority');
      const body = { content: { at: 'others' }, expectedVersion: 1 };
      for (const node of others) {
        await node.untilReady();
        const reply = await cluster.admin.send(node.url, 'GET', path);
        expect(reply).toMatchObject({ status: 200, body: { content: { at: 'all' } } });
      }
      expect(await cluster.admin.send(successor.url, 'PUT', path, { body })).toMatchObject({ status: 200 });
      expect(await odd.isReady()).toBe(false);
    }));

  it('takes all nodes out of service if no majority agrees', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const path = await aSharedConfig(cluster);
      const [one, other] = (await cluster.followers()) as [ClusterNode, ClusterNode];
      await plantDifference(one, '{"at":"one"}');
      await one.spawn();
      await cluster.leader();
      await plantDifference(other, '{"at":"other"}');
      await other.spawn();
      await Promise.all(cluster.nodes.map((node) => stopsServing(cluster, node, path)));
    }));
});
