// Sends a request by one of three routes: directly, through a proxy that forwards it (for an http: target), or through
// a tunnel that a proxy opens on CONNECT (for an https: target).
import {
  type Agent as HttpAgent,
  type ClientRequest,
  type OutgoingHttpHeaders,
  request as requestHttp,
} from 'node:http';
import { type Agent as HttpsAgent, request as requestHttps, type RequestOptions } from 'node:https';
import { isIP, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions, type SecureContextOptions } from 'node:tls';
import { urlToHttpOptions } from 'node:url';

const httpsPort = 443;

/** The HTTP agents by URL protocol. They decide whether connections are kept alive. */
export interface Agents {
  readonly 'http:': HttpAgent;
  readonly 'https:': HttpsAgent;
}

export interface OutgoingOptions {
  readonly method: string;
  readonly headers: OutgoingHttpHeaders;
  /** Cancels the request at any stage. `ClientRequest.destroy` has no effect while a proxy tunnel is being set up. */
  readonly signal: AbortSignal;
  readonly agents: Agents;
  /** Applies to the connection to the target, not to the proxy. */
  readonly tls: SecureContextOptions;
  /** See `findProxy`. */
  readonly proxy: URL | undefined;
  /** Whether the request keeps the process alive. */
  readonly keepsProcessAlive: boolean;
}

/** A CONNECT request to a proxy, and the options for end-to-end TLS to the target. */
interface Tunnel {
  readonly options: RequestOptions;
  readonly tls: ConnectionOptions;
}

interface Route {
  readonly options: RequestOptions;
  readonly tunnel?: Tunnel;
}

/** A request as plain data, which another thread can send. */
export interface PlainRequest extends Route {
  readonly body: string;
}

export type RouteOptions = Pick<OutgoingOptions, 'method' | 'headers' | 'tls' | 'proxy'>;

/** Starts a request, through a proxy if one is set. The caller writes the body and ends the request. */
export function beginRequest(target: URL, outgoing: OutgoingOptions): ClientRequest {
  const { options, tunnel } = planRoute(target, outgoing);
  if (!tunnel) return begin(options, outgoing);
  return begin({ ...options, createConnection: createTunnel(tunnel, outgoing) }, outgoing);
}

export function planRoute(target: URL, { method, headers, tls, proxy }: RouteOptions): Route {
  const path = target.pathname + target.search;
  const direct = { ...addressOf(target), auth: urlToHttpOptions(target).auth, path, method, headers };
  if (!proxy) return { options: { ...direct, ...tls } };
  if (target.protocol === 'https:') {
    // A request in a tunnel has no agent to supply the default port, so Node would put port 80 in the Host header.
    return { options: { ...direct, defaultPort: httpsPort }, tunnel: planTunnel(target, proxy, tls) };
  }
  const proxyHeaders = { Host: target.host, ...authorizationFor(proxy), ...headers };
  // A request to a proxy uses the absolute URL, without credentials (RFC 9112, section 3.2.2).
  return { options: { ...direct, ...proxyAddressOf(proxy), path: target.origin + path, headers: proxyHeaders } };
}

function planTunnel(target: URL, proxy: URL, tls: SecureContextOptions): Tunnel {
  const host = addressOf(target).hostname;
  const authority = `${target.hostname}:${target.port || httpsPort}`;
  const headers = { Host: authority, ...authorizationFor(proxy) };
  return {
    options: { ...proxyAddressOf(proxy), method: 'CONNECT', path: authority, headers },
    tls: { ...tls, host, servername: serverNameOf(host) },
  };
}

/** Removes the brackets that an IPv6 address has in a URL. */
function addressOf({ protocol, hostname, port }: URL): Pick<URL, 'protocol' | 'hostname' | 'port'> {
  return { protocol, hostname: hostname.replace(/^\[(.*)\]$/, '$1'), port };
}

/**
 * Without `servername`, Node would check an HTTPS proxy's certificate against the Host header, which names the target.
 */
function proxyAddressOf(proxy: URL): RequestOptions {
  const address = addressOf(proxy);
  return { ...address, servername: serverNameOf(address.hostname) };
}

/** TLS allows no IP address as a server name (SNI). With an empty name, Node sends none and verifies the address. */
const serverNameOf = (host: string): string => (isIP(host) === 0 ? host : '');

function begin(options: RequestOptions, { signal, agents, keepsProcessAlive }: OutgoingOptions): ClientRequest {
  const isSecure = options.protocol === 'https:';
  const agent = options.createConnection ? undefined : agents[isSecure ? 'https:' : 'http:'];
  const request = (isSecure ? requestHttps : requestHttp)({ ...options, signal, agent });
  if (!keepsProcessAlive) request.once('socket', unrefSocket);
  return request;
}

/**
 * Lets the process exit while the socket is open. Node tries a host's addresses in turn, each with a new handle that
 * must be unreferenced again.
 */
function unrefSocket(socket: Socket): void {
  const unref = (): void => void socket.unref();
  unref();
  if (socket.connecting) socket.on('connectionAttempt', unref).once('connect', unref);
}

function createTunnel(
  { options, tls }: Tunnel,
  outgoing: OutgoingOptions,
): NonNullable<RequestOptions['createConnection']> {
  return (_options, done) => {
    const connectRequest = begin(options, outgoing);
    const fail = (error: Error): void => done(error, undefined as never);
    connectRequest.once('error', fail);
    connectRequest.once('connect', ({ statusCode, statusMessage }, socket) => {
      // `done` must be called only once, so later errors of the CONNECT request are ignored.
      connectRequest.off('error', fail).on('error', () => undefined);
      if (statusCode === 200) return done(null, connectTls({ ...tls, socket: delayHandshake(socket) }));
      socket.destroy();
      const refusal = new Error(`the proxy refused the connection: ${statusCode} ${statusMessage}`);
      return fail(Object.assign(refusal, { code: `proxy-refused-${statusCode}` }));
    });
    connectRequest.end();
    return undefined;
  };
}

/**
 * Postpones the TLS handshake by one turn of the event loop. It marks the open socket as still connecting, which makes
 * TLS wait for a `connect` event, and emits that event later.
 *
 * Otherwise, the server's reply to the handshake can arrive before Node has attached the request to the socket, and
 * Node 24 fails a new request whose socket has unread data.
 */
function delayHandshake(socket: Socket): Socket {
  setImmediate(() => Object.assign(socket, { connecting: false }).emit('connect'));
  return Object.assign(socket, { connecting: true });
}

function authorizationFor({ username, password }: URL): OutgoingHttpHeaders {
  if (username === '' && password === '') return {};
  const credentials = `${decodeLeniently(username)}:${decodeLeniently(password)}`;
  return { 'Proxy-Authorization': `Basic ${Buffer.from(credentials).toString('base64')}` };
}

/** Tolerates a password with an unencoded percent sign. */
function decodeLeniently(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
