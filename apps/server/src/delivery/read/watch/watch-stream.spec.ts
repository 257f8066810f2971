import type { ServerResponse } from 'node:http';
import { EventEmitter } from 'node:events';
import { reject } from '../../../common/problems/rejected';
import { ChangeRing } from './change-ring';
import { EventFrames, type WatchedKeys } from './event-frames';
import { WatchStream } from './watch-stream';

/** A mock client that signals backpressure after `room` writes, until it is drained. */
class Client extends EventEmitter {
  readonly sent: string[] = [];
  readonly chunks: (Buffer | string)[] = [];
  destroyed = false;
  writableEnded = false;
  room = Number.POSITIVE_INFINITY;

  write(frame: Buffer | string): boolean {
    if (this.destroyed || this.writableEnded) throw new Error('write after end');
    this.chunks.push(frame);
    this.sent.push(String(frame));
    return --this.room > 0;
  }

  end(): void {
    this.writableEnded = true;
  }

  destroy(): void {
    this.destroyed = true;
  }

  drain(room: number): void {
    this.room = room;
    this.emit('drain');
  }
}

const frames = new EventFrames('services');
const turn = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));

function aStream({ position = 0, keys = null as WatchedKeys } = {}) {
  const node = {
    ring: new ChangeRing(),
    applied: 0,
    confirm: () => Promise.resolve(),
    isAuthorized: true,
    slowClientCloses: 0,
    projectChunks: (): readonly string[] => ['{"index":1,"items":[', ']}'],
  };
  const client = new Client();
  const stream = new WatchStream(
    {
      ring: node.ring,
      frames,
      appliedIndex: () => node.applied,
      stateAgeMs: () => 12.3,
      isAheadOfAll: async (index) => {
        await node.confirm();
        return index > node.applied;
      },
      isLostIndex: () => false,
      projectChunks: () => node.projectChunks(),
      isAuthorized: () => node.isAuthorized,
      onSlowClientClosed: () => (node.slowClientCloses += 1),
    },
    client as unknown as ServerResponse,
    { projectId: 'p', apiKeyHash: 'hash', name: 'default', permitted: null },
    keys,
    position,
  );
  const change = (index: number, key = 'k', content = '1'): void => {
    node.ring.add(index, 'p', { key, version: index, content });
    node.applied = index;
  };
  const ids = (): number[] => [...client.sent.join('').matchAll(/^id: (\d+)\nevent/gm)].map(([, id]) => Number(id));
  return { node, client, stream, change, ids };
}

