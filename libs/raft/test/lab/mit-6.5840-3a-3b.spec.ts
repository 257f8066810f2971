import { commands, LabCluster, others, seededRandom } from './lab-cluster';

describe('MIT 6.5840 3A: election', () => {
  test('TestInitialElection3A: elects one leader, and terms are stable without failures', () => {
    const cluster = new LabCluster(3);
    const leader = cluster.leader();
    const term = cluster.term(leader);
    cluster.run(100);
    expect(cluster.leaders()).toEqual([leader]);
    expect(cluster.ids.map((id) => cluster.term(id))).toEqual([term, term, term]);
  });

  test('TestReElection3A: re-elects after a failure, elects no leader without a quorum, and the old leader rejoins as a follower', () => {
    const cluster = new LabCluster(3);
    const first = cluster.leader();
    cluster.disconnect(first);
    const second = cluster.leader();
    expect(second).not.toBe(first);
    cluster.connect(first);
    cluster.run(20);
    expect(cluster.leaders()).toEqual([second]);
    cluster.disconnect(second, others(cluster, second)[0]!);
    cluster.run(60);
    expect(cluster.leaders()).toEqual([]);
    cluster.connect(...cluster.ids);
    cluster.leader();
  });

  test('TestManyElections3A: elects a leader repeatedly with three of seven servers disconnected at random', () => {
    const cluster = new LabCluster(7);
    const random = seededRandom(5);
    cluster.leader();
    for (let round = 0; round < 20; round++) {
      const disconnected = [0, 1, 2].map(() => cluster.ids[Math.floor(random() * 7)]!);
      cluster.disconnect(...disconnected);
      cluster.leader();
      cluster.connect(...disconnected);
    }
    cluster.leader();
  });
});

describe('MIT 6.5840 3B: the log', () => {
  test('TestBasicAgree3B: commits nothing before it is proposed, and everything in order', () => {
    const cluster = new LabCluster(5);
    const leader = cluster.leader();
    const base = cluster.server(leader).node.status().commit;
    expect(commands(3, 'a').map((command) => cluster.commitCommand(command, 5))).toEqual([
      base + 1,
      base + 2,
      base + 3,
    ]);
  });

  test('TestRPCBytes3B: each command is sent to each follower once', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('x', 3);
    const before = cluster.bytes;
    for (const command of commands(10, 'y'.repeat(5000))) cluster.commitCommand(command, 3);
    expect(cluster.bytes - before).toBe(10 * 2 * 5001);
  });

  test('TestFollowerFailure3B: commits with one follower disconnected, but not with both', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('a', 3);
    const disconnected = others(cluster, cluster.leader())[0]!;
    cluster.disconnect(disconnected);
    cluster.commitCommand('b', 2);
    cluster.run(20);
    const last = cluster.commitCommand('c', 2);
    const leader = cluster.leader();
    cluster.disconnect(...others(cluster, leader));
    expect(cluster.propose(leader, 'never')).toBe(last + 1);
    cluster.run(40);
    expect(cluster.countServersThatApplied(last + 1)).toBe(0);
  });

  test('TestLeaderFailure3B: commits after the first leader fails, but not after the second', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('a', 3);
    const first = cluster.leader();
    cluster.disconnect(first);
    cluster.commitCommand('b', 2);
    cluster.run(20);
    cluster.commitCommand('c', 2);
    const second = cluster.leader();
    expect(second).not.toBe(first);
    cluster.disconnect(second);
    // Propose on every server immediately, before the second leader can notice that it is isolated.
    const accepted = cluster.ids.filter((id) => cluster.propose(id, 'never') !== undefined);
    expect(accepted).toEqual([second]);
    cluster.run(40);
    expect(cluster.ids.filter((id) => [...cluster.server(id).applied.values()].includes('never'))).toEqual([]);
  });

  test('TestFailAgree3B: a reconnected follower catches up', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('a', 3);
    const disconnected = others(cluster, cluster.leader())[0]!;
    cluster.disconnect(disconnected);
    for (const command of commands(4, 'b')) cluster.commitCommand(command, 2);
    cluster.connect(disconnected);
    cluster.commitCommand('c', 3);
  });

  test('TestFailNoAgree3B: commits nothing while a majority is disconnected', () => {
    const cluster = new LabCluster(5);
    cluster.commitCommand('a', 5);
    const leader = cluster.leader();
    const disconnected = others(cluster, leader).slice(0, 3);
    cluster.disconnect(...disconnected);
    const index = cluster.propose(leader, 'lost');
    cluster.run(50);
    expect(cluster.countServersThatApplied(index!)).toBe(0);
    cluster.connect(...disconnected);
    cluster.commitCommand('b', 5);
  });

  test('TestConcurrentStarts3B: concurrent proposals get different indexes and are all committed', () => {
    const cluster = new LabCluster(3);
    const leader = cluster.leader();
    const indexes = commands(5, 'c').map((command) => cluster.propose(leader, command)!);
    cluster.run(10);
    expect(new Set(indexes).size).toBe(5);
    expect(indexes.map((index) => cluster.countServersThatApplied(index))).toEqual([3, 3, 3, 3, 3]);
  });

  test('TestRejoin3B: a partitioned leader discards its uncommitted entries', () => {
    const cluster = new LabCluster(3);
    cluster.commitCommand('a', 3);
    const first = cluster.leader();
    cluster.disconnect(first);
    for (const command of commands(3, 'lost')) cluster.propose(first, command);
    cluster.commitCommand('b', 2);
    const second = cluster.leader();
    cluster.disconnect(second);
    cluster.connect(first);
    cluster.commitCommand('c', 2);
    cluster.connect(second);
    cluster.commitCommand('d', 3);
  });

  test('TestBackup3B: repairs long divergent logs in few round trips', () => {
    const cluster = new LabCluster(5);
    cluster.commitCommand('a', 5);
    const first = cluster.leader();
    const [companion, ...rest] = others(cluster, first);
    cluster.disconnect(...rest);
    for (const command of commands(50, 'lost')) cluster.propose(first, command);
    cluster.run(5);
    cluster.disconnect(first, companion!);
    cluster.connect(...rest);
    for (const command of commands(50, 'b')) cluster.commitCommand(command, 3);
    cluster.connect(first, companion!);
    const before = cluster.messages;
    cluster.commitCommand('c', 5);
    expect(cluster.messages - before).toBeLessThan(200);
  });

  test('TestCount3B: an election, ten commands and an idle period take few messages', () => {
    const cluster = new LabCluster(3);
    const leader = cluster.leader();
    const elected = cluster.messages;
    // An RPC is a message plus its response. The lab allows 30 RPCs.
    expect(elected).toBeGreaterThan(0);
    expect(elected).toBeLessThanOrEqual(2 * 30);

    const term = cluster.term(leader);
    const proposed = commands(11, 'c');
    const indexes = proposed.map((command) => cluster.propose(leader, command)!);
    expect(indexes).toEqual(proposed.map((_, at) => indexes[0]! + at));
    while (cluster.countServersThatApplied(indexes.at(-1)!) < 3) cluster.run(1);
    for (const id of cluster.ids) {
      expect(indexes.map((index) => cluster.server(id).applied.get(index))).toEqual(proposed);
    }
    expect(cluster.term(leader)).toBe(term);
    expect(cluster.messages - elected).toBeLessThanOrEqual(2 * (10 + 1 + 3) * 3);

    cluster.run(5);
    const before = cluster.messages;
    cluster.run(20);
    // Each tick sends one heartbeat to each of the two followers, and gets a response.
    expect(cluster.messages - before).toBe(20 * 2 * 2);
  });
});
