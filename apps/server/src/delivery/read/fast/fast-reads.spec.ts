import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { sendRaw } from '../../../../../../test/support/http/raw-http';
import { OpenRequests } from '../../../common/http/server/open-requests';
import { parseSettings } from '../../../common/settings/settings';
import type { CompressedBodies } from '../compression/compressed-bodies';
import { FastReads } from './fast-reads';
import { fastReadSettings } from './plain-requests';

const apiKey = `cfg_${'a'.repeat(43)}`;

function fastReads(body: Buffer): FastReads {
  const source = {
    isServing: true,
    wasConfirmed: true,
    isBehind: false,
    catchUp: () => Promise.resolve(),
    ageMs: 0,
    index: 7,
    firstOwnIndex: 1,
    confirm: () => Promise.resolve(),
    projectOfHash: () => 'shop',
    cachedProject: () => undefined,
    config: () => ({ key: 'app', version: 1, modIndex: 7, content: '{}' }),
  };
  const compressed = { findReadyCoding: () => undefined } as Partial<CompressedBodies> as CompressedBodies;
  const cached = { etag: '"7"', body, compressed };
  return new FastReads(
    source,
    { config: () => cached, spring: () => cached },
    { onResponse: () => undefined },
    { tryCount: () => [] },
    fastReadSettings(parseSettings({})),
  );
}

describe('a client that does not read its response', () => {
  it('is disconnected, while other clients are served', async () => {
    const body = Buffer.alloc(16 * 1024 ** 2, 'x');
    const reads = fastReads(body);
    const server = createServer(reads.wrap(() => undefined, 2_000)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const request = `GET /v1/read/${apiKey}/app HTTP/1.1\r\nHost: x\r\n\r\n`;
    const stalled = connect(port, '127.0.0.1');
    try {
      const closed = new Promise((resolve) => {
        server.once('connection', (socket) => socket.once('close', () => resolve('closed')));
      });
      stalled.pause().write(request);
      await once(stalled, 'readable');
      // On a busy machine any client can pause for seconds, so only the stalled one gets the short timeout.
      reads.wrap(() => undefined, 600_000);
      const response = await fetch(`http://127.0.0.1:${port}/v1/read/${apiKey}/app`);
      expect((await response.arrayBuffer()).byteLength).toBe(body.length);
      expect(await Promise.race([closed, sleep(20_000, undefined, { ref: false })])).toBe('closed');
    } finally {
      stalled.destroy();
      server.closeAllConnections();
      server.close();
    }
  });
});

describe('completion of a fast read', () => {
  it('is reported as soon as the kernel has accepted the whole response', async () => {
    const server = createServer();
    const requests = OpenRequests.of(server).letHandlersReportEnd();
    const ends: boolean[] = [];
    requests.onEnded((_response, { isComplete }) => ends.push(isComplete));
    server.on(
      'request',
      fastReads(Buffer.from('{}')).wrap(
        requests.track(() => undefined),
        2_000,
        requests,
      ),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    try {
      expect((await fetch(`http://127.0.0.1:${port}/v1/read/${apiKey}/app`)).status).toBe(200);
      expect(ends).toEqual([true]);
      expect(requests.size).toBe(0);
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });

  it('needs no listener if the response is written synchronously', async () => {
    const server = createServer();
    const requests = OpenRequests.of(server).letHandlersReportEnd();
    const listenedTo: (string | symbol)[] = [];
    // Prepended, so that listeners added by OpenRequests are recorded too.
    server.prependListener('request', (_request, response) =>
      response.on('newListener', (event: string | symbol) => listenedTo.push(event)),
    );
    const route = requests.track(() => undefined);
    server.on('request', fastReads(Buffer.from('{}')).wrap(route, 2_000, requests));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    try {
      expect(await (await fetch(`http://127.0.0.1:${port}/v1/read/${apiKey}/app`)).text()).toBe('{}');
      expect(listenedTo).toEqual([]);
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });
});

describe('a request with two Host headers', () => {
  it('falls through to the routes, which reject it', async () => {
    const route = (_request: unknown, response: ServerResponse): void => void response.writeHead(400).end();
    const server = createServer(fastReads(Buffer.from('{}')).wrap(route, 2_000)).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const readWithHosts = (...hosts: string[]) =>
      sendRaw(
        `http://127.0.0.1:${port}`,
        [`GET /v1/read/${apiKey}/app HTTP/1.1`, ...hosts, 'Connection: close', '', ''].join('\r\n'),
      );
    try {
      expect((await readWithHosts('Host: x')).status).toBe(200);
      expect((await readWithHosts('Host: x', 'HOST: y')).status).toBe(400);
    } finally {
      server.close();
    }
  });
});
