import { connect } from 'node:net';
import { join } from 'node:path';
import { NodeProcess } from '../support/node/node-process';
import { temporaryDirectory } from '../support/postgres/postgres-directory';

const directory = temporaryDirectory();
afterAll(() => directory.remove());

/** Sends `start`, then `drip` every 200 ms. Resolves with the data received until the node closes the connection. */
function sendSlowly({ url }: NodeProcess, start: string, drip: string): Promise<string> {
  const { port, hostname } = new URL(url);
  // The server may close a connection with a reset.
  const socket = connect(Number(port), hostname).on('error', () => undefined);
  socket.write(start);
  const timer = setInterval(() => socket.write(drip), 200);
  return new Promise<string>((resolve) => {
    let text = '';
    socket.on('data', (chunk) => (text += chunk.toString('latin1')));
    socket.once('close', () => resolve(text));
  }).finally(() => clearInterval(timer));
}

// Each test waits for up to a minute.
it.concurrent.each([0, 2])(
  'a node with %d read workers closes connections with slow headers, a slow body or no data, and serves others',
  async (workers) => {
    const node = await NodeProcess.onTestServer(join(directory.path, `with-${workers}`), {
      READ_WORKERS: String(workers),
    });
    try {
      await node.start();
      const post = 'POST /v1/auth/login HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: 10000';
      const silent = sendSlowly(node, '', '');
      const headers = sendSlowly(node, 'GET /health HTTP/1.1\r\nHost: a\r\nX-A: ', 'a');
      const body = sendSlowly(node, `${post}\r\n\r\n{"email":"`, 'a');
      expect((await fetch(`${node.url}/health`)).status).toBe(200);
      expect(await silent).toMatch(/^$|^HTTP\/1\.1 408 /);
      for (const received of [await headers, await body])
        expect(received).toMatch(/^HTTP\/1\.1 408 [^]*request-timeout/);
      await node.untilReady();
    } finally {
      await node.kill();
    }
  },
);
