import { eventually } from '../support/eventually';
import { startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { SrvServer } from './dns/srv-server';
import { withCluster } from './processes/cluster-of-processes';

const name = '_raft._tcp.config.test';

describe('a node that joins through SRV records', () => {
  let dns: SrvServer;
  beforeAll(async () => void (dns = await SrvServer.open()));
  afterAll(() => dns.close());

  it('keeps querying until a record points to a cluster node', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'names', ['one', 'two']);
      const writers = await startWriters(cluster.admin, project, () => cluster.nodes.map(({ url }) => url));
      const { NODE_OPTIONS } = cluster.links.variablesOf('node-4');
      const fourth = await cluster.add('node-4', {
        CLUSTER_JOIN: `srv:${name}`,
        LOG_LEVEL: 'info',
        ...dns.variables(NODE_OPTIONS),
      });
      await fourth.spawn();
      await eventually('it logs that there are no records', () =>
        new RegExp(`not added to the cluster yet: srv:${name}`).test(fourth.log),
      );
      expect(await fourth.isReady()).toBe(false);

      const leader = await cluster.leader();
      const targets = [{ name: 'localhost', port: 1 }, ...cluster.nodes.slice(0, 3).map(targetOf)];
      dns.set(name, targets);
      await fourth.untilReady();
      await eventually('it is a voter', async () => {
        const members = (await cluster.status(leader))?.members ?? [];
        return members.some(({ id, role }) => id === 'node-4' && role === 'voter');
      });
      expect(dns.queries.filter((query) => query === name).length).toBeGreaterThan(1);
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
    }));
});

const targetOf = ({ raftAddress }: { readonly raftAddress: string }): { name: string; port: number } => ({
  name: 'localhost',
  port: Number(raftAddress.slice(raftAddress.lastIndexOf(':') + 1)),
});
