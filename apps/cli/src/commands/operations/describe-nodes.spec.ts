import { type CheckedNode, describeClusterIds } from './describe-nodes';

const aNode = (url: string, fields: Partial<CheckedNode>): CheckedNode => ({
  url,
  isReachable: true,
  isReady: true,
  problems: [],
  ...fields,
});

describe('describeClusterIds', () => {
  it('lists the nodes of each cluster, and says what to do about a second one', () => {
    const nodes = [
      aNode('a', { clusterId: 'new', clusterVersion: 9 }),
      aNode('b', { clusterId: 'old', isReady: false }),
      aNode('c', { clusterId: 'new', clusterVersion: 10 }),
    ];
    expect(describeClusterIds(nodes)).toEqual([
      'Cluster ID new, cluster version 10: a c',
      'Cluster ID old: b',
      expect.stringMatching(/2 different clusters.*ConfigGuardianTwoClusters/),
    ]);
  });

  it('names the ready nodes that report no cluster ID, and does not count them as a cluster', () => {
    const nodes = [aNode('a', { clusterId: 'new', clusterVersion: 9 }), aNode('b', {}), aNode('c', { isReady: false })];
    expect(describeClusterIds(nodes)).toEqual([
      'Cluster ID new, cluster version 9: a',
      'Cluster ID unknown, because the release is too old: b',
    ]);
  });
});
