import { Agent as HttpAgent, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { beginRequest, type OutgoingOptions } from '../../../../libs/client/src/http/outgoing-request';
import { findProxy } from '../../../../libs/client/src/options/proxies';
import { version } from '../../package.json';
import { decodeFile } from '../files/file-text';
import { abortCommand } from '../terminal/command-error';
import { ConnectionError } from './connection-error';

export { ConnectionError };

/** The server's URL and optional PEM files for TLS. `ca` replaces Node's default CAs. */
export interface Server {
  readonly url: string;
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

export interface ApiRequest {
  readonly method: string;
  /** Includes the query. */
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer | undefined;
  readonly timeoutMs: number;
  /** Replaces the server's PEM files. */
  readonly tls?: OutgoingOptions['tls'];
}

export interface ApiResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

let httpsAgent: HttpsAgent | undefined;
/** The requests of one command reuse a connection. TLS is slow to load, so its agent is created on first use. */
const agents = {
  'http:': new HttpAgent({ keepAlive: true }),
  get 'https:'() {
    return (httpsAgent ??= new HttpsAgent({ keepAlive: true }));
  },
};

/** Sends the request once, without retries. */
export async function sendRequest(server: Server, request: ApiRequest): Promise<ApiResponse> {
  const incoming = await openRequest(server, request);
  const { statusCode: status = 0, headers } = incoming;
  try {
    const bytes = Buffer.concat(await incoming.toArray());
    return { status, headers, text: (headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes).toString() };
  } catch (error) {
    throw new ConnectionError(`The response from ${server.url} was interrupted: ${describeCause(error)}`, true);
  }
}

/**
 * Resolves once the response headers arrive. Redirects are not followed, because that would send the token to another
 * server.
 */
export async function openRequest(server: Server, request: ApiRequest): Promise<IncomingMessage> {
  const url = new URL(server.url.replace(/\/+$/, '') + request.path);
  const proxy = proxyFor(url);
  const signal = AbortSignal.timeout(request.timeoutMs);
  let wasConnected = false;
  try {
    return await new Promise<IncomingMessage>((resolve, reject) => {
      const headers = {
        Accept: 'application/json',
        'Accept-Encoding': 'gzip',
        'User-Agent': `config-guardian-cli/${version} node/${process.versions.node}`,
        ...(request.body !== undefined && { 'Content-Type': 'application/json' }),
        ...request.headers,
      };
      const options = {
        method: request.method,
        headers,
        signal,
        agents,
        tls: request.tls ?? readTlsFiles(server),
        proxy,
        // Keep the process alive until the response arrives.
        keepsProcessAlive: true,
      };
      const outgoing = beginRequest(url, options).once('response', resolve);
      outgoing.once('socket', (socket) => {
        if (socket.connecting) socket.once('connect', () => void (wasConnected = true));
        else wasConnected = true;
      });
      outgoing.on('error', reject);
      outgoing.end(request.body);
    });
  } catch (error) {
    const reason = signal.aborted ? 'the request timed out.' : describeCause(error);
    const viaProxy = proxy === undefined ? '' : ` through the proxy ${proxy.origin}`;
    throw new ConnectionError(`Cannot reach ${url.origin}${viaProxy}: ${reason}`, wasConnected);
  }
}

function proxyFor(url: URL): URL | undefined {
  try {
    return findProxy(url);
  } catch (error) {
    return abortCommand('failed', (error as Error).message);
  }
}

function readTlsFiles({ ca, cert, key }: Server): { ca?: Buffer; cert?: Buffer; key?: Buffer } {
  const read = (path: string): Buffer => {
    try {
      return Buffer.from(decodeFile(readFileSync(path)).text);
    } catch (error) {
      return abortCommand('failed', `Cannot read a TLS file: ${(error as Error).message}`);
    }
  };
  return { ...(ca && { ca: read(ca) }), ...(cert && { cert: read(cert) }), ...(key && { key: read(key) }) };
}

const unknownCaHint = "If the certificate is signed by a private CA, set CG_CA to that CA's PEM file.";
/** Hints by network error code. */
const hints: Readonly<Record<string, string>> = {
  SELF_SIGNED_CERT_IN_CHAIN: unknownCaHint,
  DEPTH_ZERO_SELF_SIGNED_CERT: unknownCaHint,
  UNABLE_TO_VERIFY_LEAF_SIGNATURE: unknownCaHint,
  UNABLE_TO_GET_ISSUER_CERT_LOCALLY: unknownCaHint,
  ECONNREFUSED: 'Check the URL and that the server is running.',
  ENOTFOUND: 'Check the URL.',
};

/** If a host name has several addresses, the error is an AggregateError with one message per address. */
function describeCause(error: unknown): string {
  const {
    errors,
    message,
    code = '',
  } = error as Error & {
    readonly errors?: readonly Error[];
    readonly code?: string;
  };
  const reason = errors?.map((cause) => cause.message).join(', ') ?? (message || code || 'unknown reason');
  if (reason.includes('wrong version number')) return 'the server does not use TLS. Try http:// instead of https://.';
  const hint = hints[code];
  return `${reason.replace(/[.]$/, '')}.${hint === undefined ? '' : ` ${hint}`}`;
}
