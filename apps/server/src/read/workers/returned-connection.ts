import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { isCallerHeader } from './caller-address';

/**
 * Sent along with a connection: the request head that the worker has already read, so that the node can parse it again.
 */
export interface Returned {
  readonly head: string;
}

const stream = /^\/v1\/watch(?:[/?]|$)/;

/**
 * Whether to hand the whole connection back to the node. Otherwise a watch stream would pass through both processes for
 * its whole life. This is possible only if no other request on the connection would be lost.
 */
export const isReturnable = (request: IncomingMessage, response: ServerResponse): boolean =>
  request.method === 'GET' &&
  stream.test(request.url ?? '') &&
  request.httpVersion === '1.1' &&
  request.headers['content-length'] === undefined &&
  request.headers['transfer-encoding'] === undefined &&
  response.socket !== null;

/** Sends the connection to the node, or calls `fallback` if that is not possible. */
export function giveBack(
  request: IncomingMessage,
  response: ServerResponse,
  answerHere: (request: IncomingMessage, response: ServerResponse) => void,
): void {
  // Wait until the parser has finished with its input.
  setImmediate(() => {
    const { socket } = request;
    if (socket.destroyed) return;
    if (!request.complete || !process.send) return answerHere(request, response);
    const returned: Returned = { head: headOf(request) };
    // Otherwise both processes would track which connections came from this server.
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
  for (let at = 0; at + 1 < rawHeaders.length; at += 2)
    if (!isCallerHeader(rawHeaders[at] ?? '')) lines.push(`${rawHeaders[at]}: ${rawHeaders[at + 1]}`);
  return [...lines, '', ''].join('\r\n');
}

/** Replays the request to the server as if the client had connected directly. */
export function takeBack(server: Server, connection: Socket, { head }: Returned): void {
  connection.unshift(Buffer.from(head, 'latin1'));
  server.emit('connection', connection);
}
