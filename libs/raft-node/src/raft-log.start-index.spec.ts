import { configuration } from '@config-guardian/raft';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Cluster, type ClusterNode } from '../test/test-cluster';
import { FileSnapshots } from '../test/file-snapshots';
import { bytes } from '../test/recording-consumer';
import { startIndexOf } from './formation/start-index';

describe('a cluster whose log starts far from index 0', () => {
  const startIndex = startIndexOf('cluster');
  let root: string;
  beforeEach(() => (root = mkdtempSync(join(tmpdir(), 'start-index-'))));
  afterEach(() => rmSync(root, { recursive: true, force: true }));

  it('elects a leader, commits writes, survives a leader crash, and adds an empty member', async () => {
    const cluster = new Cluster({ snapshotsIn: root });
    const aNode = (appliedIndex: number): ClusterNode => {
      const node = cluster.addNode();
      node.consumer.appliedIndex = appliedIndex;
      node.consumer.snapshots = new FileSnapshots(() => node.consumer);
      return node;
    };
    const nodes = [aNode(startIndex), aNode(startIndex), aNode(startIndex)];
    const initialConfiguration = configuration(nodes.map(({ member }) => member));
    for (const node of nodes) await node.start(initialConfiguration, { startIndex });
    const first = await cluster.waitForLeader();
    const { index } = await cluster.clock.settled(cluster.followers()[0]!.log.propose(bytes('on a follower')));
    // The leader's no-op entry comes first.
    expect(index).toBe(startIndex + 2);

    await first.crash('power');
    await cluster.clock.until(
      'another node is the leader',
      () => cluster.leader !== undefined && cluster.leader !== first,
    );
    await cluster.clock.settled(cluster.leader!.log.propose(bytes('without the first')));
    await first.restart();
    await cluster.waitUntilInSync();

    const joining = aNode(0);
    await joining.start(configuration([]));
    const changes = [{ type: 'add-learner', member: joining.member }] as const;
    await cluster.clock.settled(cluster.leader!.log.changeMembership({ type: 'change', changes, transition: 'auto' }));
    await cluster.clock.until(
      'the new member has caught up',
      () => joining.consumer.appliedIndex === cluster.leader!.consumer.appliedIndex,
    );
    for (const { consumer, fatalErrors } of cluster.nodes) {
      expect(consumer.commands).toEqual(['on a follower', 'without the first']);
      expect(fatalErrors).toEqual([]);
    }
  });
});
