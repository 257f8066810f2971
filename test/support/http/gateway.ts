import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface GatewayResponse {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

export const htmlPage = (status: number): GatewayResponse => ({ status, type: 'text/html', body: '<h1>Gateway</h1>' });

/** Looks much like a node's error. */
export const jsonError = (status: number): GatewayResponse => ({
  status,
  type: 'application/problem+json',
  body: '{"type":"https://gateway.test/errors/unauthenticated","code":"unauthenticated"}',
});

export const nodeProblem = (status: number, code: string): GatewayResponse => ({
  status,
  type: 'application/problem+json',
  body: JSON.stringify({ type: `/problems/${code}`, code, detail: code }),
});

/** The headers that a relay passes on. `fetch` has decoded the body, so its length and encoding no longer apply. */
export const relayedHeaders = ({ headers }: Response): Record<string, string> => ({
  'Content-Type': headers.get('Content-Type') ?? '',
  'X-Config-Index': headers.get('X-Config-Index') ?? '',
});

/** Starts a server for the current suite that returns `response` for every request. */
export function setUpGateway(): { readonly url: string; response: GatewayResponse } {
  const gateway = { url: '', response: htmlPage(200) };
  const server = createServer((_request, response) => {
    const { status, type, body } = gateway.response;
    response.writeHead(status, { 'Content-Type': type, Connection: 'close' }).end(body);
  });
  beforeAll(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    gateway.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  afterAll(() => once(server.close(), 'close'));
  return gateway;
}
