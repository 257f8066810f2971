import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Server, Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { eventually } from '../../support/eventually';
import { LinkProxy } from './link-proxy';

/** One end of a connection, with the text that it has received. */
class Side {
  text = '';
  isClosed = false;

  constructor(readonly socket: Socket) {
    socket.setEncoding('utf8').on('data', (chunk) => (this.text += chunk));
    socket.on('error', () => undefined);
    socket.on('close', () => (this.isClosed = true));
  }

  received(text: string): Promise<true> {
    return eventually(`"${text}" has arrived`, () => this.text === text);
  }

  closed(): Promise<true> {
    return eventually('the connection is closed', () => this.isClosed);
  }
}

/** Waits long enough for bytes to arrive over loopback and be read. */
async function settle(): Promise<void> {
  await wait(100);
  await new Promise((resolve) => setImmediate(resolve));
}

describe('LinkProxy', () => {
  const opened: Socket[] = [];
  let accepted: Side[];
  let server: Server;
  let link: LinkProxy;

  beforeEach(async () => {
    accepted = [];
    server = createServer({ allowHalfOpen: true }, (socket) => {
      opened.push(socket);
      accepted.push(new Side(socket));
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    link = await LinkProxy.to(`127.0.0.1:${(server.address() as AddressInfo).port}`);
  });

  afterEach(async () => {
    await link.close();
    for (const socket of opened.splice(0)) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  });

  async function dial(): Promise<{ near: Side; far: Side }> {
    const before = accepted.length;
    const [host, port] = link.address.split(':');
    const socket = connect({ host, port: Number(port), allowHalfOpen: true });
    opened.push(socket);
    const far = await eventually('the connection has arrived', () => accepted[before]);
    return { near: new Side(socket), far };
  }

  it('forwards bytes and the end of the stream in both directions', async () => {
    const { near, far } = await dial();
    near.socket.write('hello');
    await far.received('hello');
    far.socket.end('welcome');
    await near.received('welcome');
    near.socket.end('!');
    await far.received('hello!');
    await Promise.all([near.closed(), far.closed()]);
    await eventually('the proxy has released the connection', () => link.connections === 0);
  });

  it('forwards megabytes unchanged to a slow reader', async () => {
    const { near, far } = await dial();
    far.socket.pause();
    const text = 'abcdefghij'.repeat(1_000_000);
    near.socket.end(text);
    await settle();
    far.socket.resume();
    await eventually('all has arrived', () => far.text.length === text.length);
    expect(far.text === text).toBe(true);
  });

  it('drops bytes in both directions when cut, on existing and new connections', async () => {
    const old = await dial();
    link.cut();
    const fresh = await dial();
    for (const { near, far } of [old, fresh]) {
      near.socket.write('lost');
      far.socket.write('lost too');
    }
    await settle();
    expect([old, fresh].map(({ near, far }) => near.text + far.text)).toEqual(['', '']);
    expect([old, fresh].map(({ near, far }) => near.isClosed || far.isClosed)).toEqual([false, false]);
  });

  it.each([
    ['forward', 'backward'],
    ['backward', 'forward'],
  ] as const)('drops only %s traffic when that direction is cut', async (cut, open) => {
    const { near, far } = await dial();
    const ends = { forward: [near, far], backward: [far, near] } as const;
    link.cut(cut);
    ends[cut][0].socket.write('lost');
    ends[open][0].socket.write('arrives');
    await ends[open][1].received('arrives');
    await settle();
    expect(ends[cut][1].text).toBe('');
  });

  it('does not propagate a close while that direction is cut', async () => {
    const { near, far } = await dial();
    link.cut('forward');
    near.socket.destroy();
    await settle();
    expect(far.isClosed).toBe(false);
    link.heal();
    await far.closed();
  });

  it('resets only the connections that lost bytes when it is healed', async () => {
    const [broken, intact] = [await dial(), await dial()];
    link.cut();
    broken.near.socket.write('lost');
    await settle();
    link.heal();
    await Promise.all([broken.near.closed(), broken.far.closed()]);
    intact.near.socket.write('still here');
    await intact.far.received('still here');
    const fresh = await dial();
    fresh.near.socket.write('hello');
    await fresh.far.received('hello');
  });

  it('delays bytes and preserves their order', async () => {
    const { near, far } = await dial();
    link.delay(400, 'forward');
    const startedAt = performance.now();
    near.socket.write('one ');
    await settle();
    link.delay(0);
    near.socket.write('two');
    await far.received('one two');
    expect(performance.now() - startedAt).toBeGreaterThanOrEqual(400 - 1); // Timers have millisecond resolution.
    far.socket.write('at once');
    await near.received('at once');
  });

  it('resets its connections and accepts new ones', async () => {
    const old = await dial();
    link.reset();
    await Promise.all([old.near.closed(), old.far.closed()]);
    const { near, far } = await dial();
    near.socket.write('again');
    await far.received('again');
  });

  it('redirects new connections and leaves existing ones alone', async () => {
    const old = await dial();
    const elsewhere = createServer((socket) => socket.end('elsewhere')).listen(0, '127.0.0.1');
    await once(elsewhere, 'listening');
    link.redirectTo(`127.0.0.1:${(elsewhere.address() as AddressInfo).port}`);
    const [host, port] = link.address.split(':');
    await new Side(connect(Number(port), host)).received('elsewhere');
    old.near.socket.write('still here');
    await old.far.received('still here');
    await new Promise((resolve) => elsewhere.close(resolve));
  });

  it('closes a connection whose target is not listening', async () => {
    const deadLink = await LinkProxy.to('127.0.0.1:1');
    const [host, port] = deadLink.address.split(':');
    const near = new Side(connect(Number(port), host));
    await near.closed();
    await deadLink.close();
  });
});
