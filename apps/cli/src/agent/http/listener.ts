import { once } from 'node:events';
import { type IncomingMessage, type Server, type ServerResponse, createServer, STATUS_CODES } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { abortCommand } from '../../terminal/command-error';
import { systemErrorReason } from '../../files/system-error';
import { rejectWebPages } from './browser-guard';
import { type ListenAddress, formatAddress, isLoopback, parseListenAddress } from './listen-address';
import { type Reply, commonHeaders, sendReply } from './reply';
import { RequestError, problemReply } from './request-error';
import { listenOnSocket } from './socket-file';

export interface PortSettings {
  /** `127.0.0.1:8016`, `[::1]:8016` or `unix:/run/cg/agent.sock`. Port 0 picks a free port. */
  readonly listen: string;
  /** Allows a non-loopback address. Anyone who can reach it can read all configs without authentication. */
  readonly allowRemote: boolean;
}

export interface OpenPort {
  /** The `listen` setting, with the actual port. */
  readonly address: string;
  /** Resolves once all requests have completed. */
  close(): Promise<void>;
}

/** The protocol of a port. */
export interface PortHandler {
  readonly maxConnections: number;
  /** Lifts the time limit for receiving a request's body. */
  readonly allowsSlowBodies?: boolean;
  /** Admits web pages and any Host header, which probes often omit. */
  readonly servesNoValues?: boolean;
  /** Gets the requests that have passed the guards. */
  respond(request: IncomingMessage, response: ServerResponse): Promise<void> | void;
  /** Formats an error of the guards or of `respond`. */
  errorReply(request: IncomingMessage, error: unknown): Reply;
}

const limits = {
  maxHeaderSize: 16_384,
  headersTimeout: 10_000,
  requestTimeout: 10_000,
  // Java clients keep idle connections for 20 minutes. If the agent closed a connection just as a flag is requested,
  // the service would fall back to its hard-coded default, because OpenFeature providers do not retry.
  keepAliveTimeout: 30 * 60_000,
};
const shutdownGraceMs = 1_000;

/** Opens an HTTP port for local programs, with the guards and limits that all ports of the agent share. */
export async function openListener({ listen, allowRemote }: PortSettings, handler: PortHandler): Promise<OpenPort> {
  const address = parseListenAddress(listen, allowRemote);
  // Check the Host header only on loopback: web pages cannot reach a Unix socket, and remote clients may use any host
  // name.
  const onLoopback = 'host' in address && isLoopback(address.host);
  // Node's own Host check is disabled, because `rejectWebPages` gives a better error for a missing Host header.
  const options = { ...limits, ...(handler.allowsSlowBodies && { requestTimeout: 0 }), requireHostHeader: false };
  const server = createServer({ ...options, keepAlive: true }, (request, response) => {
    try {
      if (!handler.servesNoValues) rejectWebPages(request.headers, onLoopback);
      handler.respond(request, response)?.catch((error: unknown) => sendError(handler, response, error));
    } catch (error) {
      void sendError(handler, response, error);
    }
  });
  server.maxConnections = handler.maxConnections;
  handleClientErrors(server);
  const boundAddress = await listenOn(server, address);
  // A failed accept (out of memory or file descriptors) must not crash the agent.
  server.on('error', () => undefined);
  return { address: formatAddress(boundAddress), close: () => close(server) };
}

async function sendError(handler: PortHandler, response: ServerResponse, error: unknown): Promise<void> {
  try {
    if (response.headersSent) response.destroy();
    else await sendReply(response.req, response, handler.errorReply(response.req, error));
  } catch {
    response.destroy();
  }
}

/** Resolves with the request's body, or with undefined if it is too large. */
export async function readBody(request: IncomingMessage, maxBytes: number): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= maxBytes) chunks.push(chunk);
  }
  return bytes > maxBytes ? undefined : Buffer.concat(chunks);
}

async function listenOn(server: Server, address: ListenAddress): Promise<ListenAddress> {
  if ('path' in address) {
    await listenOnSocket(server, address.path);
    return address;
  }
  try {
    await once(server.listen(address.port, address.host), 'listening');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const hint = code === 'EADDRINUSE' ? ' Is another agent running?' : '';
    const reason = systemErrorReason(error as NodeJS.ErrnoException);
    abortCommand('failed', `Cannot listen on ${formatAddress(address)}: ${reason}.${hint}`);
  }
  return { host: address.host, port: (server.address() as AddressInfo).port };
}

/** `_httpMessage` is the response that Node is currently sending on the connection, if any. */
type HttpSocket = Socket & { readonly _httpMessage?: ServerResponse | null };

/** Responds with problem details when Node cannot parse a request. Node's default response has no body. */
function handleClientErrors(server: Server): void {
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

async function close(server: Server): Promise<void> {
  const closed = once(server, 'close');
  server.close();
  // Force-close connections that have not sent a complete request.
  const forceCloseTimer = setTimeout(() => server.closeAllConnections(), shutdownGraceMs);
  await closed;
  clearTimeout(forceCloseTimer);
}
