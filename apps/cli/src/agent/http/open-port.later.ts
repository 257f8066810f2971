import { once } from 'node:events';
import { type IncomingMessage, type Server, type ServerResponse, createServer, STATUS_CODES } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { abortCommand } from '../../command-line/command-error';
import { systemErrorReason } from '../../files/system-error';
import type { AgentValues } from '../agent-values';
import { rejectWebPages } from './browser-guard';
import { type ListenAddress, formatAddress, isLoopback, parseListenAddress } from './listen-address';
import { sendReply, commonHeaders } from './reply';
import { RequestError, problemReply } from './request-error';
import { errorReply, findRoute } from './routes';
import { listenOnSocket } from './socket-file';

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

const limits = {
  maxHeaderSize: 16_384,
  headersTimeout: 10_000,
  requestTimeout: 10_000,
  // Java clients keep idle connections for 20 minutes. If the agent closed a connection just as a flag is requested,
  // the service would fall back to its hard-coded default, because OpenFeature providers do not retry.
  keepAliveTimeout: 30 * 60_000,
};
const maxConnections = 1_000;
const maxBodyBytes = 262_144;
const shutdownGraceMs = 1_000;

/** Serves the configs over HTTP to local programs. */
export async function openPort({ listen, allowRemote }: PortSettings, values: AgentValues): Promise<OpenPort> {
  const address = parseListenAddress(listen, allowRemote);
  // Check the Host header only on loopback: web pages cannot reach a Unix socket, and remote clients may use any host
  // name.
  const onLoopback = 'host' in address && isLoopback(address.host);
  // Node's own Host check is disabled, because `rejectWebPages` gives a better error for a missing Host header.
  const server = createServer({ ...limits, keepAlive: true, requireHostHeader: false }, (request, response) => {
    // Ignore clients that disconnect before the response is complete.
    respond(request, response, values, onLoopback).catch(() => response.destroy());
  });
  server.maxConnections = maxConnections;
  handleClientErrors(server);
  const boundAddress = await listenOn(server, address);
  // A failed accept (out of memory or file descriptors) must not crash the agent.
  server.on('error', () => undefined);
  return { address: formatAddress(boundAddress), close: () => close(server) };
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

async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  values: AgentValues,
  onLoopback: boolean,
): Promise<void> {
  const [path = '', query] = (request.url ?? '').split('?');
  try {
    rejectWebPages(request.headers, onLoopback);
    const { method, handle } = findRoute(path);
    if ((request.method === 'HEAD' ? 'GET' : request.method) !== method) rejectMethod(method);
    if (method === 'POST') await requireJson(request);
    await sendReply(request, response, handle(values, new URLSearchParams(query), request.headers.accept));
  } catch (error) {
    if (response.headersSent) throw error;
    await sendReply(request, response, errorReply(path, error));
  }
}

function rejectMethod(method: 'GET' | 'POST'): never {
  const allowed = method === 'GET' ? 'GET, HEAD' : method;
  throw new RequestError(405, 'method-not-allowed', `This path only allows ${allowed}.`, { Allow: allowed });
}

/**
 * Reads the OFREP evaluation context from the body. The context does not affect the result, but invalid JSON is still
 * a client error.
 */
async function requireJson(request: IncomingMessage): Promise<void> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes <= maxBodyBytes) chunks.push(chunk);
  }
  // Respond with 400 rather than 413, because OpenFeature providers only show the error message for status 400.
  if (bytes > maxBodyBytes)
    throw new RequestError(400, 'payload-too-large', `The context is larger than ${maxBodyBytes} bytes.`);
  if (bytes === 0) return;
  try {
    JSON.parse(Buffer.concat(chunks).toString());
  } catch (error) {
    throw new RequestError(400, 'malformed-json', `The request body is not valid JSON: ${(error as Error).message}`);
  }
}

async function close(server: Server): Promise<void> {
  const closed = once(server, 'close');
  server.close();
  // Force-close connections that have not sent a complete request.
  const forceCloseTimer = setTimeout(() => server.closeAllConnections(), shutdownGraceMs);
  await closed;
  clearTimeout(forceCloseTimer);
}
