import { connect, createServer, type Socket } from 'node:net';
import { eventually } from '../../../../test/support/common/eventually';
import { Tap } from '../../test/tap';
import { anIdentity, aTransport, closeAfterTest, closeAll, type TransportUnderTest } from '../../test/test-transport';
import { parseAddress } from './address';
import { FRAME, encodeFrame } from './frame';
import type { TransportLimits } from './transport-limits';

const fastBackoff = { backOffMinMs: 5, backOffMaxMs: 20 };

/** A client that has a socket but no secret. */
function anUntrustedClient(server: { readonly address: string }): Socket & { isClosed: boolean } {
  const socket = Object.assign(connect(parseAddress(server.address)), { isClosed: false });
  socket.on('error', () => undefined).on('close', () => (socket.isClosed = true));
  closeAfterTest({ close: async () => void socket.destroy() });
  return socket.resume() as typeof socket;
}

/** Generates deterministic bytes from a seed (xorshift). */
function randomBytes(seed: number, length: number): Buffer {
  let state = seed * 2_654_435_761 + 1;
  return Buffer.from(
    Uint8Array.from({ length }, () => {
      state ^= state << 13;
      state ^= state >>> 17;
      state ^= state << 5;
      return state & 0xff;
    }),
  );
}

async function aTappedPair(
  limits: Partial<TransportLimits> = {},
): Promise<{ one: TransportUnderTest; two: TransportUnderTest; tap: Tap }> {
  const one = await aTransport('node-1', { limits: { ...fastBackoff, ...limits } });
  const two = await aTransport('node-2', { limits: { ...fastBackoff, ...limits } });
  const tap = closeAfterTest(await new Tap(two.address).open());
  one.connectTo(two, tap.address);
  await one.waitUntilConnected(two);
  return { one, two, tap };
}

