import { randomUUID } from 'node:crypto';
import { type IncomingMessage, type Server, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { PinoLogger } from 'nestjs-pino';
import { Rejected } from '../../problems/rejected';
import { problemDocument } from '../problem-details.filter';
import { requestIdOf } from '../request-id';
import { drainBodyBeforeEnd } from './drain-request-body';
import { plainHeaders } from '../middleware/security-headers.middleware';

/** A socket with the response that Node is currently sending on it, if any. */
type HttpSocket = Socket & { readonly _httpMessage?: ServerResponse | null };

type Log = Pick<PinoLogger, 'info'>;

/** Emitted on the server, with the problem code, for each problem that `request` listeners never see. */
export const problemSentEvent = 'problemSent';

/** Node's own response to an unparsable request has no body. This sends a problem document instead. */
export function handleUnreadableRequests(server: Server, log: Log): void {
  handleProtocolErrors(server, log);
  // A single listener, because each one adds measurably to the cost of a simple read.
  server.prependListener('request', (request: IncomingMessage, response: ServerResponse) => {
    markMissingPath(request);
    closeAfterAmbiguousBody(request, response);
    drainBodyBeforeEnd(request, response);
  });
  // The code that reads the body sends 100 Continue with `sendContinue`. Other expectations may be ignored (RFC 9110,
  // 10.1.1).
  server.on('checkContinue', (request: IncomingMessage, response: ServerResponse) => {
    // Until 100 Continue is sent, the next bytes could be either the body or another request.
    response.setHeader('Connection', 'close');
    server.emit('request', request, response);
  });
  server.on('checkExpectation', (request, response) => server.emit('request', request, response));
}

/** Handles protocol errors only, which is enough for a server that just forwards requests. */
export function handleProtocolErrors(server: Server, log: Log): void {
  // The context middleware rejects a missing Host instead, after assigning a request ID.
  (server as Server & { requireHostHeader: boolean }).requireHostHeader = false;
  const sendRejection = (socket: Socket, rejection: Rejected, requestId: string): void => {
    server.emit(problemSentEvent, rejection.code);
    socket.end(formatProblemResponse(rejection, requestId), () => socket.destroy());
  };
  server.on('clientError', (error: NodeJS.ErrnoException, socket: HttpSocket) => {
    if (error.code === 'ECONNRESET' || !socket.writable) return void socket.destroy();
    // Another response has already started, and may still be buffered in TLS. Writing now would corrupt it.
    if (socket._httpMessage?.headersSent) return void socket.destroySoon();
    const rejection = rejectionOf(error);
    const requestId = String(socket._httpMessage?.getHeader('X-Request-Id') ?? randomUUID());
    log.info({ reqId: requestId, code: error.code }, `request rejected: ${rejection.code}`);
    sendRejection(socket, rejection, requestId);
  });
  // CONNECT asks for a tunnel. Without a listener, Node would close the connection without a response.
  server.on('connect', (request: IncomingMessage, socket: Socket) => {
    const rejection = new Rejected('method-not-allowed', {
      detail: 'CONNECT is not supported: this server is not a proxy.',
    });
    sendRejection(socket, rejection, requestIdOf(request));
  });
}

/**
 * Closes the connection after the response if the body's framing is ambiguous (RFC 9112, 6.1), so that no second
 * request can follow it.
 */
export function closeAfterAmbiguousBody({ headers, httpVersion }: IncomingMessage, response: ServerResponse): void {
  const coding = headers['transfer-encoding'];
  if (coding === undefined) return;
  if (httpVersion === '1.0' || !/(^|,)\s*chunked\s*$/i.test(coding)) response.setHeader('Connection', 'close');
}

/** Rewrites a target without a path, for which Express would send its own error page before any middleware runs. */
function markMissingPath(request: IncomingMessage): void {
  const { url = '' } = request;
  if (url.startsWith('/') || url === '*' || /^https?:\/\/|^[a-z][a-z0-9+.-]*:\/\/[^/?#]*\//i.test(url)) return;
  requestsWithoutPath.add(request);
  request.url = '/';
}

const requestsWithoutPath = new WeakSet<IncomingMessage>();

/** Whether the request target has no path, as in `foo://`. */
export const hasNoPath = (request: IncomingMessage): boolean => requestsWithoutPath.has(request);

/** Tells a client that sent `Expect: 100-continue` to send its body. */
export function sendContinue(request: IncomingMessage, response: ServerResponse): void {
  // HTTP/1.0 has no 100 Continue (RFC 9110, 10.1.1).
  if (request.httpVersion === '1.0' || !/^100-continue$/i.test(request.headers.expect ?? '')) return;
  response.removeHeader('Connection');
  response.writeContinue();
}

function rejectionOf({ code, message }: NodeJS.ErrnoException): Rejected {
  switch (code) {
    case 'HPE_HEADER_OVERFLOW':
      return new Rejected('headers-too-large');
    case 'HPE_CHUNK_EXTENSIONS_OVERFLOW':
      return new Rejected('payload-too-large', { detail: "The request body's chunk extensions are too large." });
    case 'ERR_HTTP_REQUEST_TIMEOUT':
      return new Rejected('request-timeout');
    default:
      return new Rejected('malformed-request', { detail: message.replace(/^Parse Error: /, 'Invalid HTTP: ') });
  }
}

/** Formats a raw HTTP response, for a socket without a response object. */
function formatProblemResponse(rejection: Rejected, requestId: string): string {
  // The request has no path, so use its ID as the instance.
  const problem = problemDocument(rejection, { path: `urn:uuid:${requestId}`, requestId });
  const body = JSON.stringify(problem);
  const headers = [
    ...plainHeaders,
    ['Content-Type', 'application/problem+json; charset=utf-8'],
    ['Content-Length', Buffer.byteLength(body)],
    ['X-Request-Id', requestId],
    ['Date', new Date().toUTCString()],
    ['Connection', 'close'],
  ];
  const lines = headers.map(([name, value]) => `${name}: ${value}`);
  return [`HTTP/1.1 ${problem.status} ${STATUS_CODES[problem.status]}`, ...lines, '', body].join('\r\n');
}
