import { memberId } from '@config-guardian/raft';
import type { LookupFunction } from 'node:net';
import { eventually } from '../../../../test/support/common/eventually';
import { Tap } from '../../test/tap';
import { anIdentity, aTransport, closeAll, closeAfterTest, twoTransports } from '../../test/test-transport';
import { countOpenTimers } from '../../test/open-timers';
import type { PeerError } from './transport';
import type { TransportLimits } from './transport-limits';

const fastBackoff = { backOffMinMs: 5, backOffMaxMs: 20 };

/** A DNS lookup that resolves every name to the address that `current` returns. */
function aLookup(current: () => string): LookupFunction {
  return (_host, options, callback) => {
    const address = current();
    if (options.all === true) callback(null, [{ address, family: 4 }]);
    else callback(null, address, 4);
  };
}

describe('TcpTransport', () => {
  afterEach(closeAll);

  it("delivers messages together with the sender's identity", async () => {
    const { one, two } = await twoTransports();
    one.append('node-2', 7);
    await eventually(() => two.messages.length === 1);
    expect(two.messages[0]).toEqual({
      type: 'append',
      from: 'node-1#node-1-1',
      to: 'node-2#node-2-1',
      term: 3,
      prevIndex: 7,
      prevTerm: 2,
      commit: 7,
      entries: [{ type: 'command', index: 8, term: 3, data: Buffer.alloc(16, 7) }],
    });
    expect(two.senders.at(-1)).toEqual(anIdentity('node-1'));
    expect(one.peers).toContainEqual(anIdentity('node-2'));
    expect(two.peers).toContainEqual(anIdentity('node-1'));
  });

  it('preserves order across many records, with large frames among small ones', async () => {
    const { one, two } = await twoTransports();
    const indexes = Array.from({ length: 3000 }, (_, index) => index);
    for (const index of indexes) one.append('node-2', index, index % 500 === 0 ? 1_000_000 : 200);
    await eventually(() => two.messages.length === indexes.length);
    expect(two.indexes).toEqual(indexes);
    expect(one.transport.stats()).toMatchObject({ refused: {} });
  });

  it('reports a peer that is down as unreachable', async () => {
    const one = await aTransport('node-1');
    const stopped = await aTransport('node-2');
    const { address } = stopped;
    await stopped.transport.close();
    const options = { timeoutMs: 10_000 };
    const pending = one.transport.requestAt(address, 'who', Buffer.alloc(0), options);
    await expect(pending).rejects.toMatchObject({ code: 'unreachable' });
    one.transport.setPeers(new Map([['node-2', address]]));
    const request = one.transport.request('node-2', 'who', Buffer.alloc(0), options);
    await expect(request).rejects.toMatchObject({ code: 'unreachable' });
    const unknown = one.transport.request('node-9', 'who', Buffer.alloc(0), options);
    await expect(unknown).rejects.toMatchObject({ code: 'unreachable' });
    one.append('node-2', 1);
    await eventually(() => one.unreachable.includes('node-2'));
    expect(one.transport.stats().dropped).toBe(1);
  });

  it.each(['', 'node-2', 'node-2:http', ':7400', '[::1:7400', 'node-2:70000'])(
    'treats the malformed address "%s" as unreachable',
    async (address) => {
      const one = await aTransport('node-1');
      one.transport.setPeers(new Map([['node-2', address]]));
      one.append('node-2', 1);
      await eventually(() => one.unreachable.includes('node-2'));
      const pending = one.transport.requestAt(address, 'who', Buffer.alloc(0), { timeoutMs: 10_000 });
      await expect(pending).rejects.toMatchObject({ code: 'unreachable' });
      expect(one.log.join()).toContain(`"${address}" is not host:port`);
    },
  );

  it('reconnects after a peer restarts, and reports what it could not send', async () => {
    const { one, two } = await twoTransports(fastBackoff);
    const { address } = two;
    const pending = one.transport.request('node-2', 'slow', Buffer.alloc(0), { timeoutMs: 10_000 });
    two.onRequest = () => new Promise(() => undefined);
    const outcome = pending.catch((error: PeerError) => error.code);
    await eventually(() => two.transport.stats().framesReceived > 1);
    await two.transport.close();
    expect(['disconnected', 'unreachable', Buffer.from('slow:')]).toContainEqual(await outcome);
    one.append('node-2', 1);
    await eventually(() => one.unreachable.includes('node-2'));
    const restarted = await aTransport('node-2', { listen: address });
    await one.waitUntilConnected(restarted);
    one.append('node-2', 5);
    await eventually(() => restarted.indexes.includes(5));
  });

  it.each([
    [0, [1.5, 3, 6, 12, 12, 12]],
    [0.5, [2.25, 4.5, 9, 18, 18, 18]],
  ])('backs off exponentially up to a limit, with jitter (%p)', async (jitter, pauses) => {
    const limits = { backOffMinMs: 3, backOffMaxMs: 24 };
    const timers = jest.spyOn(globalThis, 'setTimeout');
    const observedPauses = (): unknown[] =>
      timers.mock.calls.flatMap(([, ms]) => (pauses.includes(ms ?? 0) ? [ms] : []));
    const one = await aTransport('node-1', { limits, random: () => jitter });
    one.connectTo({ nodeId: 'node-2', address: '127.0.0.1:1' });
    await eventually(() => observedPauses().length >= pauses.length);
    expect(observedPauses().slice(0, pauses.length)).toEqual(pauses);
    timers.mockRestore();
  });

  it("resolves a peer's name again for each connection", async () => {
    let current = '127.0.0.1';
    const limits = fastBackoff;
    const one = await aTransport('node-1', { limits, lookup: aLookup(() => current) });
    const before = await aTransport('node-2');
    const port = before.address.split(':')[1]!;
    one.connectTo(before, `node-2.test:${port}`);
    await one.waitUntilConnected(before);
    await before.transport.close();
    const after = await aTransport('node-2', { listen: `127.0.0.2:${port}` });
    current = '127.0.0.2';
    await one.waitUntilConnected(after);
  });

  it('disconnects from a removed peer, and connects to a new address', async () => {
    const { one, two } = await twoTransports(fastBackoff);
    one.transport.setPeers(new Map());
    one.append('node-2', 1);
    await eventually(() => one.unreachable.includes('node-2'));
    const moved = await aTransport('node-2');
    one.connectTo(moved);
    await one.waitUntilConnected(moved);
    expect(two.messages).toEqual([]);
  });

  it('disconnects and rejects a removed member, but still answers single requests', async () => {
    const { one, two } = await twoTransports(fastBackoff);
    two.transport.setRemovedPeers(new Set([memberId('node-1', 'node-1-1')]));
    await eventually(() => (two.refused['removed'] ?? 0) > 0);
    one.append('node-2', 1);
    const pending = await one.transport.requestAt(two.address, 'standing', Buffer.from('?'), { timeoutMs: 5_000 });
    expect(Buffer.from(pending.body).toString()).toBe('standing:?');
    expect(two.messages).toEqual([]);
    two.transport.setRemovedPeers(new Set());
    await one.waitUntilConnected(two);
  });

  it('uses its new identity on new connections, and still answers requests on the old ones', async () => {
    const one = await aTransport('node-1', { limits: fastBackoff });
    const two = await aTransport('node-2', { identity: anIdentity('node-2', null), limits: fastBackoff });
    one.connectTo(two);
    two.onRequest = (method) => {
      two.transport.setIdentity(anIdentity('node-2'));
      return Promise.resolve(Buffer.from(`${method} done`));
    };
    const response = await one.transport.request('node-2', 'formation/commit', Buffer.alloc(0), { timeoutMs: 10_000 });
    expect(String(response)).toBe('formation/commit done');
    await one.waitUntilConnected(two);
    expect(one.peers.at(-1)).toEqual(anIdentity('node-2'));
  });

  it('reconnects even if its identity changed during the backoff', async () => {
    const { one, two } = await twoTransports({ backOffMinMs: 300, backOffMaxMs: 300 });
    const { address } = two;
    await two.transport.close();
    one.append('node-2', 1);
    await eventually(() => one.unreachable.includes('node-2'));
    one.transport.setIdentity({ ...anIdentity('node-1'), apiAddress: 'http://elsewhere' });
    const restarted = await aTransport('node-2', { listen: address });
    await one.waitUntilConnected(restarted);
  });

  it('replaces a connection whose handshake started before its identity changed', async () => {
    const two = await aTransport('node-2', { identity: anIdentity('node-2', null) });
    let sent = 0;
    const tap = new Tap(two.address, (connection) => {
      connection.change = (chunk) => {
        // The second chunk is the proof. The acceptor has already sent its old identity but has not yet replied to the
        // proof.
        if ((sent += 1) === 2) two.transport.setIdentity(anIdentity('node-2'));
        return chunk;
      };
    });
    closeAfterTest(await tap.open());
    const one = await aTransport('node-1', { limits: fastBackoff });
    one.connectTo({ nodeId: 'node-2', address: tap.address });
    await one.waitUntilConnected(two);
  });

  it('sends no message to an incarnation other than the one in the handshake', async () => {
    const { one, two } = await twoTransports();
    const to = memberId('node-2', 'an earlier incarnation');
    one.transport.send({ type: 'timeout-now', from: memberId('node-1', 'node-1-1'), to, term: 1 });
    await eventually(() => one.unreachable.includes('node-2'));
    one.append('node-2', 1);
    await eventually(() => two.messages.length > 0);
    expect(two.indexes).toEqual([1]);
  });

  it('drops and reports messages when the queue is full, and delivers the rest in order', async () => {
    const limits: Partial<TransportLimits> = { maxQueueBytes: 64 << 10, maxQueueFrames: 100, ...fastBackoff };
    const one = await aTransport('node-1', { limits });
    const two = await aTransport('node-2', { limits });
    const tap = closeAfterTest(await new Tap(two.address).open());
    one.connectTo(two, tap.address);
    await one.waitUntilConnected(two);
    const before = one.transport.stats().dropped;
    tap.connections[0]!.hold();
    let index = 0;
    // The kernel buffers an unknown amount before the transport's queue starts to fill.
    while (one.transport.stats().dropped === before) {
      one.append('node-2', ++index, 10_000);
      if (index % 50 === 0) await new Promise((resolve) => setImmediate(resolve));
      if (index > 10_000) throw new Error('nothing was dropped');
    }
    await eventually(() => one.unreachable.includes('node-2'));
    tap.connections[0]!.release();
    await eventually(() => two.messages.length === index - 1);
    expect(two.indexes).toEqual(Array.from({ length: index - 1 }, (_, n) => n + 1));
  });

  it('does not let bulk requests delay messages', async () => {
    const one = await aTransport('node-1');
    const two = await aTransport('node-2');
    const tap = closeAfterTest(await new Tap(two.address).open());
    one.connectTo(two, tap.address);
    await one.waitUntilConnected(two);
    expect(tap.connections).toHaveLength(1);
    const bulk = { timeoutMs: 20_000, lane: 'bulk' } as const;
    await one.transport.request('node-2', 'snapshot/chunk', Buffer.alloc(1), bulk);
    expect(tap.connections).toHaveLength(2);
    tap.connections[1]!.hold();
    const large = one.transport.request('node-2', 'snapshot/chunk', Buffer.alloc(4 << 20), bulk);
    for (let index = 1; index <= 100; index++) one.append('node-2', index);
    await eventually(() => two.messages.length === 100);
    tap.connections[1]!.release();
    expect(await large).toHaveLength('snapshot/chunk:'.length + (4 << 20));
  });

  it('leaks no sockets or timers when it closes, and rejects pending requests', async () => {
    const sockets = () => process.getActiveResourcesInfo().filter((name) => name.startsWith('TCP')).length;
    await eventually(() => sockets() === 0);
    const timers = countOpenTimers();
    const { one, two } = await twoTransports();
    await one.transport.request('node-2', 'x', Buffer.alloc(1), { timeoutMs: 10_000, lane: 'bulk' });
    two.onRequest = () => new Promise(() => undefined);
    const waiting = one.transport.request('node-2', 'slow', Buffer.alloc(0), { timeoutMs: 60_000 });
    const single = one.transport.requestAt(two.address, 'slow', Buffer.alloc(0), { timeoutMs: 60_000 });
    const outcomes = Promise.all([waiting, single].map((pending) => pending.catch((error: PeerError) => error.code)));
    await eventually(() => one.transport.stats().connections === 4);
    expect([timers.size > 5, sockets()]).toEqual([true, 10]);
    one.append('node-2', 99);
    await one.transport.close();
    expect(await outcomes).toEqual(['disconnected', expect.stringMatching(/^(disconnected|unreachable)$/)]);
    await eventually(() => two.indexes.includes(99));
    await two.transport.close();
    timers.stop();
    expect(timers.size).toBe(0);
    // A closed handle disappears one turn of the event loop later.
    await eventually(() => sockets() === 0);
  });
});
