import { configuration } from '@config-guardian/raft';
import { aCluster, aNode, codeOf } from '../test/test-cluster';
import { bytes, RecordingConsumer } from '../test/recording-consumer';
import { LogMismatch } from './log-mismatch';
import { openRaftLog } from './open-raft-log';

describe('RaftLog startup on a single node', () => {
  it('rejects a database that is ahead of the log or behind its first entry, and says what to do', async () => {
    const node = await aNode({ limits: { keptEntries: 1, segmentBytes: 8192 } });
    for (let i = 0; i < 100; i += 1) await node.log.propose(bytes('x'.repeat(300)));
    node.log.release(101);
    await node.stop();
    await node.open(configuration([]));
    const ahead = node.log.start(new RecordingConsumer(102));
    await expect(ahead).rejects.toThrow(
      /database is ahead of the log.*entries \d+ to 101.*applied 102.*Restore DATA_DIR/,
    );
    await expect(ahead).rejects.toBeInstanceOf(LogMismatch);
    const { firstIndex } = node.log.status();
    expect(firstIndex).toBeGreaterThan(50);
    await expect(node.log.start(new RecordingConsumer(firstIndex - 2))).rejects.toThrow(
      /behind the log's first entry.*restore a backup into an empty DATA_DIR/,
    );
    await node.log.start(new RecordingConsumer(firstIndex - 1));
    expect(node.log.status().appliedIndex).toBe(102);
  });

  it("rejects another node's log and a missing log", async () => {
    const node = await aNode();
    await node.stop();
    const common = { directory: '/log', fileSystem: node.disk, onFatal: () => undefined };
    await expect(openRaftLog({ ...common, nodeId: 'n2' })).rejects.toThrow(/belongs to node n1.*NODE_ID=n1/);
    await expect(openRaftLog({ ...common, directory: '/none', nodeId: 'n1' })).rejects.toThrow('no log in /none');
    await node.restart();
  });

  it('rejects a membership that it cannot parse', async () => {
    const node = await aNode();
    await node.stop();
    await node.open(configuration([]));
    await expect(node.log.start(new RecordingConsumer(1, '{"voters":["n1"],"learners":[]}'))).rejects.toThrow(
      /membership stored at index 1 cannot be read/,
    );
  });
});

describe('a node that has committed entries the others have lost', () => {
  it('halts instead of serving a divergent history when a wiped node and a lagging node elect a leader without it', async () => {
    const cluster = await aCluster(3);
    const initialConfiguration = configuration(cluster.nodes.map(({ member }) => member));
    const newest = cluster.leader!;
    const [lagging, wiped] = cluster.followers();
    await lagging!.stop();
    for (let i = 0; i < 5; i += 1) await cluster.clock.settled(newest.log.propose(bytes(`acknowledged ${i}`)));
    await newest.stop();
    await wiped!.stop();
    for (const name of wiped!.disk.list('/log')) wiped!.disk.remove(`/log/${name}`);
    wiped!.consumer = new RecordingConsumer(0);
    await wiped!.start(initialConfiguration);
    await lagging!.restart();
    await cluster.clock.until('they have elected a leader', () => wiped!.leads || lagging!.leads);
    await newest.restart();
    await cluster.clock.until('the node has halted', () => newest.fatalErrors.length > 0);
    expect(newest.fatalErrors[0]).toBeInstanceOf(LogMismatch);
    expect(newest.fatalErrors[0]!.message).toMatch(
      /have lost entries that (n\d) knows to be committed.*keep its disk.*recover.* on \1/,
    );
    expect(await codeOf(newest.log.readIndex())).toBe('stopped');
  });
});
