import { once } from 'node:events';
import net, { connect, type Server, type Socket } from 'node:net';
import { eventually } from '../../../../../../test/support/common/eventually';
import { ConnectionBalancer } from './connection-balancer';

class MockBackend {
  isListening = true;
  readonly accepted: Socket[] = [];
  isSlow = false;

  get hasPendingHandoff(): boolean {
    return this.isSlow && this.accepted.length > 0;
  }

  accept(connection: Socket): void {
    this.accepted.push(connection);
  }
}

describe('ConnectionBalancer', () => {
  const backends = [new MockBackend(), new MockBackend(), new MockBackend()] as const;
  const created = jest.spyOn(net, 'createServer');
  const balancer = new ConnectionBalancer(backends);
  const server = created.mock.results[0]?.value as Server;
  const warnings: string[] = [];
  const log = { warn: (text: string) => void warnings.push(text) };
  const clients: Socket[] = [];
  let port: number;
  beforeAll(async () => (port = await balancer.listen(0, '127.0.0.1', log)));
  afterEach(() => {
    for (const socket of [...clients.splice(0), ...backends.flatMap(({ accepted }) => accepted.splice(0))])
      socket.destroy();
    for (const backend of backends) [backend.isListening, backend.isSlow] = [true, false];
  });
  afterAll(() => balancer.close());

  const counts = (): readonly number[] => backends.map(({ accepted }) => accepted.length);

  async function openConnections(count: number): Promise<readonly number[]> {
    const before = counts().reduce((sum, value) => sum + value, 0);
    for (let n = 0; n < count; n++) clients.push(connect(port, '127.0.0.1').on('error', () => undefined));
    const assignedCount = () => counts().reduce((sum, value) => sum + value, 0) - before;
    await eventually(`${count} connections are assigned`, (seen) => seen(assignedCount()) >= count);
    return counts();
  }

  it('assigns connections round-robin', async () => expect(await openConnections(9)).toEqual([3, 3, 3]));

  it('survives accept errors and throttles the warning', async () => {
    for (let n = 0; n < 3; n++) server.emit('error', Object.assign(new Error('accept ENOBUFS'), { syscall: 'accept' }));
    expect(warnings).toEqual(['failed to accept a connection: accept ENOBUFS']);
    expect(await openConnections(3)).toEqual([1, 1, 1]);
  });

  it('skips a backend that is not listening', async () => {
    backends[1].isListening = false;
    expect([...(await openConnections(8))].sort()).toEqual([0, 4, 4]);
    expect(backends[1].accepted).toEqual([]);
  });

  it('skips a backend that has not confirmed its last connection', async () => {
    backends[0].isSlow = true;
    const [first, ...others] = await openConnections(12);
    expect(first).toBe(1);
    expect(others.reduce((sum, value) => sum + value, 0)).toBe(11);
  });

  it('queues connections while all backends are busy, and assigns them when one is free', async () => {
    for (const backend of backends) backend.isSlow = true;
    expect(await openConnections(3)).toEqual([1, 1, 1]);
    const [late] = [connect(port, '127.0.0.1').on('error', () => undefined)];
    clients.push(late);
    await once(late, 'connect');
    await new Promise((done) => setTimeout(done, 50));
    expect(counts()).toEqual([1, 1, 1]);
    backends[2].isSlow = false;
    balancer.assign();
    expect(counts()).toEqual([1, 1, 2]);
  });

  it('hands over connections unread', async () => {
    const client = connect(port, '127.0.0.1');
    clients.push(client);
    client.write('GET / HTTP/1.1');
    await eventually('the connection is assigned', () => counts().some((count) => count > 0));
    const [socket] = backends.flatMap(({ accepted }) => accepted);
    const [bytes] = (await once((socket as Socket).resume(), 'data')) as [Buffer];
    expect(String(bytes)).toBe('GET / HTTP/1.1');
  });

  it('closes connections while there is no worker', async () => {
    for (const backend of backends) backend.isListening = false;
    const client = connect(port, '127.0.0.1').on('error', () => undefined);
    clients.push(client);
    await once(client, 'close');
    expect(counts()).toEqual([0, 0, 0]);
  });

  it('rejects if the port is in use', async () => {
    await expect(new ConnectionBalancer(backends).listen(port, '127.0.0.1', log)).rejects.toMatchObject({
      code: 'EADDRINUSE',
    });
  });
});
