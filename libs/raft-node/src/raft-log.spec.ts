import { configuration } from '@config-guardian/raft';
import { aNode, codeOf } from '../test/test-cluster';
import { bytes, RecordingConsumer } from '../test/recording-consumer';
import { DirectoryInUse } from './disk/file-system';
import { allocateProposal } from './driver/command-header';
import { LogPoisoned } from './wal/log-damage';

const waitTwoTurns = (): Promise<void> => new Promise((resolve) => setImmediate(() => setImmediate(resolve)));

describe('RaftLog with a single node', () => {
  it('resolves a proposal with its index, term and result once it is durable and applied', async () => {
    const node = await aNode();
    const proposed = await node.log.propose(bytes('a'));
    expect(proposed).toEqual({ index: 2, term: 1, result: 'result 2' });
    const { entries } = node.consumer;
    await node.crash('power');
    node.consumer = new RecordingConsumer();
    await node.start(configuration([]));
    expect(node.consumer.commands).toEqual(['a']);
    expect(node.consumer.entries[1]).toEqual(entries[1]);
  });

  it('starts a new term with its own vote and a no-op entry on every restart', async () => {
    const node = await aNode();
    await node.stop();
    await node.restart();
    expect(node.log.status()).toMatchObject({
      role: 'leader',
      leaderId: 'n1',
      term: 2,
      firstIndex: 1,
      lastIndex: 2,
      commitIndex: 2,
      appliedIndex: 2,
      voters: ['n1'],
      learners: [],
      members: [{ nodeId: 'n1', member: 'n1#a', role: 'voter', matchIndex: 2, lastContactMs: 0 }],
    });
    expect(node.consumer.entries.map(({ term, data }) => [term, data])).toEqual([
      [1, null],
      [2, null],
    ]);
    expect(node.disk.list('/log')).toHaveLength(1);
  });

  it('batches proposals that arrive during a sync', async () => {
    const { log, disk, consumer } = await aNode();
    const before = disk.syncs;
    const proposals = await Promise.all(Array.from({ length: 500 }, (_, i) => log.propose(bytes(`c${i}`))));
    expect(proposals.map(({ index }) => index)).toEqual(Array.from({ length: 500 }, (_, i) => i + 2));
    expect(disk.syncs - before).toBeLessThan(5);
    expect(consumer.commands).toEqual(Array.from({ length: 500 }, (_, i) => `c${i}`));
  });

  it('writes everything queued behind a stalled sync with one more sync', async () => {
    const { log, disk, fileSystem } = await aNode();
    fileSystem.beginStall();
    const first = log.propose(bytes('first'));
    await waitTwoTurns();
    const pendingProposals: Promise<unknown>[] = [];
    for (let round = 0; round < 5; round += 1) {
      pendingProposals.push(log.propose(bytes(`${round}`)));
      await waitTwoTurns();
    }
    const before = disk.syncs;
    fileSystem.endStall();
    await Promise.all([first, ...pendingProposals]);
    expect(disk.syncs - before).toBe(2);
  });

  it('applies a large entry on its own, after giving the consumer a turn to prepare it', async () => {
    const { log, consumer } = await aNode();
    const large = allocateProposal(600 << 10).fill('x');
    await Promise.all([bytes('a'), bytes('b'), large, bytes('c')].map((data) => log.propose(data)));
    expect(consumer.batches).toEqual([1, 2, 1, 1]);
    expect(consumer.commands).toEqual(['a', 'b', large.toString(), 'c']);
    expect(consumer.prepared).toHaveLength(1);
    expect(consumer.prepared[0]).toBe(consumer.entries[3]);
  });

  it('never moves timestamps backward when the wall clock does, and warns about the jump', async () => {
    const node = await aNode();
    await node.log.propose(bytes('a'));
    node.wallOffsetMs = -10_000;
    await node.log.propose(bytes('b'));
    node.wallOffsetMs = 2 ** 41;
    await node.log.propose(bytes('c'));
    const [a, b, c] = node.consumer.times;
    expect(b).toBe(a);
    expect(c).toBe(a! + 2 ** 41);
    expect(node.warnings).toEqual([
      'The wall clock jumped by -10000 ms.',
      `The wall clock jumped by ${2 ** 41 + 10_000} ms.`,
    ]);
    expect(node.leads).toBe(true);
  });

  it('gives entries without a command a timestamp of 0', async () => {
    const { consumer } = await aNode();
    expect(consumer.entries).toEqual([{ index: 1, term: 1, at: 0, data: null, membership: null }]);
  });

  it('replays unapplied entries in batches, as fast as the consumer accepts them', async () => {
    const node = await aNode();
    await Promise.all(Array.from({ length: 600 }, (_, i) => node.log.propose(bytes(`${i} ${'x'.repeat(600)}`))));
    await node.stop();
    const consumer = (node.consumer = new RecordingConsumer(11));
    consumer.pause();
    await node.open(configuration([]));
    const starting = node.log.start(consumer);
    expect(await codeOf(node.log.propose(bytes('early')))).toBe('no-leader');
    expect(await codeOf(node.log.readIndex())).toBe('no-leader');
    await node.world.clock.advance(50);
    expect(consumer.batches).toEqual([]);
    consumer.resume();
    await starting;
    expect(consumer.batches.length).toBeGreaterThan(2);
    expect(Math.max(...consumer.batches)).toBeLessThanOrEqual(256);
    expect(consumer.commands.map((text) => text.split(' ')[0])).toEqual(
      Array.from({ length: 590 }, (_, i) => String(i + 10)),
    );
  });

  it('compacts to the retention limit, but never past what the database has', async () => {
    const node = await aNode({ limits: { keptEntries: 64, segmentBytes: 8192 } });
    for (let i = 0; i < 10; i += 1) {
      await Promise.all(Array.from({ length: 30 }, () => node.log.propose(bytes('x'.repeat(300)))));
    }
    expect(node.log.status().firstIndex).toBe(1);
    node.log.release(100);
    expect(node.log.status().firstIndex).toBe(101);
    node.log.release(10_000);
    expect(node.log.status()).toMatchObject({ firstIndex: 301 - 64 + 1, lastIndex: 301 });
    await node.stop();
    await node.restart();
    expect(node.log.status().firstIndex).toBeGreaterThan(200);
    expect(node.log.status().lastIndex).toBe(302);
  });

  it('also compacts the log by size', async () => {
    const node = await aNode({ limits: { keptBytes: 64 << 10 } });
    await Promise.all(Array.from({ length: 20 }, () => node.log.propose(Buffer.alloc(10_000))));
    node.log.release(21);
    expect(node.log.status().firstIndex).toBe(16);
  });

  it('rejects oversized proposals and those that find the queue full, and recovers with the disk', async () => {
    const { log, fileSystem } = await aNode({ limits: { maxEntryBytes: 1000, maxPending: 8, maxPendingBytes: 4000 } });
    expect(await codeOf(log.propose(Buffer.alloc(1001)))).toBe('too-large');
    fileSystem.beginStall();
    const pendingProposals = Array.from({ length: 8 }, () => log.propose(bytes('x')));
    expect(await codeOf(log.propose(bytes('x')))).toBe('overloaded');
    expect(log.status().pendingProposals).toBe(8);
    fileSystem.endStall();
    await Promise.all(pendingProposals);
    fileSystem.beginStall();
    const large = Array.from({ length: 4 }, () => log.propose(Buffer.alloc(1000)));
    expect(await codeOf(log.propose(Buffer.alloc(1000)))).toBe('overloaded');
    fileSystem.endStall();
    await Promise.all(large);
    expect(log.status()).toMatchObject({ pendingProposals: 0, appliedIndex: 13 });
  });

  it('counts durable but unapplied proposals against the queue limit while the consumer is stalled', async () => {
    const { log, consumer } = await aNode({ limits: { maxPending: 5 } });
    consumer.pause();
    const pendingProposals = Array.from({ length: 5 }, () => log.propose(bytes('x')));
    await waitTwoTurns();
    await waitTwoTurns();
    expect(log.status()).toMatchObject({ commitIndex: 6, appliedIndex: 1 });
    expect(await codeOf(log.propose(bytes('x')))).toBe('overloaded');
    consumer.resume();
    await Promise.all(pendingProposals);
    expect(await log.readIndex()).toBe(6);
  });

  it('rejects proposals while too much data is waiting for the consumer', async () => {
    const { log, consumer, world } = await aNode({ limits: { maxUnappliedBytes: 10_000 } });
    consumer.pause();
    const pendingProposals = Array.from({ length: 12 }, () => log.propose(Buffer.alloc(1000)));
    await world.clock.advance(20);
    expect(await codeOf(log.propose(bytes('x')))).toBe('overloaded');
    consumer.resume();
    await Promise.all(pendingProposals);
    expect(await codeOf(log.propose(bytes('x')))).toBe('resolved');
  });

  it('never applies an entry before its own sync has covered it', async () => {
    const { log, consumer, fileSystem } = await aNode();
    fileSystem.beginStall();
    const proposal = log.propose(bytes('x'));
    await waitTwoTurns();
    expect(consumer.commands).toEqual([]);
    expect(await log.readIndex()).toBe(1);
    fileSystem.endStall();
    await proposal;
    expect(await log.readIndex()).toBe(2);
  });

  it('calls onFatal once when a sync fails, and reports in-flight proposals as outcome-unknown', async () => {
    const node = await aNode();
    const { log, disk, fatalErrors } = node;
    const { syncs } = disk;
    disk.failNext('sync');
    const inFlight = Array.from({ length: 4 }, () => codeOf(log.propose(bytes('x'))));
    expect(await Promise.all(inFlight)).toEqual(Array.from({ length: 4 }, () => 'outcome-unknown'));
    expect(await codeOf(log.propose(bytes('x')))).toBe('stopped');
    expect(await codeOf(log.readIndex())).toBe('stopped');
    expect(fatalErrors).toHaveLength(1);
    expect(fatalErrors[0]).toBeInstanceOf(LogPoisoned);
    expect(disk.syncs).toBe(syncs + 1);
    await expect(node.open(configuration([]))).rejects.toThrow(DirectoryInUse);
    await Promise.all([log.stop(), log.stop()]);
    await node.restart();
    expect(node.consumer.commands.length).toBeLessThanOrEqual(4);
  });

  it('calls onFatal when the consumer throws, and applies nothing more', async () => {
    const { log, consumer, fatalErrors } = await aNode();
    consumer.throwAt = 3;
    const outcomes = await Promise.all(['a', 'b', 'c'].map((text) => codeOf(log.propose(bytes(text)))));
    expect(outcomes).toEqual(['outcome-unknown', 'outcome-unknown', 'outcome-unknown']);
    expect(fatalErrors.map(({ message }) => message)).toEqual(['cannot apply 3']);
    expect(consumer.commands).toEqual(['a']);
    expect(log.status()).toMatchObject({ role: 'follower', leaderId: null });
  });

  it('finishes in-flight proposals when it stops, and rejects new ones', async () => {
    const node = await aNode();
    const proposals = Array.from({ length: 20 }, () => node.log.propose(bytes('x')));
    const stopped = node.log.stop();
    expect(await codeOf(node.log.propose(bytes('y')))).toBe('stopped');
    await node.world.clock.settled(stopped);
    await Promise.all(proposals);
    expect(node.consumer.commands).toHaveLength(20);
    node.disk.losePower();
    await node.restart();
    expect(node.consumer.commands).toHaveLength(20);
  });

  it('stops within the timeout while the consumer is stalled', async () => {
    const { log, consumer, world } = await aNode({ limits: { stopMs: 500 } });
    consumer.pause();
    const proposal = codeOf(log.propose(bytes('x')));
    await world.clock.settled(log.stop(), 1_000);
    expect(await proposal).toBe('outcome-unknown');
  });

  it('copies the proposed bytes, so that later changes to the buffer have no effect', async () => {
    const { log, consumer } = await aNode();
    const data = bytes('before');
    const proposal = log.propose(data);
    data.fill('x');
    await proposal;
    expect(consumer.commands).toEqual(['before']);
  });

  it('reports outcome-unknown when the deadline passes while the disk hangs', async () => {
    const { log, fileSystem, world } = await aNode();
    fileSystem.beginStall();
    const proposal = codeOf(log.propose(bytes('x'), { deadlineMs: world.clock.time + 300 }));
    await world.clock.advance(290);
    expect(log.status().pendingProposals).toBe(1);
    await world.clock.advance(30);
    expect(await proposal).toBe('outcome-unknown');
    fileSystem.endStall();
    expect(await codeOf(log.propose(bytes('y')))).toBe('resolved');
  });
});
