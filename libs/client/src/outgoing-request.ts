import type { Agent as HttpAgent, ClientRequest, OutgoingHttpHeaders, RequestOptions } from 'node:http';
import { request as requestHttp } from 'node:http';
import type { Agent as HttpsAgent } from 'node:https';
import { request as requestHttps } from 'node:https';
import type { Socket } from 'node:net';
import { isIP } from 'node:net';
import type { SecureContextOptions } from 'node:tls';
import { connect as connectTls } from 'node:tls';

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

/** Starts a request, through a proxy if one is set. The caller writes the body and ends the request. */
export function beginRequest(target: URL, options: OutgoingOptions): ClientRequest {
  const { method, headers, signal, agents, tls, proxy, keepsProcessAlive } = options;
  const common = { method, headers, signal };
  const isSecure = target.protocol === 'https:';
  const outgoing =
    proxy === undefined
      ? (isSecure ? requestHttps : requestHttp)(target, { ...common, ...tls, agent: agentFor(target, agents) })
      : isSecure
        ? requestHttps(target, { ...common, createConnection: createTunnel(target, proxy, options) })
        : requestViaProxy(proxy, agents, {
            ...common,
            // A request to a proxy uses the absolute URL (RFC 9112, section 3.2.2).
            path: target.href,
            headers: { Host: target.host, ...authorizationFor(proxy), ...headers },
          });
  if (!keepsProcessAlive) outgoing.once('socket', unrefSocket);
  return outgoing;
}

/**
 * Lets the process exit while the socket is open. Node tries a host's addresses in turn, each with a new handle that
 * must be unreferenced again.
 */
function unrefSocket(socket: Socket): void {
  const unref = (): void => void socket.unref();
  unref();
  socket.on('connectionAttempt', unref).once('connect', unref);
}

/** Opens a CONNECT tunnel through the proxy, with end-to-end TLS to the target. */
function createTunnel(
  target: URL,
  proxy: URL,
  { signal, agents, tls, keepsProcessAlive }: OutgoingOptions,
): NonNullable<RequestOptions['createConnection']> {
  return (_options, done) => {
    const host = target.hostname.replace(/^\[(.*)\]$/, '$1');
    const authority = `${target.hostname}:${target.port || 443}`;
    const headers = { Host: authority, ...authorizationFor(proxy) };
    const connectRequest = requestViaProxy(proxy, agents, { method: 'CONNECT', path: authority, headers, signal });
    const fail = (error: Error): void => done(error, undefined as never);
    if (!keepsProcessAlive) connectRequest.once('socket', unrefSocket);
    connectRequest.once('error', fail);
    connectRequest.once('connect', ({ statusCode, statusMessage }, socket) => {
      connectRequest.off('error', fail).on('error', () => undefined);
      if (statusCode === 200)
        return done(null, connectTls({ ...tls, socket, host, servername: isIP(host) === 0 ? host : '' }));
      socket.destroy();
      return fail(new Error(`the proxy refused the connection: ${statusCode} ${statusMessage}`));
    });
    connectRequest.end();
    return undefined;
  };
}

const requestViaProxy = (proxy: URL, agents: Agents, options: RequestOptions): ClientRequest =>
  (proxy.protocol === 'https:' ? requestHttps : requestHttp)({
    protocol: proxy.protocol,
    hostname: proxy.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: proxy.port,
    agent: agentFor(proxy, agents),
    ...options,
  });

const agentFor = ({ protocol }: URL, agents: Agents): HttpAgent | HttpsAgent =>
  agents[protocol === 'https:' ? 'https:' : 'http:'];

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
