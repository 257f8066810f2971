import { configuration, type MemberChange, type MembershipChange } from '@config-guardian/raft';
import { aCluster, type Cluster, type ClusterNode, codeOf, timesApplied } from '../test/test-cluster';
import { bytes } from '../test/recording-consumer';
import type { LogError } from './replicated-log';

const change = (...changes: MemberChange[]): MembershipChange => ({ type: 'change', changes, transition: 'auto' });

describe('RaftLog with three nodes: membership', () => {
  const learner = (node: ClusterNode): MemberChange => ({ type: 'add-learner', member: node.member });
  const voter = (node: ClusterNode): MemberChange => ({ type: 'add-voter', member: node.member });
  const removal = (node: ClusterNode): MemberChange => ({ type: 'remove', member: node.member });

  async function aClusterWithFourthNode(): Promise<{ cluster: Cluster; fourth: ClusterNode }> {
    const cluster = await aCluster(3);
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('early')));
    const fourth = cluster.addNode();
    await fourth.start(configuration([]));
    return { cluster, fourth };
  }

  it('adds, promotes, demotes and removes a learner, from any node', async () => {
    const { cluster, fourth } = await aClusterWithFourthNode();
    const [follower] = cluster.followers();
    await cluster.clock.settled(follower!.log.changeMembership(change(learner(fourth))));
    await cluster.waitUntilInSync();
    expect(fourth.consumer.commands).toEqual(['early']);
    expect(fourth.log.status()).toMatchObject({ role: 'learner', learners: ['n4'] });
    await cluster.clock.settled(fourth.log.changeMembership(change(voter(fourth))));
    await cluster.clock.advance(200);
    const { members, voters } = cluster.leader!.log.status();
    expect(voters).toEqual(['n1', 'n2', 'n3', 'n4']);
    expect(members.map(({ nodeId, state }) => `${nodeId} ${state}`)).toContain('n4 replicate');
    for (const { lastContactMs, matchIndex } of members) {
      expect(lastContactMs).toBeLessThan(150);
      expect(matchIndex).toBe(cluster.leader!.log.status().lastIndex);
    }
    await cluster.clock.settled(cluster.leader!.log.changeMembership(change(learner(fourth))));
    await cluster.clock.settled(cluster.leader!.log.changeMembership(change(removal(fourth))));
    expect(JSON.parse(cluster.leader!.consumer.membership)).toEqual(configuration(['n1#a', 'n2#a', 'n3#a']));
  });

  it('replaces a node through joint consensus, and resolves after leaving the joint configuration', async () => {
    const { cluster, fourth } = await aClusterWithFourthNode();
    const [follower] = cluster.followers();
    await cluster.clock.settled(cluster.leader!.log.changeMembership(change(learner(fourth))));
    await cluster.clock.settled(cluster.leader!.log.changeMembership(change(voter(fourth), removal(follower!))));
    const { voters, outgoing } = JSON.parse(cluster.leader!.consumer.membership) as Record<string, string[]>;
    expect(outgoing).toEqual([]);
    expect(voters).toHaveLength(3);
    expect(voters).not.toContain(follower!.member);
  });

  it('reports why a change is rejected', async () => {
    const { cluster, fourth } = await aClusterWithFourthNode();
    const [follower] = cluster.followers();
    const rejectionOf = async (requested: MembershipChange): Promise<unknown> =>
      cluster.clock.settled(
        follower!.log.changeMembership(requested).catch(({ code, reason }: LogError) => [code, reason]),
      );
    expect(await rejectionOf(change(voter(cluster.nodes[0]!)))).toEqual(['refused', 'no-change']);
    expect(await rejectionOf(change(...cluster.nodes.map(removal)))).toEqual(['refused', 'no-voters']);
    const otherIncarnation = { type: 'add-learner', member: 'n1#other' } as const;
    expect(await rejectionOf(change(otherIncarnation))).toEqual(['refused', 'two-incarnations']);
    expect(fourth.log.status().voters).toEqual([]);
  });

  it('elects a new leader when the leader removes itself', async () => {
    const cluster = await aCluster(3);
    const leader = cluster.leader!;
    await cluster.clock.settled(leader.log.changeMembership(change(removal(leader))));
    await cluster.clock.until(
      'another node is the leader',
      () => cluster.leader !== undefined && cluster.leader !== leader,
    );
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('x')));
  });

  it('is not disrupted by a removed node that keeps sending messages', async () => {
    const cluster = await aCluster(3);
    const [removed] = cluster.followers();
    await cluster.clock.settled(cluster.leader!.log.changeMembership(change(removal(removed!))));
    const { term } = cluster.leader!.log.status();
    const call = codeOf(removed!.log.propose(bytes('from outside'), { deadlineMs: cluster.clock.time + 4_000 }));
    await cluster.clock.advance(10_000);
    expect(await call).toBe('no-leader');
    expect(cluster.leader!.log.status()).toMatchObject({ term, voters: expect.not.arrayContaining([removed!.nodeId]) });
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('x')));
    expect(timesApplied(cluster.leader!, 'from outside')).toBe(0);
  });

  it('restores the membership at startup, from either the consumer or the log', async () => {
    const { cluster, fourth } = await aClusterWithFourthNode();
    await cluster.clock.settled(cluster.leader!.log.changeMembership(change(learner(fourth))));
    await cluster.waitUntilInSync();
    for (const node of cluster.nodes) await node.crash();
    for (const node of cluster.nodes) {
      // Simulate a database that has not written the change yet.
      if (node !== fourth) {
        node.consumer.entries = node.consumer.entries.slice(0, 1);
        node.consumer.appliedIndex = 1;
        node.consumer.membership = '';
      }
      await node.restart();
      expect(node.log.status().learners).toEqual(['n4']);
    }
    await cluster.waitForLeader();
    await cluster.waitUntilInSync();
  });
});
