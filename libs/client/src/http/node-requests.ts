import { Agent as HttpAgent, type ClientRequest, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import type { Clock } from '../common/clock';
import type { Settings } from '../options/options';
import { beginRequest, type PlainRequest, planRoute, type RouteOptions } from './outgoing-request';
import { release } from '../common/release';

/** A node could not be reached or did not respond in time. */
export class NodeConnectionError extends Error {}

/** A node returned an error, or a proxy responded instead of the node. */
export class NodeResponseError extends Error {
  constructor(
    readonly status: number,
    /** The problem code, such as `no-leader`. Undefined if the response is a proxy's. */
    readonly code: string | undefined,
    readonly retryAfterMs: number,
    message: string,
  ) {
    super(message);
  }
}

/** Whether a node returned this status. A proxy's 401 or 404 says nothing about the API key or the node's routes. */
export const hasNodeStatus = (error: unknown, status: number): boolean =>
  error instanceof NodeResponseError && error.code !== undefined && error.status === status;

/** Whether a node rejected a request because it cannot decrypt a secret. */
export const isSecretsKeyMissing = (error: unknown): error is NodeResponseError =>
  error instanceof NodeResponseError && error.code === 'secrets-key-missing';

/** Whether the API key is limited to other configs. Every node would give the same response. */
export const isNotPermitted = (error: unknown): boolean =>
  error instanceof NodeResponseError && error.code === 'config-not-permitted';

export interface NodeRequest {
  readonly method?: 'GET' | 'POST';
  /** Includes the query string. */
  readonly path: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string;
  /** The timeout for the response headers. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** For a POST that returns a body. */
  readonly successStatus?: 200;
  /** Whether the request keeps the process alive. */
  readonly keepsProcessAlive?: boolean;
}

export type RequestContent = Pick<NodeRequest, 'method' | 'path' | 'headers' | 'body'>;

export interface NodeResponse {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

const connectTimeoutMs = 3_000;
/** Nodes send a heartbeat every ten seconds. */
export const idleTimeoutMs = 15_000;
const maxProblemBytes = 64 * 1024;
export const proxyResponseAdvice =
  "a proxy or another application responded, not a Config Guardian node. Check the URL and the proxy's rules";
export const userAgentPrefix = 'config-guardian-client/';
const userAgent = `${userAgentPrefix}${release} node/${process.versions.node}`;

/** Sends requests to one node at a time. */
export class NodeRequests {
  /** Each request uses a new connection, but TLS sessions are reused. */
  readonly #agents = { 'http:': new HttpAgent({ keepAlive: false }), 'https:': new HttpsAgent({ keepAlive: false }) };

  constructor(
    private readonly settings: Pick<Settings, 'tls' | 'proxies'>,
    private readonly clock: Clock,
  ) {}

  /** Resolves once a 200 response starts. Rejects with `NodeConnectionError` or `NodeResponseError`. */
  async open(node: URL, apiKey: string, request: NodeRequest): Promise<IncomingMessage> {
    const response = await this.#send(node, apiKey, request);
    if (response.statusCode === 200 && !isWebPage(response)) return response;
    throw toResponseError(this.#nameOf(node), response, await this.#readBody(response, maxProblemBytes));
  }

  /** Resolves with the complete response if it has a node's status: 204 for a report, and 200 or 304 for a read. */
  async request(node: URL, apiKey: string, request: NodeRequest): Promise<NodeResponse> {
    const response = await this.#send(node, apiKey, request);
    const { statusCode: status = 0, headers } = response;
    const successStatuses = request.method === 'POST' ? [request.successStatus ?? 204] : [200, 304];
    const isSuccess = successStatuses.includes(status) && !isWebPage(response);
    const body = await this.#readBody(response, isSuccess ? Infinity : maxProblemBytes);
    if (!isSuccess) throw toResponseError(this.#nameOf(node), response, body);
    return { status, headers, body };
  }

  /** Returns the request without sending it. */
  prepare(node: URL, apiKey: string, request: RequestContent): PlainRequest {
    const route = planRoute(urlOf(node, request.path), this.#toRouteOptions(node, apiKey, request));
    return { ...route, body: request.body ?? '' };
  }

  #toRouteOptions(node: URL, apiKey: string, { method = 'GET', headers, body = '' }: RequestContent): RouteOptions {
    return {
      method,
      proxy: this.settings.proxies.get(node),
      tls: this.settings.tls(),
      headers: {
        'X-API-Key': apiKey,
        'User-Agent': userAgent,
        ...headers,
        ...(method === 'POST' && { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(body) }),
      },
    };
  }

  #send(node: URL, apiKey: string, request: NodeRequest): Promise<IncomingMessage> {
    const { path, body = '', timeoutMs, signal, keepsProcessAlive = false } = request;
    const controller = new AbortController();
    const onAbort = (): void => controller.abort(signal.reason);
    return new Promise((resolve, reject) => {
      const outgoing = beginRequest(urlOf(node, path), {
        ...this.#toRouteOptions(node, apiKey, request),
        keepsProcessAlive,
        signal: controller.signal,
        agents: this.#agents,
      });
      if (signal.aborted) onAbort();
      signal.addEventListener('abort', onAbort);
      const timeOut = (afterMs: number, failure: string) => () =>
        controller.abort(new NodeConnectionError(`${this.#nameOf(node)} ${failure} within ${Math.round(afterMs)} ms`));
      const connectLimitMs = Math.min(connectTimeoutMs, timeoutMs);
      let cancel = this.clock.after(connectLimitMs, timeOut(connectLimitMs, 'did not accept the connection'));
      onConnected(outgoing, () => {
        cancel();
        cancel = this.clock.after(timeoutMs, timeOut(timeoutMs, 'did not respond'));
      });
      outgoing.once('response', (response) => {
        cancel();
        resolve(response);
      });
      const cleanUp = (): void => {
        cancel();
        signal.removeEventListener('abort', onAbort);
      };
      // A request that never got a connection may not emit `close`.
      outgoing.once('close', cleanUp).on('error', (error) => {
        cleanUp();
        const { reason } = controller.signal;
        reject(
          reason instanceof NodeConnectionError
            ? reason
            : new NodeConnectionError(`${this.#nameOf(node)}: ${describeCause(error)}`),
        );
      });
      outgoing.end(body);
    });
  }

  /** Formats a node for error messages. */
  #nameOf(node: URL): string {
    const proxy = this.settings.proxies.get(node);
    return proxy === undefined ? node.origin : `${node.origin} (through the proxy ${proxy.origin})`;
  }

  /** A node that stops sending in the middle of a response counts as unreachable. */
  #readBody(response: IncomingMessage, maxBytes: number): Promise<string> {
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      let bytes = 0;
      const idleTimer = startIdleTimer(this.clock, () =>
        response.destroy(new Error('timed out while reading the response')),
      );
      response.on('data', (chunk: Buffer) => {
        idleTimer.reset();
        bytes += chunk.length;
        if (bytes <= maxBytes) chunks.push(chunk);
      });
      response.once('close', () => {
        idleTimer.stop();
        if (response.complete) resolve(Buffer.concat(chunks).toString());
        else reject(new NodeConnectionError('the response was interrupted'));
      });
      response.on('error', (error) => reject(new NodeConnectionError(describeCause(error))));
    });
  }
}

