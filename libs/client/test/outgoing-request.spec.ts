import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo, Server, Socket } from 'node:net';
import { json } from 'node:stream/consumers';
import { aCertificateAuthority } from '../../raft-node/test/test-certificates';
import { beginRequest } from '../src/http/outgoing-request';

const authority = aCertificateAuthority('servers');
const tls = { ca: authority.ca };
const agents = { 'http:': new http.Agent({ keepAlive: true }), 'https:': new https.Agent(tls) };
const servers: Server[] = [];
const sockets: Socket[] = [];

afterAll(() => {
  for (const server of servers) server.close();
  for (const socket of sockets) socket.destroy();
});

const echo: http.RequestListener = ({ url, headers: { host, authorization } }, response) =>
  response.end(JSON.stringify({ url, host, authorization }));

/** Starts a server that echoes requests. As a proxy, it plays the target cg.test itself, also inside a tunnel. */
async function startServer(certificateName?: string): Promise<URL> {
  const server = certificateName ? https.createServer(authority.issue(certificateName), echo) : http.createServer(echo);
  servers.push(server);
  server.on('connection', (socket: Socket) => sockets.push(socket));
  server.on('connect', (_request: http.IncomingMessage, socket: Socket) => {
    const target = https.createServer(authority.issue('cg.test'), echo);
    socket.write('HTTP/1.1 200 Connection Established\r\n\r\n', () => target.emit('connection', socket));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return new URL(`${certificateName ? 'https' : 'http'}://127.0.0.1:${port}`);
}

async function send(target: string | URL, proxy?: URL): Promise<{ socket: Socket; received: unknown }> {
  const { signal } = new AbortController();
  const options = { method: 'GET', headers: {}, signal, agents, tls, proxy, keepsProcessAlive: false };
  const request = beginRequest(new URL(target), options).end();
  const [response] = (await once(request, 'response')) as [http.IncomingMessage];
  return { socket: response.socket, received: await json(response) };
}

it.each(['cg.test', 'cg.test:8443'])('sends the Host header %s through a tunnel', async (host) => {
  const { received } = await send(`https://${host}`, await startServer());
  expect(received).toEqual({ url: '/', host });
});

it('adds no listeners to a reused socket', async () => {
  const url = await startServer();
  const { socket } = await send(url);
  const countListeners = (): number => socket.listenerCount('connectionAttempt') + socket.listenerCount('connect');
  const firstCount = countListeners();
  const second = await send(url);
  expect(second.socket).toBe(socket);
  expect(countListeners()).toBe(firstCount);
});

describe.each(['http://cg.test', 'https://cg.test'])('an HTTPS proxy for %s', (target) => {
  it('is accepted with a certificate for its own name', async () => {
    const { received } = await send(target, await startServer('127.0.0.1'));
    expect(received).toMatchObject({ host: 'cg.test' });
  });

  it("is rejected with a certificate for the target's name", async () => {
    const proxy = await startServer('cg.test');
    await expect(send(target, proxy)).rejects.toMatchObject({ code: 'ERR_TLS_CERT_ALTNAME_INVALID' });
  });
});

it("sends a URL's credentials through a proxy as a header, not in the request line", async () => {
  const { received } = await send('http://ada:p%40ss@cg.test/v1/read?keys=app', await startServer());
  expect(received).toEqual({
    url: 'http://cg.test/v1/read?keys=app',
    host: 'cg.test',
    authorization: `Basic ${Buffer.from('ada:p@ss').toString('base64')}`,
  });
});
