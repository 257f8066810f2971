import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { isCallerHeader } from './caller-address';

/**
 * Sent along with a connection: the request head that the worker has already read, so that the node can parse it again.
 */
export interface ReturnedRequest {
  readonly head: string;
}

const watchPath = /^\/v1\/watch(?:[/?]|$)/;

/**
 * Whether the worker should hand the whole connection back to the node, so that a watch stream does not pass through
 * both processes for its whole life. A handback is possible only if no other request on the connection would be lost.
 */
export const isReturnable = (request: IncomingMessage, response: ServerResponse): boolean =>
  request.method === 'GET' &&
  watchPath.test(request.url ?? '') &&
  request.httpVersion === '1.1' &&
  request.headers['content-length'] === undefined &&
  request.headers['transfer-encoding'] === undefined &&
  response.socket !== null;

/** Sends the connection to the node, or calls `fallback` if that is not possible. */
export function returnToNode(
  request: IncomingMessage,
  response: ServerResponse,
  fallback: (request: IncomingMessage, response: ServerResponse) => void,
): void {
  // Wait until the parser has finished with its input.
  setImmediate(() => {
    const { socket } = request;
    if (socket.destroyed) return;
    if (!request.complete || !process.send) return fallback(request, response);
    const returned: ReturnedRequest = { head: headOf(request) };
    // Detach the socket from its server. Otherwise both processes would track which connections came from that server.
    Object.assign(socket, { server: null });
    process.send(returned, socket, {}, () => {
      // The node now owns the connection, so release the local objects.
      socket.destroy();
      response.destroyed = true;
      response.emit('close');
    });
  });
}

function headOf({ method, url, rawHeaders }: IncomingMessage): string {
  const lines = [`${method} ${url} HTTP/1.1`];
  for (let i = 0; i + 1 < rawHeaders.length; i += 2)
    if (!isCallerHeader(rawHeaders[i] ?? '')) lines.push(`${rawHeaders[i]}: ${rawHeaders[i + 1]}`);
  return [...lines, '', ''].join('\r\n');
}

/** Replays the request to the server as if the client had connected directly. */
export function adoptConnection(server: Server, connection: Socket, { head }: ReturnedRequest): void {
  connection.unshift(Buffer.from(head, 'latin1'));
  server.emit('connection', connection);
}
