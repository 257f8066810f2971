import type { ClientRequest, IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { Agent as HttpAgent } from 'node:http';
import { Agent as HttpsAgent } from 'node:https';
import type { Clock } from './clock';
import type { Settings } from './options';
import { beginRequest } from './outgoing-request';
import { release } from './release';

/** A node could not be reached or did not respond in time. */
export class Unreachable extends Error {}

/** A node returned an error. */
export class Refused extends Error {
  constructor(
    readonly status: number,
    /** The last segment of the problem type, such as `no-leader`. */
    readonly code: string | undefined,
    readonly retryAfterMs: number,
    message: string,
  ) {
    super(message);
  }
}

/** Whether a node rejected a request because it cannot decrypt a secret. */
export const isKeyMissing = (error: unknown): error is Refused =>
  error instanceof Refused && error.code === 'secrets-key-missing';

export interface NodeRequest {
  readonly method?: 'GET' | 'POST';
  /** Includes the query string. */
  readonly path: string;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string;
  /** The timeout for the response headers. */
  readonly patienceMs: number;
  readonly signal: AbortSignal;
  /** Whether the request keeps the process alive. */
  readonly holds?: boolean;
}

export interface Answer {
  readonly status: number;
  readonly headers: IncomingMessage['headers'];
  readonly body: string;
}

const connectMs = 3_000;
/** Nodes send a heartbeat every ten seconds. */
export const silenceMs = 15_000;
const mostProblemBytes = 64 * 1024;
const userAgent = `config-guardian-client/${release} node/${process.versions.node}`;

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
    if (response.statusCode === 200) return response;
    throw refusal(this.#nameOf(node), response, await this.#bodyOf(response, mostProblemBytes));
  }

  /** Resolves with the complete response if its status code is 2xx or 304. */
  async ask(node: URL, apiKey: string, request: NodeRequest): Promise<Answer> {
    const response = await this.#send(node, apiKey, request);
    const { statusCode: status = 0, headers } = response;
    const isGood = (status >= 200 && status < 300) || status === 304;
    const body = await this.#bodyOf(response, isGood ? Infinity : mostProblemBytes);
    if (!isGood) throw refusal(this.#nameOf(node), response, body);
    return { status, headers, body };
  }

  #send(node: URL, apiKey: string, request: NodeRequest): Promise<IncomingMessage> {
    const { method = 'GET', path, headers = {}, body = '', patienceMs, signal, holds = false } = request;
    const proxy = this.settings.proxies.get(node);
    const end = new AbortController();
    const cancelled = (): void => end.abort(signal.reason);
    return new Promise((resolve, reject) => {
      const outgoing = beginRequest(new URL(node.pathname.replace(/\/$/, '') + path, node), {
        ...{ method, holds, proxy, signal: end.signal, agents: this.#agents, tls: this.settings.tls },
        headers: {
          ...{ 'X-API-Key': apiKey, 'User-Agent': userAgent, ...headers },
          ...(method === 'POST' && { 'Content-Type': 'application/json', 'Content-Length': Buffer.byteLength(body) }),
        },
      });
      if (signal.aborted) cancelled();
      signal.addEventListener('abort', cancelled);
      const giveUp = (after: number, what: string) => () =>
        end.abort(new Unreachable(`${this.#nameOf(node)} ${what} within ${Math.round(after)} ms`));
      const firstMs = Math.min(connectMs, patienceMs);
      let cancel = this.clock.after(firstMs, giveUp(firstMs, 'did not accept the connection'));
      onConnected(outgoing, () => {
        cancel();
        cancel = this.clock.after(patienceMs, giveUp(patienceMs, 'did not respond'));
      });
      outgoing.once('response', (response) => {
        cancel();
        resolve(response);
      });
      const over = (): void => {
        cancel();
        signal.removeEventListener('abort', cancelled);
      };
      // A request that never got a connection may not emit `close`.
      outgoing.once('close', over).on('error', (error) => {
        over();
        const { reason } = end.signal;
        reject(reason instanceof Unreachable ? reason : new Unreachable(`${this.#nameOf(node)}: ${causeOf(error)}`));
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
  #bodyOf(response: IncomingMessage, mostBytes: number): Promise<string> {
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      let bytes = 0;
      const silence = watchSilence(this.clock, () =>
        response.destroy(new Error('timed out while reading the response')),
      );
      response.on('data', (chunk: Buffer) => {
        silence.heard();
        bytes += chunk.length;
        if (bytes <= mostBytes) chunks.push(chunk);
      });
      response.once('close', () => {
        silence.stop();
        if (response.complete) resolve(Buffer.concat(chunks).toString());
        else reject(new Unreachable('the response was interrupted'));
      });
      response.on('error', (error) => reject(new Unreachable(causeOf(error))));
    });
  }
}

/** Calls `onSilence` once `heard` has not been called for 15 seconds. */
export function watchSilence(clock: Clock, onSilence: () => void): { heard(): void; stop(): void } {
  let lastAt = clock.now();
  let cancel = (): void => undefined;
  const wait = (ms: number): void => {
    cancel = clock.after(ms, () => {
      const leftMs = lastAt + silenceMs - clock.now();
      if (leftMs > 0) wait(leftMs);
      else onSilence();
    });
  };
  wait(silenceMs);
  return { heard: () => void (lastAt = clock.now()), stop: () => cancel() };
}

function onConnected(outgoing: ClientRequest, connected: () => void): void {
  outgoing.once('socket', (socket) => {
    socket.once('encrypted' in socket ? 'secureConnect' : 'connect', connected);
  });
}

/** If a host name has several addresses, the error is an AggregateError with one message per address. */
function causeOf(error: Error & { readonly code?: string; readonly errors?: readonly Error[] }): string {
  return error.errors?.map(({ message }) => message).join(', ') ?? (error.message || (error.code ?? error.name));
}

function refusal(node: string, { statusCode = 0, headers }: IncomingMessage, body: string): Refused {
  const { type, detail, title } = problemIn(body);
  const code = typeof type === 'string' ? type.split('/').at(-1) : undefined;
  const elsewhere = headers.location === undefined ? '' : `with a redirect to ${headers.location}`;
  const told = detail ?? title ?? (code === undefined ? 'this is not a Config Guardian response' : code);
  const retryAfterMs = (Number(headers['retry-after']) || 0) * 1_000;
  return new Refused(statusCode, code, retryAfterMs, `${node} returned HTTP ${statusCode}${elsewhere}: ${told}`);
}

function problemIn(body: string): { type?: unknown; detail?: unknown; title?: unknown } {
  try {
    const problem: unknown = JSON.parse(body);
    return typeof problem === 'object' && problem !== null ? problem : {};
  } catch {
    return {};
  }
}
