import type { IncomingMessage, Server, ServerResponse } from 'node:http';

const headerName = 'config-guardian-caller';

export const isCallerHeader = (header: string): boolean => header.toLowerCase() === headerName;

/**
 * Returns the header with which a worker passes the client's address to the node. It must be the first header of the
 * request: Node.js drops headers beyond a maximum count, so a client could push out a later header. The worker removes
 * this header if a client sends it.
 */
export const callerHeader = (address: string): readonly string[] => [headerName, address];

/**
 * Restores the client's address on requests forwarded by a read worker, for rate limits, logs and the audit log.
 * `TRUST_PROXY` still refers to the proxy in front of the node. The address is set on the worker's connection, which
 * carries one request at a time.
 */
export function readForwardedAddresses(server: Server, isTls: boolean): void {
  server.prependListener('request', (request: IncomingMessage, response: ServerResponse) => {
    if (isFromWorker(request)) applyCallerHeader(request, isTls);
    // This is a client connection that a worker handed back. Close it after this request, so that the client's next
    // connection reaches a worker again.
    else response.shouldKeepAlive = false;
  });
}

/** Workers connect over a Unix socket, which has no local address. */
const isFromWorker = ({ socket }: IncomingMessage): boolean => socket.localAddress === undefined;

function applyCallerHeader({ headers, rawHeaders, socket }: IncomingMessage, isTls: boolean): void {
  const address = headers[headerName];
  if (address === undefined) return;
  Reflect.deleteProperty(headers, headerName);
  const position = rawHeaders.findIndex((header, i) => i % 2 === 0 && isCallerHeader(header));
  rawHeaders.splice(position, 2);
  Object.defineProperty(socket, 'remoteAddress', { value: String(address), configurable: true });
  // Express detects HTTPS by this property. The worker terminated TLS and forwards the request in plaintext.
  if (isTls) Object.defineProperty(socket, 'encrypted', { value: true, configurable: true });
}