describe('TcpTransport with untrusted clients', () => {
  afterEach(closeAll);

  it('rejects a dialler with the wrong secret, counts it, and logs it on both sides', async () => {
    const one = await aTransport('node-1', { secrets: ['another'], limits: fastBackoff });
    const two = await aTransport('node-2');
    one.connectTo(two);
    await eventually(() => (two.refused.secret ?? 0) > 2);
    expect(two.log.join()).toContain("(secret, 1 so far): the peer does not know this node's cluster secret");
    expect(one.log.join()).toContain('the peer may have a different cluster secret');
    // The reason never changes, so all attempts produce only one log line.
    expect(one.log).toHaveLength(1);
    const response = one.transport.requestAt(two.address, 'join', Buffer.alloc(0), { timeoutMs: 10_000 });
    await expect(response).rejects.toMatchObject({ code: 'refused' });
    expect([one.peers, two.peers, two.messages]).toEqual([[], [], []]);
  });

  it('accepts any secret in its list', async () => {
    const two = await aTransport('node-2', { secrets: ['new', 'old'] });
    for (const secrets of [['old'], ['old', 'new'], ['new']]) {
      const one = await aTransport('node-1', { secrets });
      one.connectTo(two);
      await one.waitUntilConnected(two);
    }
    expect(two.refused).toEqual({});
  });

  it('rejects a peer from another cluster', async () => {
    const one = await aTransport('node-1', { identity: anIdentity('node-1', 'cluster-b'), limits: fastBackoff });
    const two = await aTransport('node-2');
    one.connectTo(two);
    await eventually(() => (two.refused.cluster ?? 0) > 0 && (one.refused.cluster ?? 0) > 0);
    expect(one.log.join()).toContain('the peer belongs to cluster cluster-a, but this node belongs to cluster-b');
    expect(two.peers).toEqual([]);
  });

  it('delivers no messages while either side has no cluster', async () => {
    const one = await aTransport('node-1', { identity: anIdentity('node-1', null) });
    const two = await aTransport('node-2');
    one.connectTo(two);
    await one.transport.request('node-2', 'who', Buffer.alloc(0), { timeoutMs: 10_000 });
    one.append('node-2', 1);
    await eventually(() => one.unreachable.length > 0);
    await one.transport.request('node-2', 'who', Buffer.alloc(0), { timeoutMs: 10_000 });
    expect(two.messages).toEqual([]);
  });

  it('rejects a node other than the expected one', async () => {
    const one = await aTransport('node-1', { limits: fastBackoff });
    const two = await aTransport('node-2');
    one.transport.setPeers(new Map([['node-3', two.address]]));
    await eventually(() => (one.refused.identity ?? 0) > 0);
    expect(one.log.join()).toContain('the peer is node-2, not node-3');
  });

  it('rejects a peer that supports only newer versions, and both sides log the ranges', async () => {
    const one = await aTransport('node-1', { limits: fastBackoff });
    const two = await aTransport('node-2', { versions: [2, 3] });
    one.connectTo(two);
    await eventually(() => (one.refused.protocol ?? 0) > 0 && (two.refused.protocol ?? 0) > 0);
    expect(one.log.join()).toContain('this node supports peer protocol versions 1 to 1, but the peer supports 2 to 3');
    expect(two.log.join()).toContain('this node supports peer protocol versions 2 to 3, but the peer supports 1 to 1');
  });

  it('survives random bytes from 200 seeds and keeps talking to its peers', async () => {
    const { one, two } = await aTappedPair();
    for (let seed = 1; seed <= 200; seed++) {
      const bytes = randomBytes(seed, 1 + ((seed * 37) % 6000));
      // Every other input starts with a valid frame header.
      anUntrustedClient(two).end(seed % 2 === 0 ? bytes : encodeFrame(1 + ((seed >> 1) % 4), bytes.subarray(0, 4000)));
    }
    const count = () => Object.values(two.refused).reduce((sum, n) => sum + n, 0);
    await eventually(() => count() >= 190);
    one.append('node-2', 1);
    await eventually(() => two.messages.length === 1);
    expect(Object.keys(two.refused).sort()).toEqual(['frame-too-large', 'malformed', 'protocol']);
    expect(two.log.length).toBeLessThan(40);
  });

  it('rejects an oversized frame from its header, before any payload arrives', async () => {
    const two = await aTransport('node-2');
    const client = anUntrustedClient(two);
    client.write(encodeFrame(FRAME.hello, Buffer.alloc(4097)).subarray(0, 5));
    await eventually(() => client.isClosed);
    expect(two.refused).toEqual({ 'frame-too-large': 1 });
  });

  it('enforces the handshake deadline on a client that trickles bytes', async () => {
    const two = await aTransport('node-2', { limits: { handshakeMs: 100 } });
    const [silent, slow] = [anUntrustedClient(two), anUntrustedClient(two)];
    slow.write(encodeFrame(FRAME.hello, Buffer.alloc(4000)).subarray(0, 5));
    const drip = setInterval(() => slow.write(Buffer.from([20])), 5);
    await eventually(() => silent.isClosed && slow.isClosed);
    clearInterval(drip);
    expect(two.refused).toEqual({ slow: 2 });
  });

  it('accepts peers while unauthenticated clients fill every slot', async () => {
    const two = await aTransport('node-2', { limits: { maxPendingHandshakes: 4 } });
    const clients = Array.from({ length: 12 }, () => anUntrustedClient(two));
    await eventually(() => two.refused.crowded === 8);
    const one = await aTransport('node-1');
    one.connectTo(two);
    await one.waitUntilConnected(two);
    expect(clients.filter(({ isClosed }) => !isClosed).length).toBeLessThanOrEqual(4);
  });

  it('rejects a replayed session', async () => {
    const { one, two, tap } = await aTappedPair();
    for (let index = 1; index <= 10; index++) one.append('node-2', index);
    await eventually(() => two.messages.length === 10);
    const before = two.transport.stats();
    const client = anUntrustedClient(two);
    client.write(Buffer.concat(tap.connections[0]!.fromDialler));
    await eventually(() => client.isClosed);
    expect(two.refused).toEqual({ secret: 1 });
    expect(two.transport.stats().connections).toBe(before.connections);
    expect(two.messages).toHaveLength(10);
  });

  it('rejects its own handshake reflected back to it', async () => {
    const one = await aTransport('node-1', { limits: fastBackoff });
    const mirror = createServer((socket) => void socket.on('error', () => undefined).pipe(socket));
    await new Promise<void>((resolve) => mirror.listen(0, '127.0.0.1', resolve));
    closeAfterTest({ close: () => new Promise<void>((resolve) => mirror.close(() => resolve())) });
    const address = `127.0.0.1:${(mirror.address() as { port: number }).port}`;
    const response = one.transport.requestAt(address, 'join', Buffer.alloc(0), { timeoutMs: 10_000 });
    await expect(response).rejects.toMatchObject({ code: 'refused' });
    expect(one.refused).toEqual({ secret: 1 });
  });

  it.each([
    ['a changed byte', (chunk: Buffer) => Buffer.from(chunk).fill(chunk.at(-1)! ^ 1, chunk.length - 1)],
    ['a duplicated record', (chunk: Buffer) => Buffer.concat([chunk, chunk])],
    ['a forged record', (chunk: Buffer) => Buffer.concat([encodeFrame(FRAME.record, Buffer.alloc(40)), chunk])],
    [
      'a frame outside a record',
      (chunk: Buffer) => Buffer.concat([encodeFrame(FRAME.message, Buffer.alloc(9)), chunk]),
    ],
    ['a second hello', (chunk: Buffer) => Buffer.concat([encodeFrame(FRAME.hello, Buffer.alloc(9)), chunk])],
  ])('closes an authenticated connection that carries %s, and reconnects', async (_, change) => {
    const { one, two, tap } = await aTappedPair();
    tap.connections[0]!.change = change;
    one.append('node-2', 1);
    await eventually(() => (two.refused.tampered ?? 0) + (two.refused.protocol ?? 0) === 1);
    await eventually(() => one.unreachable.length > 0);
    await one.waitUntilConnected(two);
    expect(two.indexes.length).toBeLessThanOrEqual(1);
  });

  it('delivers nothing from a truncated frame', async () => {
    const { one, two, tap } = await aTappedPair();
    const [connection] = tap.connections;
    connection!.change = (chunk) => {
      connection!.change = () => null;
      setImmediate(() => connection!.dialler.destroy());
      return chunk.subarray(0, -1);
    };
    one.append('node-2', 1);
    await eventually(() => one.unreachable.length > 0);
    await one.waitUntilConnected(two);
    expect([two.messages, two.refused]).toEqual([[], {}]);
  });

  it('detects a silent connection on both sides', async () => {
    const { one, two, tap } = await aTappedPair({ pingMs: 100, silenceMs: 2_000 });
    tap.connections[0]!.hold();
    await eventually(() => one.refused.silent === 1 && two.refused.silent === 1);
    await one.waitUntilConnected(two);
    expect(tap.connections).toHaveLength(2);
  });
});
