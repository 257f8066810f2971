import { eventually } from '../../../../test/support/common/eventually';
import { Tap } from '../../test/tap';
import { anIdentity, aTransport, closeAll, closeAfterTest, twoTransports } from '../../test/test-transport';
import { PeerError } from './transport';

const fastBackoff = { backOffMinMs: 5, backOffMaxMs: 20 };

describe('TcpTransport requests', () => {
  afterEach(closeAll);

  it('matches each response to its request, in both directions concurrently', async () => {
    const { one, two } = await twoTransports();
    one.onRequest = two.onRequest = async (method, body) => {
      // Later requests are answered earlier.
      await new Promise((resolve) => setTimeout(resolve, 20 - Number(body.toString()) / 10));
      return Buffer.from(`${method} ${body.toString()}`);
    };
    const send = async (from: typeof one, to: string) => {
      const numbers = Array.from({ length: 100 }, (_, n) => n);
      const options = { timeoutMs: 10_000 };
      const responses = numbers.map((n) => from.transport.request(to, 'echo', Buffer.from(String(n)), options));
      expect((await Promise.all(responses)).map(String)).toEqual(numbers.map((n) => `echo ${n}`));
    };
    await Promise.all([send(one, 'node-2'), send(two, 'node-1')]);
  });

  it("passes a handler's error code and message to the caller", async () => {
    const { one, two } = await twoTransports();
    two.onRequest = () => Promise.reject(new PeerError('no-leader', 'no leader'));
    const response = one.transport.request('node-2', 'propose', Buffer.alloc(1), { timeoutMs: 10_000 });
    await expect(response).rejects.toMatchObject({ name: 'PeerError', code: 'no-leader', message: 'no leader' });
    two.onRequest = () => Promise.reject(new Error('unexpected error'));
    const unexpected = one.transport.request('node-2', 'propose', Buffer.alloc(1), { timeoutMs: 10_000 });
    await expect(unexpected).rejects.toMatchObject({ code: 'failed', message: 'unexpected error' });
  });

  it('times out, and ignores a response that arrives late', async () => {
    const { one, two } = await twoTransports();
    let respond = (_: Uint8Array): void => undefined;
    two.onRequest = () => new Promise((resolve) => (respond = resolve));
    const late = one.transport.request('node-2', 'slow', Buffer.alloc(0), { timeoutMs: 500 });
    await expect(late).rejects.toMatchObject({ code: 'timeout' });
    respond(Buffer.from('too late'));
    two.onRequest = () => Promise.resolve(Buffer.from('in time'));
    const next = await one.transport.request('node-2', 'quick', Buffer.alloc(0), { timeoutMs: 10_000 });
    expect(String(next)).toBe('in time');
  });

  it('does not send a request that timed out in the queue, and reports it as unreachable', async () => {
    const one = await aTransport('node-1');
    const two = await aTransport('node-2');
    const tap = closeAfterTest(await new Tap(two.address).open());
    one.connectTo(two, tap.address);
    await one.waitUntilConnected(two);
    const seen: string[] = [];
    two.onRequest = (method) => {
      seen.push(method);
      return Promise.resolve(Buffer.alloc(0));
    };
    tap.connections[0]!.hold();
    const send = (method: string, timeoutMs: number, bytes = 0) =>
      one.transport.request('node-2', method, Buffer.alloc(bytes), { timeoutMs }).then(
        () => 'answered',
        (error: PeerError) => error.code,
      );
    // Send more than the kernel buffers, so that the next request stays in the queue.
    const large = [send('large', 20_000, 7 << 20), send('large', 20_000, 7 << 20)];
    await new Promise((resolve) => setImmediate(resolve));
    expect(await send('abandoned', 30)).toBe('unreachable');
    tap.connections[0]!.release();
    expect(await Promise.all(large)).toEqual(['answered', 'answered']);
    expect(await send('last', 20_000)).toBe('answered');
    expect(seen).toEqual(['large', 'large', 'last']);
  });

  it("sends a request to an unknown node's address when neither side has a cluster", async () => {
    const one = await aTransport('node-1', { identity: anIdentity('node-1', null) });
    const two = await aTransport('node-2', { identity: anIdentity('node-2', null) });
    const body = Buffer.from('?');
    const { from, body: response } = await one.transport.requestAt(two.address, 'who', body, { timeoutMs: 10_000 });
    expect([from, String(response)]).toEqual([anIdentity('node-2', null), 'who:?']);
    expect(two.peers).toEqual([anIdentity('node-1', null)]);
  });

  it('still receives responses to requests sent under its old identity', async () => {
    const one = await aTransport('node-1', { identity: anIdentity('node-1', null), limits: fastBackoff });
    const two = await aTransport('node-2', { limits: fastBackoff });
    one.connectTo(two);
    let respond = (_: Uint8Array): void => undefined;
    two.onRequest = () => new Promise((resolve) => (respond = resolve));
    const pending = one.transport.request('node-2', 'join', Buffer.alloc(0), { timeoutMs: 10_000 });
    await eventually(() => two.transport.stats().framesReceived > 0);
    one.transport.setIdentity(anIdentity('node-1'));
    await one.waitUntilConnected(two);
    respond(Buffer.from('welcome'));
    expect(String(await pending)).toBe('welcome');
  });

  it('closes an idle bulk connection and reopens it for the next request', async () => {
    const { one } = await twoTransports({ pingMs: 10, silenceMs: 5000, idleMs: 30 });
    const bulk = { timeoutMs: 10_000, lane: 'bulk' } as const;
    const connections = () => one.transport.stats().connections;
    const before = connections();
    await one.transport.request('node-2', 'a', Buffer.alloc(1), bulk);
    expect(connections()).toBe(before + 1);
    await eventually(() => process.getActiveResourcesInfo().filter((name) => name === 'TCPSocketWrap').length === 4);
    await one.transport.request('node-2', 'b', Buffer.alloc(1), bulk);
    expect(connections()).toBe(before + 2);
  });

  it('limits the requests in flight, both sent and received', async () => {
    const { one, two } = await twoTransports({ maxRequestsInFlight: 3 });
    two.onRequest = () => new Promise(() => undefined);
    const send = (timeoutMs = 1_000): Promise<string> => {
      const response = one.transport.request('node-2', 'slow', Buffer.alloc(0), { timeoutMs });
      return response.then(String, (error: PeerError) => error.code);
    };
    expect(await Promise.all([send(), send(), send(), send()])).toEqual([
      'timeout',
      'timeout',
      'timeout',
      'unreachable',
    ]);
    expect(await send(10_000)).toBe('overloaded');
  });

  it('rejects an oversized request or response and stays connected', async () => {
    const { one, two } = await twoTransports({ maxFrameBytes: 10_000 });
    const options = { timeoutMs: 10_000 };
    const large = one.transport.request('node-2', 'x', Buffer.alloc(10_001), options);
    await expect(large).rejects.toMatchObject({ code: 'too-large' });
    two.onRequest = () => Promise.resolve(Buffer.alloc(10_001));
    const response = one.transport.request('node-2', 'x', Buffer.alloc(1), options);
    await expect(response).rejects.toMatchObject({ code: 'too-large' });
    one.append('node-2', 1, 10_001);
    one.append('node-2', 2, 1000);
    await eventually(() => two.messages.length > 0);
    expect(two.indexes).toEqual([2]);
    expect(one.transport.stats().connections).toBe(2);
  });
});
