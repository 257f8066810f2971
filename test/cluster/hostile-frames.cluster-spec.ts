import { setTimeout as wait } from 'node:timers/promises';
import { Tap } from '../../libs/raft-node/test/tap';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { type RetryingWriter, startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import type { ClusterNode } from './processes/cluster-node';
import { type ClusterOfProcesses, clusterSecret, withCluster } from './processes/cluster-of-processes';
import { refusedConnections } from './processes/refused-connections';
import { seed } from './seed';
import { dialAs, FRAME_HEADER_BYTES, header, UntrustedClient } from './strangers/untrusted-client';

const hello = 1;
/** Longer than a leader election takes. */
const settleMs = 2_000;

interface Scenario {
  readonly cluster: ClusterOfProcesses;
  readonly target: ClusterNode;
  readonly writers: readonly RetryingWriter[];
}

/** Runs `act`, and waits until the node has rejected at least `minCount` more connections for this reason. */
async function expectRejections({ target }: Scenario, reason: string, minCount: number, act: () => Promise<void>) {
  const count = async (): Promise<number> => (await refusedConnections(target))[reason] ?? 0;
  const before = await count();
  await act();
  await eventually(
    `${minCount} more connections are rejected: ${reason}`,
    async () => (await count()) >= before + minCount,
  );
}

async function randomBytes({ target }: Scenario): Promise<void> {
  const random = new Random(seed);
  const before = total(await refusedConnections(target));
  for (let n = 0; n < 60; n += 1) {
    const bytes = Buffer.from(Array.from({ length: random.between(8, 6_000) }, () => random.below(256)));
    // Half of the frames have a valid header.
    if (n % 2 === 0) header(random.between(1, 4), Math.min(bytes.length - FRAME_HEADER_BYTES, 4_000)).copy(bytes);
    new UntrustedClient(target.raftAddress).end(bytes);
  }
  await eventually(
    'nearly all of them are rejected',
    async () => total(await refusedConnections(target)) >= before + 55,
  );
}

/** Sends bytes so slowly that the frame never completes, on many connections at once. */
async function slowLoris(scenario: Scenario): Promise<void> {
  const attackers = Array.from({ length: 20 }, () => new UntrustedClient(scenario.target.raftAddress));
  for (const attacker of attackers) attacker.write(header(hello, 4_000));
  const drip = setInterval(() => {
    for (const attacker of attackers) attacker.write(Buffer.from([0x20]));
  }, 200);
  await expectRejections(scenario, 'slow', attackers.length, async () => undefined);
  clearInterval(drip);
  await eventually('all are closed', () => attackers.every(({ isClosed }) => isClosed));
}

const oversized = (scenario: Scenario): Promise<void> =>
  expectRejections(scenario, 'frame-too-large', 1, async () => {
    const attacker = new UntrustedClient(scenario.target.raftAddress);
    attacker.write(header(hello, 0x7fff_ffff));
    await eventually('it is closed after the header', () => attacker.isClosed);
  });

const wrongSecret = (scenario: Scenario): Promise<void> =>
  expectRejections(scenario, 'secret', 1, async () => {
    const dial = dialAs({ secret: 'not the secret of this cluster', clusterId: null }, scenario.target.raftAddress);
    await expect(dial).rejects.toMatchObject({ code: 'refused' });
  });

const wrongCluster = (scenario: Scenario): Promise<void> =>
  expectRejections(scenario, 'cluster', 1, async () => {
    const dial = dialAs({ secret: clusterSecret, clusterId: 'another-cluster' }, scenario.target.raftAddress);
    await expect(dial).rejects.toMatchObject({ code: 'refused' });
  });

/** Replays the exact bytes that a peer sent over an authenticated connection. */
async function replayed(scenario: Scenario): Promise<void> {
  const { target, writers } = scenario;
  const tap = await new Tap(target.raftAddress).open();
  await target.stop();
  await target.start({ RAFT_ADVERTISE: tap.address });
  const tapped = await eventually('the tap has recorded traffic from a peer', () =>
    tap.connections.find(({ fromDialler }) => Buffer.concat(fromDialler).length > 20_000),
  );
  await Promise.all(writers.map((writer) => writer.next()));
  const recorded = Buffer.concat(tapped.fromDialler);
  for (let round = 0; round < 3; round += 1)
    await expectRejections(scenario, 'secret', 1, async () => {
      const attacker = new UntrustedClient(target.raftAddress);
      attacker.write(recorded);
      await eventually('it is closed', () => attacker.isClosed);
    });
  // Move the node back to its own address before closing the tap.
  await target.stop();
  await target.start();
  await tap.close();
}

const total = (counts: Readonly<Record<string, number>>): number =>
  Object.values(counts).reduce((sum, count) => sum + count, 0);

describe("a node's peer port under attack", () => {
  it('rejects and counts invalid and replayed traffic, without affecting the cluster', () =>
    withCluster({ size: 3 }, async (cluster) => {
      const project = await createProject(cluster.admin, 'strangers', ['one', 'two']);
      const writers = await startWriters(cluster.admin, project, () => cluster.nodes.map(({ url }) => url));
      const leader = await cluster.leader();
      const before = await cluster.status(leader);
      // An attack on the leader would do the most harm.
      const scenario = { cluster, target: leader, writers };
      for (const attack of [randomBytes, slowLoris, oversized, wrongSecret, wrongCluster]) await attack(scenario);
      await wait(settleMs);
      await Promise.all(writers.map((writer) => writer.next()));
      const after = await cluster.status(leader);
      expect([after?.term, after?.leaderId]).toEqual([before?.term, leader.id]);
      console.log(`seed ${seed}: rejected by the leader ${JSON.stringify(await refusedConnections(leader))}`);

      const [follower] = (await cluster.followers()) as [ClusterNode];
      await replayed({ ...scenario, target: follower });
      expect(await stopAndVerify(writers)).toEqual([]);
      await cluster.waitForConvergence();
      const { members } = await cluster.admin.do('GET', '/v1/cluster');
      expect(members).toHaveLength(3);
    }));
});
