import type { Server, ServerResponse } from 'node:http';
import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import { commonHeaders } from './reply';
import { problemReply, RequestError } from './request-error';

/** `_httpMessage` is the response that Node is currently sending on the connection, if any. */
type HttpSocket = Socket & { readonly _httpMessage?: ServerResponse | null };

/** Responds with problem details when Node cannot parse a request. Node's default response has no body. */
export function handleClientErrors(server: Server): void {
  server.on('clientError', (error: NodeJS.ErrnoException, socket: HttpSocket) => {
    // The client is gone, or the response would be interleaved with another one.
    if (error.code === 'ECONNRESET' || !socket.writable || socket._httpMessage?.headersSent)
      return void socket.destroy();
    const { status = 400, type, body } = problemReply(toRequestError(error));
    const headers = { ...commonHeaders, 'Content-Type': type, Connection: 'close' };
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
    socket.end([`HTTP/1.1 ${status} ${STATUS_CODES[status]}`, ...lines, '', body].join('\r\n'));
  });
}

function toRequestError({ code, message }: NodeJS.ErrnoException): RequestError {
  if (code === 'HPE_HEADER_OVERFLOW')
    return new RequestError(431, 'headers-too-large', 'The request headers are larger than 16,384 bytes.');
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT')
    return new RequestError(408, 'request-timeout', 'The request was not completed within 10 seconds.');
  return new RequestError(400, 'malformed-request', message.replace(/^Parse Error: /, 'Invalid HTTP request: '));
}
