import { randomUUID } from 'node:crypto';
import { Agent, type IncomingMessage, request as httpRequest, type ServerResponse } from 'node:http';
import { isPreflight, preflightHeaders } from '../../../common/http/server/cors';
import { isEventSource } from '../../../common/http/event-source';
import { problemDocument } from '../../../common/http/problem-details.filter';
import { closeOnSlowReader } from '../../../common/http/middleware/slow-readers.middleware';
import { Rejected } from '../../../common/problems/rejected';
import { type FastReadSettings, PlainRequests } from '../fast/plain-requests';
import { callerHeader, isCallerHeader } from './caller-address';

/**
 * Hop-by-hop headers, which are not forwarded (RFC 9110, section 7.6.1). `Transfer-Encoding` is not listed, because
 * request bodies are forwarded as received.
 */
const hopByHopHeaders = ['connection', 'keep-alive', 'proxy-connection', 'te', 'upgrade'];
/** Forwarded even if `Connection` lists them. Dropping them could change the message's framing or target host. */
const neverDropped: ReadonlySet<string> = new Set(['content-length', 'transfer-encoding', 'host']);
const methodsWithBody: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH']);

/** Streams requests to the node and its responses back. If either side closes, so does the other. */
export class NodeProxy {
  readonly #agent = new Agent({ keepAlive: true, maxFreeSockets: 1_024 });
  readonly #plainRequests: PlainRequests;

  constructor(
    private readonly nodeSocketPath: string,
    private readonly slowReaderTimeoutMs: number,
    private readonly settings: FastReadSettings,
  ) {
    this.#plainRequests = new PlainRequests(settings);
  }

  readonly forward = (request: IncomingMessage, response: ServerResponse): void => {
    if (response.destroyed) return;
    const upstream = httpRequest({
      agent: this.#agent,
      socketPath: this.nodeSocketPath,
      method: request.method,
      path: request.url,
      headers: headersToNode(request),
    });
    closeOnSlowReader(response, this.slowReaderTimeoutMs);
    // The client holds back its body until the node sends 100 Continue.
    upstream.on('continue', () => response.writeContinue());
    upstream.once('response', (upstreamResponse) => forwardResponse(upstreamResponse, response));
    upstream.on('error', (error: NodeJS.ErrnoException) => {
      upstream.destroy();
      // The node responded before the request was complete, and has stopped reading it.
      if (response.headersSent) return void (request.complete || request.socket.destroy());
      if (!response.destroyed) this.#respondWithoutNode(error, request, response);
    });
    response.once('close', () => {
      if (!response.writableFinished) upstream.destroy();
    });
    if (hasBody(request)) request.pipe(upstream);
    else upstream.end();
  };

  #respondWithoutNode(error: NodeJS.ErrnoException, request: IncomingMessage, response: ServerResponse): void {
    // An EventSource gives up on any status other than 200, but reconnects after a broken connection.
    if (isEventSource(request)) return void response.destroy();
    const headers = this.#plainRequests.headersFor(request).flat();
    const { corsOrigins } = this.settings;
    // If the preflight failed, the browser would not send the request, and the page could not read the error.
    if (corsOrigins !== null && isPreflight(request))
      return void response.writeHead(204, [...headers, ...preflightHeaders(corsOrigins, request).flat()]).end();
    sendFailure(error, request, response, headers);
  }
}

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers['transfer-encoding'] !== undefined || headers['content-length'] !== undefined;

/** Returns the end-to-end headers, in their original order and case. */
function endToEndHeaders({ headers, rawHeaders }: IncomingMessage, alsoDropped: readonly string[] = []): string[] {
  const listed = (headers.connection ?? '').split(',').map((token) => token.trim().toLowerCase());
  const dropped = new Set([...hopByHopHeaders, ...alsoDropped, ...listed.filter((token) => !neverDropped.has(token))]);
  const forwarded: string[] = [];
  for (let i = 0; i + 1 < rawHeaders.length; i += 2) {
    const [header = '', value = ''] = rawHeaders.slice(i, i + 2);
    if (!dropped.has(header.toLowerCase())) forwarded.push(header, value);
  }
  return forwarded;
}

function headersToNode(request: IncomingMessage): string[] {
  const { headers, method = '', socket } = request;
  const forwarded = endToEndHeaders(request);
  const nodeHeaders = [...callerHeader(socket.remoteAddress ?? '')];
  for (let i = 0; i + 1 < forwarded.length; i += 2) {
    const [header = '', value = ''] = forwarded.slice(i, i + 2);
    if (!isCallerHeader(header)) nodeHeaders.push(header, value);
  }
  // HTTP/1.0 does not require a Host header, but the request to the node does.
  if (headers.host === undefined && request.httpVersion === '1.0') nodeHeaders.push('Host', '');
  // Without a length, Node.js would use chunked encoding.
  if (methodsWithBody.has(method) && !hasBody(request)) nodeHeaders.push('Content-Length', '0');
  return nodeHeaders;
}

function forwardResponse(upstreamResponse: IncomingMessage, response: ServerResponse): void {
  // Node.js chooses the framing of the forwarded body itself.
  const headers = endToEndHeaders(upstreamResponse, ['transfer-encoding']);
  // The node closes the connection if it does not read the rest of the request. The client must stop sending too.
  if (/\bclose\b/i.test(upstreamResponse.headers.connection ?? '')) headers.push('Connection', 'close');
  response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.statusMessage, headers);
  // The first event of a stream may come much later than its headers.
  if (upstreamResponse.headers['content-length'] === undefined) response.flushHeaders();
  upstreamResponse.once('error', () => response.destroy());
  upstreamResponse.pipe(response);
}

/** These errors mean that the node was not listening, so it did not receive the request. */
const notListeningCodes: ReadonlySet<string | undefined> = new Set(['ECONNREFUSED', 'ENOENT']);
const safeMethods: ReadonlySet<string | undefined> = new Set(['GET', 'HEAD', 'OPTIONS']);

/** If the node may have received a write, the outcome is unknown. A 503 would wrongly imply that it was not applied. */
function rejectionOf({ code }: NodeJS.ErrnoException, { method }: IncomingMessage): Rejected {
  return notListeningCodes.has(code) || safeMethods.has(method)
    ? new Rejected('not-ready', { detail: 'The node is not responding. Try again.', retryAfterSeconds: 1 })
    : new Rejected('outcome-unknown', { detail: 'The node stopped while handling the request.', retryAfterSeconds: 1 });
}

function sendFailure(
  error: NodeJS.ErrnoException,
  request: IncomingMessage,
  response: ServerResponse,
  headers: readonly string[],
): void {
  const rejection = rejectionOf(error, request);
  const requestId = randomUUID();
  const document = problemDocument(rejection, { path: `urn:uuid:${requestId}`, requestId });
  const body = Buffer.from(JSON.stringify(document));
  response.writeHead(document.status, [
    ...headers,
    'Content-Type',
    'application/problem+json; charset=utf-8',
    'Content-Length',
    String(body.length),
    'X-Request-Id',
    requestId,
    'Retry-After',
    '1',
    'Connection',
    'close',
  ]);
  response.end(request.method === 'HEAD' ? undefined : body);
}
