import { joinUnderLoad } from './clients/join-under-load';
import { withCluster } from './processes/cluster-of-processes';

it('a node joins by snapshot and log under load, without a lost write or a leader change', () =>
  withCluster({ size: 3 }, async (cluster) => {
    const { during, problems, hasSameLeader } = await joinUnderLoad(cluster);
    expect(during.length).toBeGreaterThan(500);
    expect(problems).toEqual([]);
    expect(hasSameLeader).toBe(true);
  }));