describe('WatchStream', () => {
  it('sends the watched changes of one index as a single event', () => {
    const { stream, change, client } = aStream({ keys: new Set(['a', 'b']) });
    stream.begin();
    for (const key of ['a', 'b', 'c']) change(1, key);
    for (const key of ['a', 'c']) change(2, key);
    change(3, 'c');
    stream.wake();
    expect(client.sent.slice(2)).toEqual([
      'id: 1\nevent: changes\ndata: [{"key":"a","version":1,"content":1},{"key":"b","version":1,"content":1}]\n\n',
      'id: 2\nevent: change\ndata: {"key":"a","version":2,"content":1}\n\n',
    ]);
    stream.sendHeartbeat();
    expect(client.sent.at(-1)).toBe(': still here\nage: 13\nid: 3\n\n');
  });

  it('resyncs instead of sending a change with an unresolved secret, and ends if the encryption key is missing', () => {
    const { stream, node, client, change, ids } = aStream();
    node.ring.add(1, 'p', { key: 'k', version: 1, content: '{"$secret":"db"}', resolved: null });
    change(2);
    stream.begin();
    expect(client.sent.join('')).toContain('id: 2\nevent: resync\ndata: {"index":1,"items":[]}');
    change(3);
    stream.wake();
    expect(ids()).toEqual([2, 3]);
    node.ring.add(4, 'p', { key: 'k', version: 4, content: '{"$secret":"db"}', resolved: null });
    node.projectChunks = () => reject('secrets-key-missing');
    stream.wake();
    expect([ids(), client.writableEnded]).toEqual([[2, 3], true]);
  });

  it('shares one encoded frame between streams', () => {
    const [first, second] = [aStream(), aStream({ keys: new Set(['k']) })];
    const { change } = first;
    change(1);
    const event = first.node.ring.after('p', 0);
    jest.spyOn(second.node.ring, 'after').mockImplementation((_p, index) => (index < 1 ? event : undefined));
    first.stream.begin();
    second.stream.begin();
    expect(first.client.chunks[1]).toBeInstanceOf(Buffer);
    expect(first.client.chunks[1]).toBe(second.client.chunks[1]);
  });

  it('encodes part of an event once for streams with the same keys, and never sends it to others', () => {
    const event = { index: 1, changes: ['a', 'b'].map((key) => ({ key, version: 1, content: '1' })) };
    const keys = new Set(['a']);
    expect(frames.of(event, keys)).toBe(frames.of(event, keys));
    expect(String(frames.of(event, new Set(['b'])))).not.toContain('"a"');
  });

  it('has a timeout only while data is unsent, which heartbeats do not restart', () => {
    const { stream, client } = aStream();
    const timeouts: number[] = [];
    const socket = { writableLength: 0, timeout: 0, write: () => true };
    const setTimeout = (ms: number): number => timeouts.push((socket.timeout = ms));
    Object.assign(client, { socket: Object.assign(socket, { setTimeout }) });
    for (const unsentBytes of [0, 10, 20, 0]) {
      socket.writableLength = unsentBytes;
      stream.sendHeartbeat();
    }
    socket.writableLength = 10;
    stream.end();
    expect(timeouts).toEqual([30_000, 0, 30_000]);
  });

  it('pauses on backpressure and resumes on drain', () => {
    const { stream, change, client, ids } = aStream();
    client.room = 3;
    for (let index = 1; index <= 9; index += 1) change(index);
    stream.begin();
    expect(ids()).toEqual([1, 2]);
    stream.sendHeartbeat();
    change(10);
    stream.wake();
    expect(ids()).toEqual([1, 2]);
    client.drain(4);
    expect(ids()).toEqual([1, 2, 3, 4, 5, 6]);
    client.drain(100);
    expect(ids()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  });

  it('waits if the client is ahead of a lagging node', async () => {
    const { stream, change, client, ids, node } = aStream({ position: 5 });
    for (let index = 1; index <= 4; index += 1) change(index);
    node.confirm = () => new Promise(() => undefined);
    stream.begin();
    stream.sendHeartbeat();
    expect(client.sent.join('')).not.toMatch(/^id: [1-4]$/m);
    for (let index = 5; index <= 6; index += 1) change(index);
    stream.wake();
    expect(ids()).toEqual([6]);
    await turn();
    expect(ids()).toEqual([6]);
  });

  it("continues from the client's position once the node has caught up", async () => {
    const { stream, change, ids, node } = aStream({ position: 5 });
    node.confirm = () => {
      for (let index = 1; index <= 6; index += 1) change(index);
      return Promise.resolve();
    };
    stream.begin();
    await turn();
    expect(ids()).toEqual([6]);
  });

  it('counts nothing as applied while the client is ahead of the node', () => {
    const { stream, change } = aStream({ position: 5 });
    stream.acknowledge(5);
    change(4);
    expect(stream.appliedIndex).toBe(0);
    change(5);
    expect(stream.appliedIndex).toBe(5);
  });

  it('resyncs a client that is ahead of all nodes, once', async () => {
    const { stream, change, ids } = aStream({ position: 5 });
    change(4);
    stream.begin();
    stream.wake();
    await turn();
    change(5);
    stream.wake();
    await turn();
    expect(ids()).toEqual([4, 5]);
  });

  it('retries the position check on the next heartbeat if there is no leader', async () => {
    const { stream, change, ids, node } = aStream({ position: 5 });
    change(4);
    node.confirm = () => Promise.reject(new Error('no leader'));
    stream.begin();
    await turn();
    expect(ids()).toEqual([]);
    node.confirm = () => Promise.resolve();
    stream.sendHeartbeat();
    await turn();
    expect(ids()).toEqual([4]);
  });

  it('ends the stream if the API key was rotated during the position check', async () => {
    const { stream, client, ids, node } = aStream({ position: 5 });
    stream.begin();
    node.isAuthorized = false;
    await turn();
    expect([ids(), client.writableEnded]).toEqual([[], true]);
  });

  it('sends one complete resync to a slow client that fell behind the ring, and then continues', () => {
    const { stream, change, client, node, ids } = aStream();
    client.room = 2;
    change(1);
    stream.begin();
    node.ring.restart(50);
    node.applied = 60;
    client.drain(2);
    change(61);
    client.drain(100);
    stream.wake();
    expect(ids()).toEqual([1, 60, 61]);
    expect(client.sent.join('')).toContain('event: resync\ndata: {"index":1,"items":[]}\n\nid: 61\n');
  });

  it('disconnects a client that does not read once too much is pending', () => {
    const { stream, change, client, node } = aStream();
    client.room = 1;
    stream.begin();
    for (let index = 1; index <= 9; index += 1) {
      change(index, 'k', `"${'x'.repeat(1024 ** 2)}"`);
      stream.wake();
      expect([index, client.destroyed]).toEqual([index, index >= 8]);
    }
    expect(node.slowClientCloses).toBe(1);
  });

  it('does not count unwatched changes against a slow client', () => {
    const { stream, change, client } = aStream({ keys: new Set(['quiet']) });
    client.room = 1;
    stream.begin();
    for (let index = 1; index <= 20; index += 1) change(index, 'k', `"${'x'.repeat(1024 ** 2)}"`);
    stream.wake();
    expect(client.destroyed).toBe(false);
  });

  it('ends the stream if access was revoked while the client was blocked', () => {
    const { stream, change, client, node, ids } = aStream();
    client.room = 1;
    stream.begin();
    change(1);
    node.isAuthorized = false;
    client.drain(10);
    expect([client.writableEnded, ids()]).toEqual([true, []]);
  });

  it('writes nothing after it has ended', () => {
    const { stream, change, client } = aStream();
    stream.begin();
    stream.end();
    change(1);
    stream.wake();
    stream.sendHeartbeat();
    expect(client.sent).toHaveLength(2);
  });
});