/** Calls `onIdle` once `reset` has not been called for `idleTimeoutMs`. */
export function startIdleTimer(clock: Clock, onIdle: () => void): { reset(): void; stop(): void } {
  let lastActivityAt = clock.now();
  let cancel = (): void => undefined;
  const wait = (ms: number): void => {
    cancel = clock.after(ms, () => {
      const remainingMs = lastActivityAt + idleTimeoutMs - clock.now();
      if (remainingMs > 0) wait(remainingMs);
      else onIdle();
    });
  };
  wait(idleTimeoutMs);
  return { reset: () => void (lastActivityAt = clock.now()), stop: () => cancel() };
}

/** A proxy's sign-in page may have the status 200, but no route of the API returns HTML. */
const isWebPage = ({ statusCode, headers }: IncomingMessage): boolean =>
  statusCode === 200 && headers['content-type']?.startsWith('text/html') === true;

const urlOf = (node: URL, path: string): URL => new URL(node.pathname.replace(/\/$/, '') + path, node);

function onConnected(outgoing: ClientRequest, connected: () => void): void {
  outgoing.once('socket', (socket) => {
    socket.once('encrypted' in socket ? 'secureConnect' : 'connect', connected);
  });
}

/** If a host name has several addresses, the error is an AggregateError with one message per address. */
function describeCause(error: Error & { readonly code?: string; readonly errors?: readonly Error[] }): string {
  return error.errors?.map(({ message }) => message).join(', ') ?? (error.message || (error.code ?? error.name));
}

function toResponseError(node: string, { statusCode = 0, headers }: IncomingMessage, body: string): NodeResponseError {
  const { type, detail, title } = parseProblem(body);
  const code = typeof type === 'string' ? /^\/problems\/([\w-]+)$/.exec(type)?.[1] : undefined;
  const redirect = headers.location === undefined ? '' : ` with a redirect to ${headers.location}`;
  const description = code === undefined ? proxyResponseAdvice : (detail ?? title ?? code);
  const retryAfterMs = (Number(headers['retry-after']) || 0) * 1_000;
  return new NodeResponseError(
    statusCode,
    code,
    retryAfterMs,
    `${node} returned HTTP ${statusCode}${redirect}: ${String(description)}`,
  );
}

function parseProblem(body: string): { type?: unknown; detail?: unknown; title?: unknown } {
  try {
    const problem: unknown = JSON.parse(body);
    return typeof problem === 'object' && problem !== null ? problem : {};
  } catch {
    return {};
  }
}
