import { eventually } from '../support/eventually';
import type { ClusterNode } from './processes/cluster-node';
import { withCluster } from './processes/cluster-of-processes';
import { membersOf } from './processes/members-of';

describe('moving a standalone node to another machine', () => {
  it('allows removing the old node only once the new one is a voter', () =>
    withCluster({ size: 1 }, async (cluster) => {
      const [old] = cluster.nodes as [ClusterNode];
      await cluster.admin.do('POST', '/v1/projects', { name: 'kept' });
      const fresh = await cluster.join('node-2');
      await fresh.spawn();
      await eventually('the new node has joined', async () => 'node-2' in (await membersOf(cluster)));
      await eventually('the old node can be removed', async () => {
        const reply = await cluster.admin.send(old.url, 'DELETE', `/v1/cluster/members/${old.id}`);
        if (reply.type === 'response' && reply.status === 200) return true;
        expect(reply).toMatchObject({ status: 409, body: { code: 'last-voter' } });
        return undefined;
      });
      await old.stop();
      const reply = await cluster.admin.send(fresh.url, 'GET', '/v1/projects');
      expect(reply).toMatchObject({ status: 200, body: { items: [{ name: 'kept' }] } });
    }));
});
