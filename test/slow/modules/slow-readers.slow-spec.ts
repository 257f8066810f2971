import express from 'express';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { slowReaderTimeout } from '../../../apps/server/src/common/http/middleware/slow-readers.middleware';

const idleMs = 700;
const large = Buffer.alloc(32 * 1024 ** 2, 'x');

let server: Server;

beforeAll(async () => {
  const app = express()
    .use(slowReaderTimeout(idleMs))
    .get('/large', (_request, response) => void response.send(large))
    .get('/late', (_request, response) => void wait(3 * idleMs).then(() => response.send('here')));
  server = createServer(app).listen(0, '127.0.0.1');
  await once(server, 'listening');
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});

async function sendRequest(path: string): Promise<{ client: Socket; serverSocket: Socket }> {
  const connected = once(server, 'connection') as Promise<[Socket]>;
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  client.on('error', () => undefined);
  client.write(`GET ${path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n`);
  return { client, serverSocket: (await connected)[0] };
}

async function readSlowly(): Promise<{ received: number; durationMs: number; maxPauseMs: number }> {
  const { client } = await sendRequest('/large');
  const startedAt = performance.now();
  let received = 0;
  let lastDataAt = startedAt;
  let maxPauseMs = 0;
  const recordPause = (): void => {
    maxPauseMs = Math.max(maxPauseMs, performance.now() - lastDataAt);
    lastDataAt = performance.now();
  };
  client.on('data', (chunk) => {
    recordPause();
    received += chunk.length;
    client.pause();
    setTimeout(() => client.resume(), 2);
  });
  await once(client, 'close');
  recordPause();
  return { received, durationMs: lastDataAt - startedAt, maxPauseMs };
}

describe('slowReaderTimeout', () => {
  it('closes the connection of a client that does not read its response', async () => {
    const { client, serverSocket } = await sendRequest('/large');
    await once(serverSocket, 'close');
    expect(serverSocket.bytesWritten).toBeGreaterThan(0);
    client.destroy();
  });

  it('delivers a slowly read response that takes longer than the idle timeout', async () => {
    // This process is both client and server, so retry if the process itself stalled.
    let read = await readSlowly();
    for (let attempt = 1; attempt < 10 && read.maxPauseMs > idleMs / 2; attempt++) read = await readSlowly();
    expect(read.received).toBeGreaterThan(large.length);
    expect(read.durationMs).toBeGreaterThan(idleMs);
  });

  it('does not time out while the handler is still working', async () => {
    const { client } = await sendRequest('/late');
    let text = '';
    client.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
    await once(client, 'close');
    expect(text).toMatch(/here$/);
  });
});
