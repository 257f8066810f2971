import type { Server, ServerResponse } from 'node:http';
import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import { headersOfAll } from './answer';
import { problemAnswer, RefusedRequest } from './refused-request';

/** `_httpMessage` is the response that Node is currently sending on the connection, if any. */
type HttpSocket = Socket & { readonly _httpMessage?: ServerResponse | null };

/** Responds with problem details when Node cannot parse a request. Node's default response has no body. */
export function answerUnreadable(server: Server): void {
  server.on('clientError', (error: NodeJS.ErrnoException, socket: HttpSocket) => {
    // The client is gone, or the response would be interleaved with another one.
    if (error.code === 'ECONNRESET' || !socket.writable || socket._httpMessage?.headersSent)
      return void socket.destroy();
    const { status = 400, type, body } = problemAnswer(refusalOf(error));
    const headers = { ...headersOfAll, 'Content-Type': type, Connection: 'close' };
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
    socket.end([`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, ...lines, '', body].join('\r\n'));
  });
}

function refusalOf({ code, message }: NodeJS.ErrnoException): RefusedRequest {
  if (code === 'HPE_HEADER_OVERFLOW')
    return new RefusedRequest(431, 'headers-too-large', 'The request headers are larger than 16,384 bytes.');
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT')
    return new RefusedRequest(408, 'request-timeout', 'The request was not completed within 10 seconds.');
  return new RefusedRequest(400, 'malformed-request', message.replace(/^Parse Error: /, 'Invalid HTTP request: '));
}
