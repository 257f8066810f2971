import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { createServer as createTlsServer, type TLSSocket } from 'node:tls';
import { inspect } from 'node:util';
import { aCertificateAuthority } from '../../../../../libs/raft-node/test/test-certificates';
import { Circuit } from '../../common/resilience/circuit';
import { RedisConnection } from './redis-connection';

/** A fake Redis that, like the real one, echoes the arguments of a disabled or unknown command in its error. */
const createEchoingServer = (supportedCommands: readonly string[]): Server =>
  createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (bytes) => {
      for (const command of bytes
        .toString()
        .split(/^\*\d+\r\n/m)
        .slice(1)) {
        const [name = '', ...args] = command.split('\r\n').filter((_, line) => line % 2 === 1);
        if (supportedCommands.includes(name)) socket.write('+OK\r\n');
        else socket.write(`-ERR unknown command '${name}', with args beginning with: '${args.join("' '")}' \r\n`);
      }
    });
  });

const options = {
  timeoutMs: 60_000,
  attempts: 1,
  failures: 3,
  cooldownMs: [10, 10],
  maxConcurrent: 1,
  maxQueued: 0,
} as const;
const createCircuit = (): Circuit => new Circuit({ to: 'redis', use: 'test', ...options });

describe('the error for an unknown Redis command', () => {
  let server: Server;
  let redis: RedisConnection;

  async function connectTo(supportedCommands: readonly string[], event: 'ready' | 'close'): Promise<void> {
    server = createEchoingServer(supportedCommands).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const url = `redis://shop:hidden-word@127.0.0.1:${(server.address() as AddressInfo).port}`;
    redis = new RedisConnection({ url, ca: null, name: 'test' }, createCircuit());
    const settled = new Promise((resolve) => redis.client.once(event, resolve));
    redis.connect();
    await settled;
  }

  afterEach(() => {
    redis.end();
    server.close();
  });

  it('does not contain the password that Redis echoes', async () => {
    await connectTo([], 'close');
    expect(redis.lastError).toBe("ERR unknown command 'auth'");
  });

  it('does not contain the config that Redis echoes and ioredis attaches', async () => {
    await connectTo(['auth', 'info', 'client'], 'ready');
    const error: unknown = await redis.run((client) => client.set('app', 'hidden-word')).catch((reason) => reason);
    expect(redis.lastError).toBe("ERR unknown command 'set'");
    expect(inspect(error)).toContain('unknown command');
    expect(inspect(error)).not.toContain('hidden-word');
  });
});

describe('Redis over TLS', () => {
  it.each([
    ['localhost', 'localhost'],
    ['127.0.0.1', false],
  ])('sends SNI only for a host name: %s', async (host, name) => {
    const authority = aCertificateAuthority('Redis');
    const server = createTlsServer(authority.issue(host)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const connected = once(server, 'secureConnection') as Promise<[TLSSocket & { servername: string | false }]>;
    const url = `rediss://${host}:${(server.address() as AddressInfo).port}`;
    const redis = new RedisConnection({ url, ca: authority.ca, name: 'test' }, createCircuit());
    redis.connect();
    const [socket] = await connected;
    expect(socket.servername).toBe(name);
    redis.end();
    socket.destroy();
    server.close();
  });
});
