import { type Cluster, describeCluster } from './describe-cluster';

type Member = Cluster['members'][number];

function describeNodes(leaderId: string | null, ...nodes: readonly Partial<Member>[]): readonly string[] {
  const members: readonly Member[] = nodes.map((node, index) => ({
    id: `n${index}`,
    role: 'voter',
    isLeader: leaderId === `n${index}`,
    raftAddress: 'host:7400',
    apiAddress: 'http://host',
    version: '0.5.0',
    matchIndex: 900,
    lastContactMs: 20,
    encryption: { status: 'ok', detail: '', keys: [] },
    ...node,
  }));
  return describeCluster({
    clusterId: 'c',
    nodeId: 'n0',
    leaderId,
    commitIndex: 900,
    clusterVersion: 5,
    members,
  } as Cluster);
}

describe('describeCluster', () => {
  it('names the problem of each node, and counts only voters towards the quorum', () => {
    const encryption: Member['encryption'] = { status: 'mismatch', detail: 'Key "b" is missing.', keys: [] };
    const nodes = [{}, { lastContactMs: 6_000 }, { matchIndex: 5 }, { role: 'learner', encryption }] as const;
    expect(describeNodes('n0', ...nodes)).toEqual([
      'NODE  ROLE     STATUS        INDEX  VERSION  URL',
      'n0    leader   healthy       900    0.5.0    http://host',
      'n1    voter    unreachable   900    0.5.0    http://host',
      'n2    voter    behind        5      0.5.0    http://host',
      'n3    learner  key mismatch  900    0.5.0    http://host',
      'Cluster ID c.',
      'Cluster version 5. Writes need 2 of 3 voters; reachable: 2.',
      'n3: Key "b" is missing.',
    ]);
  });

  it.each([null, 'n1'])('calls no node unreachable if the leader (%s) has not responded', (leaderId) => {
    const unknown = { matchIndex: null, lastContactMs: null };
    expect(describeNodes(leaderId, unknown, unknown).join('\n')).toMatch(
      /(?:unknown.*\n.*){2}\n.*cannot reach a leader/,
    );
  });

  it.each([null, 'n0'])('points to PostgreSQL instead of a quorum if replicas share it (leader: %s)', (leaderId) => {
    const text = describeNodes(leaderId, { raftAddress: '' }, { raftAddress: '' }).join('\n');
    expect(text).toContain('PostgreSQL');
    expect(text).not.toContain('voter');
  });
});
