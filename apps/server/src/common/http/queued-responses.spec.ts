import { once } from 'node:events';
import { createServer, type Server, type ServerResponse } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { eventually } from '../../../../../test/support/common/eventually';
import { OpenRequests, maxQueuedResponses } from './server/open-requests';

describe('pipelined requests', () => {
  const server: Server = createServer();
  const requests = OpenRequests.of(server);
  let responses: ServerResponse[] = [];
  server.on('request', (_request, response: ServerResponse) => responses.push(response));

  beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
  afterAll(() => new Promise((resolve) => server.close(resolve)));
  beforeEach(() => (responses = []));

  async function sendPipelined(count: number): Promise<Socket> {
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    socket.on('error', () => undefined);
    await once(socket, 'connect');
    socket.write('GET / HTTP/1.1\r\nHost: node\r\n\r\n'.repeat(count));
    return socket;
  }

  it('all end when the connection closes', async () => {
    const socket = await sendPipelined(20);
    await eventually(() => responses.length === 20);
    expect(requests.size).toBe(20);
    const closed: number[] = [];
    for (const [n, response] of responses.entries()) response.on('close', () => closed.push(n));
    socket.destroy();
    await eventually(() => requests.size === 0);
    expect(closed.toSorted((a, b) => a - b)).toEqual(responses.map((_, n) => n));
    expect(responses.every(({ destroyed }) => destroyed)).toBe(true);
  });

  it('also end if their response was finished but not yet sent', async () => {
    const socket = await sendPipelined(3);
    await eventually(() => responses.length === 3);
    responses[2]!.end('third');
    socket.destroy();
    await eventually(() => requests.size === 0);
  });

  it('get one response each, in order', async () => {
    const socket = await sendPipelined(3);
    await eventually(() => responses.length === 3);
    let text = '';
    socket.on('data', (chunk: Buffer) => (text += chunk.toString()));
    const closed: number[] = [];
    for (const [n, response] of responses.entries()) response.on('close', () => closed.push(n));
    for (const n of [1, 2, 0]) responses[n]!.end(`response ${n};`);
    await eventually(() => requests.size === 0);
    await eventually(() => text.includes('response 2;'));
    expect(text.match(/response \d/g)).toEqual(['response 0', 'response 1', 'response 2']);
    socket.destroy();
    expect(closed).toEqual([0, 1, 2]);
  });

  it(`close the connection when more than ${maxQueuedResponses} are queued`, async () => {
    const socket = await sendPipelined(maxQueuedResponses + 1);
    await eventually(() => responses.length === maxQueuedResponses + 1);
    expect(socket.destroyed).toBe(false);
    socket.write('GET / HTTP/1.1\r\nHost: node\r\n\r\n');
    await once(socket, 'close');
    await eventually(() => requests.size === 0);
  });
});
