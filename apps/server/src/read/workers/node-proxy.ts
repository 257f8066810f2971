import { randomUUID } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { Agent, request as httpRequest } from 'node:http';
import { isPreflight, preflightHeaders } from '../../common/http/cross-origin';
import { isEventSource } from '../../common/http/event-source';
import { problemDocument } from '../../common/http/problem-details.filter';
import { hangUpOnSlowReader } from '../../common/http/middleware/slow-readers.middleware';
import { Rejected } from '../../common/problems/rejected';
import type { FastReadSettings } from '../fast/plain-requests';
import { PlainRequests } from '../fast/plain-requests';
import { callerHeader, isCallerHeader } from './caller-address';

/**
 * Hop-by-hop headers, which are not forwarded (RFC 9110, section 7.6.1). `Transfer-Encoding` is excluded, because
 * request bodies are forwarded as received.
 */
const ofConnection = ['connection', 'keep-alive', 'proxy-connection', 'te', 'upgrade'];
/** Forwarded even if `Connection` lists them. Dropping them could change the message's framing or target host. */
const neverDropped: ReadonlySet<string> = new Set(['content-length', 'transfer-encoding', 'host']);
const withBody: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH']);

/** Streams requests to the node and its responses back. If either side closes, so does the other. */
export class NodeProxy {
  readonly #agent = new Agent({ keepAlive: true, maxFreeSockets: 1_024 });
  readonly #plain: PlainRequests;

  constructor(
    private readonly nodePath: string,
    private readonly unreadAnswerMs: number,
    private readonly settings: FastReadSettings,
  ) {
    this.#plain = new PlainRequests(settings);
  }

  readonly forward = (request: IncomingMessage, response: ServerResponse): void => {
    if (response.destroyed) return;
    const asked = httpRequest({
      agent: this.#agent,
      socketPath: this.nodePath,
      method: request.method,
      path: request.url,
      headers: headersToNode(request),
    });
    hangUpOnSlowReader(response, this.unreadAnswerMs);
    // The client holds back its body until the node sends 100 Continue.
    asked.on('continue', () => response.writeContinue());
    asked.once('response', (answer) => forwardAnswer(answer, response));
    asked.on('error', (error: NodeJS.ErrnoException) => {
      asked.destroy();
      // The node responded before the request was complete, and has stopped reading it.
      if (response.headersSent) return void (request.complete || request.socket.destroy());
      if (!response.destroyed) this.#answerAlone(error, request, response);
    });
    response.once('close', () => {
      if (!response.writableFinished) asked.destroy();
    });
    if (hasBody(request)) request.pipe(asked);
    else asked.end();
  };

  #answerAlone(error: NodeJS.ErrnoException, request: IncomingMessage, response: ServerResponse): void {
    // An EventSource gives up on any status other than 200, but reconnects after a broken connection.
    if (isEventSource(request)) return void response.destroy();
    const headers = this.#plain.headersFor(request).flat();
    const { corsOrigins } = this.settings;
    // If the preflight failed, the browser would not send the request, and the page could not read the error.
    if (corsOrigins !== null && isPreflight(request))
      return void response.writeHead(204, [...headers, ...preflightHeaders(corsOrigins, request).flat()]).end();
    answerFailure(error, request, response, headers);
  }
}

const hasBody = ({ headers }: IncomingMessage): boolean =>
  headers['transfer-encoding'] !== undefined || headers['content-length'] !== undefined;

/** Returns the end-to-end headers, in their original order and case. */
function endToEnd({ headers, rawHeaders }: IncomingMessage, alsoDropped: readonly string[] = []): string[] {
  const named = (headers.connection ?? '').split(',').map((token) => token.trim().toLowerCase());
  const dropped = new Set([...ofConnection, ...alsoDropped, ...named.filter((token) => !neverDropped.has(token))]);
  const kept: string[] = [];
  for (let at = 0; at + 1 < rawHeaders.length; at += 2) {
    const [header = '', value = ''] = rawHeaders.slice(at, at + 2);
    if (!dropped.has(header.toLowerCase())) kept.push(header, value);
  }
  return kept;
}

function headersToNode(request: IncomingMessage): string[] {
  const { headers, method = '', socket } = request;
  const kept = endToEnd(request);
  const passed = [...callerHeader(socket.remoteAddress ?? '')];
  for (let at = 0; at + 1 < kept.length; at += 2) {
    const [header = '', value = ''] = kept.slice(at, at + 2);
    if (!isCallerHeader(header)) passed.push(header, value);
  }
  // HTTP/1.0 does not require a Host header, but the request to the node does.
  if (headers.host === undefined && request.httpVersion === '1.0') passed.push('Host', '');
  // Without a length, Node would use chunked encoding.
  if (withBody.has(method) && !hasBody(request)) passed.push('Content-Length', '0');
  return passed;
}

function forwardAnswer(answer: IncomingMessage, response: ServerResponse): void {
  // Node reframes the body.
  const headers = endToEnd(answer, ['transfer-encoding']);
  // The node closes the connection if it does not read the rest of the request. The client must stop sending too.
  if (/\bclose\b/i.test(answer.headers.connection ?? '')) headers.push('Connection', 'close');
  response.writeHead(answer.statusCode ?? 502, answer.statusMessage, headers);
  // The first event of a stream may come much later than its headers.
  if (answer.headers['content-length'] === undefined) response.flushHeaders();
  answer.once('error', () => response.destroy());
  answer.pipe(response);
}

/** These errors mean that the node was not listening, so it did not receive the request. */
const unheard: ReadonlySet<string | undefined> = new Set(['ECONNREFUSED', 'ENOENT']);
const changesNothing: ReadonlySet<string | undefined> = new Set(['GET', 'HEAD', 'OPTIONS']);

/** If the node may have received a write, the outcome is unknown. A 503 would wrongly imply that it was not applied. */
function rejectionOf({ code }: NodeJS.ErrnoException, { method }: IncomingMessage): Rejected {
  return unheard.has(code) || changesNothing.has(method)
    ? new Rejected('not-ready', { detail: 'The node is not responding. Try again.', retryAfterSeconds: 1 })
    : new Rejected('outcome-unknown', { detail: 'The node stopped while handling the request.', retryAfterSeconds: 1 });
}

function answerFailure(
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
