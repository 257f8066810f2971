import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { sendRaw } from '../../../../../../test/support/http/raw-http';
import { ResponseWriter } from './response-writer';

const constant = ['X-One', '1', 'X-Two', 'a; b'];
const writer = new ResponseWriter(constant);
const bodies: Readonly<Record<string, Buffer>> = {
  '/empty': Buffer.alloc(0),
  '/small': Buffer.from('{"text":"ü😀"}'),
  '/bytes': Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)),
  '/large': Buffer.alloc(20_000, 'ü'),
};

const status = ({ url = '' }: IncomingMessage) => (url.startsWith('/known') ? 304 : 200);

function headersOf(request: IncomingMessage): string[] {
  const body = bodies[request.url ?? ''];
  return ['ETag', '"7"', ...(body ? ['Content-Length', String(body.length)] : [])];
}

const bodyOf = (request: IncomingMessage) => (request.method === 'HEAD' ? undefined : bodies[request.url ?? '']);

const writers = {
  ours: (request: IncomingMessage, response: ServerResponse) =>
    writer.write(response, status(request), headersOf(request), bodyOf(request)),
  nodes: (request: IncomingMessage, response: ServerResponse) => {
    response.writeHead(status(request), [...constant, ...headersOf(request)]).end(bodyOf(request));
  },
};

async function rawResponses(
  writerName: keyof typeof writers,
  text: string,
  prepare?: (response: ServerResponse) => void,
) {
  const server = createServer((request, response) => {
    prepare?.(response);
    writers[writerName](request, response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    const { port } = server.address() as AddressInfo;
    const { head, body } = await sendRaw(`http://127.0.0.1:${port}`, text);
    return `${head}\r\n\r\n${body}`.replaceAll(/^Date: .*GMT\r$/gm, 'Date: now');
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

const requestText = (line: string, ...headers: string[]) => [line, 'Host: x', ...headers, '', ''].join('\r\n');
const last = requestText('GET /small HTTP/1.1', 'Connection: close');

describe('ResponseWriter', () => {
  it.each([
    ['consecutive bodies of every kind', Object.keys(bodies).map((path) => requestText(`GET ${path} HTTP/1.1`))],
    ['HEAD', [requestText('HEAD /small HTTP/1.1'), requestText('HEAD /large HTTP/1.1')]],
    ['304', [requestText('GET /known HTTP/1.1'), requestText('HEAD /known HTTP/1.1')]],
    ['HTTP/1.0', ['GET /small HTTP/1.0\r\n\r\n']],
    ['HTTP/1.0 with keep-alive', ['GET /small HTTP/1.0\r\nConnection: keep-alive\r\n\r\n']],
  ])('writes the same bytes as Node: %s', async (_label, requests) => {
    const text = [...requests, last].join('');
    const [ours, expected] = [await rawResponses('ours', text), await rawResponses('nodes', text)];
    expect(ours).toContain('HTTP/1.1 ');
    expect(ours).toContain('Date: now');
    expect(ours).toBe(expected);
  });

  it('falls back to Node for a connection that will be closed', async () => {
    const close = (response: ServerResponse): void => void response.setHeader('Connection', 'close');
    const output = await rawResponses('ours', requestText('GET /small HTTP/1.1') + last, close);
    expect(output.match(/HTTP\/1\.1/g)).toHaveLength(1);
    expect(output).toBe(await rawResponses('nodes', requestText('GET /small HTTP/1.1') + last, close));
  });

  it('normally bypasses writeHead', async () => {
    const writeHead = jest.fn();
    const output = await rawResponses('ours', requestText('GET /small HTTP/1.1') + last, (response) => {
      const original = response.writeHead.bind(response);
      response.writeHead = ((...args: Parameters<typeof original>) => (writeHead(), original(...args))) as never;
    });
    expect(output.match(/HTTP\/1\.1/g)).toHaveLength(2);
    // Called only for the last request, which closes the connection.
    expect(writeHead).toHaveBeenCalledTimes(1);
  });

  it('rejects a constant header that contains a line break', () => {
    expect(() => new ResponseWriter(['X-One', '1\r\nX-Two: 2'])).toThrow();
  });
});
