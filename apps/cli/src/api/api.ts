import { randomUUID } from 'node:crypto';
import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as wait } from 'node:timers/promises';
import { backoffMs, jsonText } from '@config-guardian/values';
import type { StreamBlock } from '../../../../libs/client/src/http/event-parser';
import type { Page } from './api-schemas';
import type { Progress } from '../terminal/progress';
import { withWriteInFlight } from '../terminal/signals';
import { readEvents } from './event-stream';
import { ApiError, hasIndexHeader, parseResponse } from './api-error';
import {
  type ApiRequest,
  type ApiResponse,
  ConnectionError,
  openRequest,
  sendRequest,
  type Server,
} from './send-request';

/** How a command authenticates: with `CG_TOKEN` or with a stored session. */
export interface Credentials {
  readonly server: Server;
  authorization(): Promise<string>;
  /** Called after a node's 401. Resolves with true if the request should be retried with new credentials. */
  renew(rejection: ApiError): Promise<boolean>;
}

export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

const requestTimeoutMs = 60_000;
const maxAttempts = 5;
const maxBackoffMs = 15_000;
/**
 * A request that may have reached the node is retried longer and more often, because a crashed node needs a few seconds
 * to restart.
 */
const lostResponseRetry = { timeoutMs: 30_000, maxBackoffMs: 2_000 } as const;
/** A stream ends when its access token expires after 15 minutes, so reconnect before that. */
const streamTimeoutMs = 10 * 60_000;
const longRequestTimeoutMs = 60 * 60_000;

/** The `performance` global would load a dozen of Node's modules. */
const uptimeMs = (): number => process.uptime() * 1_000;

/** Whether the string is a UUID rather than a name. */
export const isId = (text: string): boolean => /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);

/**
 * A client for the public API. Numbers that would lose precision in JavaScript are `RawNumber`s in both requests and
 * responses.
 */
export class Api {
  constructor(
    private readonly access: Credentials,
    private readonly progress: Progress,
    /** How long a request is retried after a lost response. It is also the default limit for temporary errors. */
    private readonly retryTimeoutMs: number = lostResponseRetry.timeoutMs,
  ) {}

  get server(): Server {
    return this.access.server;
  }

  get url(): string {
    return this.access.server.url;
  }

  async get<Body>(path: string, query: Query = {}, retryTimeoutMs?: number): Promise<Body> {
    const request = { method: 'GET', path: path + toQueryString(query), timeoutMs: requestTimeoutMs };
    return this.#withProgress(() => this.#sendWithRetries<Body>(request, retryTimeoutMs));
  }

  /** Fetches the pages of a list, until it ends or `minItems` have arrived. */
  async list<Item>(path: string, query: Query = {}, minItems = Infinity): Promise<readonly Item[]> {
    const items: Item[] = [];
    let cursor: string | undefined;
    do {
      const fetchPage = () => this.get<Page<Item>>(path, { limit: 200, ...query, cursor });
      const label = items.length === 0 ? 'Reading' : `Reading, ${items.length} so far`;
      const { items: pageItems, nextCursor } = await this.progress.during(label, fetchPage);
      for (const item of pageItems) items.push(item);
      cursor = nextCursor ?? undefined;
    } while (cursor !== undefined && items.length < minItems);
    return items;
  }

  /** Sends a write. All retries use the same `Idempotency-Key`, so it is applied at most once. */
  async change<Body>(
    method: 'POST' | 'PUT' | 'PATCH' | 'DELETE',
    path: string,
    body?: object,
    query: Query = {},
  ): Promise<Body> {
    const request = {
      method,
      path: path + toQueryString(query),
      headers: { 'Idempotency-Key': randomUUID() },
      body: body && jsonText(body),
      timeoutMs: requestTimeoutMs,
    };
    const send = () => this.#withProgress(() => this.#sendWithRetries<Body>(request));
    const isDryRun = (body as { readonly dryRun?: boolean } | undefined)?.dryRun === true;
    return isDryRun ? send() : withWriteInFlight(send).catch(rethrowWithLostWriteHint);
  }

  /** Previews what a deletion would remove. */
  async previewDeletion<Body>(path: string): Promise<Body> {
    const request = { method: 'DELETE', path: `${path}?dryRun=true`, timeoutMs: requestTimeoutMs };
    return this.#withProgress(() => this.#sendWithRetries<Body>(request));
  }

  /** Sends a POST request that has no side effects, such as a validation. */
  async check<Body>(
    path: string,
    body: object,
    { query = {}, retryTimeoutMs }: { readonly query?: Query; readonly retryTimeoutMs?: number } = {},
  ): Promise<Body> {
    const request = {
      method: 'POST',
      path: path + toQueryString(query),
      body: jsonText(body),
      timeoutMs: requestTimeoutMs,
    };
    return this.#withProgress(() => this.#sendWithRetries<Body>(request, retryTimeoutMs));
  }

  #withProgress<T>(work: () => Promise<T>): Promise<T> {
    return this.progress.during(`Waiting for ${this.url}`, work);
  }

  /**
   * Sends a request, and handles three kinds of failure:
   *
   * - After a 401, it renews the credentials once.
   * - It retries a temporary error until `maxAttempts` is reached or the requests have taken `retryTimeoutMs`.
   * - Once a response has been lost, it also retries connection errors. From then on, it gives up only when both
   *   `maxAttempts` and the constructor's `retryTimeoutMs` are used up, and throws a `ConnectionError`, because the
   *   request may have been applied. A connection error before that is thrown immediately.
   */
  async #sendWithRetries<Body>(request: ApiRequest, retryTimeoutMs = this.retryTimeoutMs): Promise<Body> {
    let isRenewed = false;
    // When the first response was lost: the connection failed after the request may have reached the node.
    let responseLostAt: number | undefined;
    let elapsedMs = 0;
    for (let attempt = 1; ; attempt++) {
      const isLastAttempt = (): boolean =>
        responseLostAt === undefined
          ? attempt >= maxAttempts || elapsedMs >= retryTimeoutMs
          : attempt >= maxAttempts && uptimeMs() - responseLostAt >= this.retryTimeoutMs;
      const sentAt = uptimeMs();
      const response = await this.#send(request).catch((error: unknown) => {
        if (!(error instanceof ConnectionError)) throw error;
        if (error.wasConnected) responseLostAt ??= uptimeMs();
        if (responseLostAt === undefined) throw error;
        if (isLastAttempt()) throw new ConnectionError(error.message, true);
        return error;
      });
      elapsedMs += uptimeMs() - sentAt;
      if (!(response instanceof ConnectionError)) {
        if (response.status < 300) return parseResponse<Body>(response, this.url);
        const apiError = new ApiError(response, this.url);
        if (apiError.status === 401 && !isRenewed && (await this.access.renew(apiError))) {
          isRenewed = true;
          continue;
        }
        if (!apiError.isTemporary) throw apiError;
        if (isLastAttempt())
          throw responseLostAt === undefined ? apiError : new ConnectionError(apiError.message, true);
      }
      const retryAfterSeconds = response instanceof ConnectionError ? 0 : Number(response.headers['retry-after'] ?? 0);
      const maxDelayMs = responseLostAt === undefined ? maxBackoffMs : lostResponseRetry.maxBackoffMs;
      const delayMs = backoffMs(attempt, 200, maxDelayMs);
      // Add jitter, so that clients that failed together do not retry together.
      const jitter = 1 + Math.random() / 4;
      await wait(Math.min(Math.max(retryAfterSeconds * 1_000, delayMs), maxBackoffMs) * jitter);
    }
  }

  /** Yields the events after `lastEventId` until the stream ends. To resume, pass the last ID that was received. */
  async *events(path: string, lastEventId: string): AsyncGenerator<StreamBlock, void> {
    const headers = { Accept: 'text/event-stream', 'Last-Event-ID': lastEventId };
    yield* readEvents(await this.open({ method: 'GET', path, headers }, streamTimeoutMs));
  }

  /** Sends a request that may take long, without retries, and returns the successful response as a stream. */
  async open(request: Omit<ApiRequest, 'timeoutMs'>, timeoutMs = longRequestTimeoutMs): Promise<IncomingMessage> {
    const { server } = this.access;
    const streamHeaders = { ...request.headers, 'Accept-Encoding': 'identity' };
    const open = async (): Promise<IncomingMessage> => {
      const headers = { ...streamHeaders, Authorization: await this.access.authorization() };
      const stream = await openRequest(server, { ...request, headers, timeoutMs });
      const status = stream.statusCode ?? 0;
      if (status < 300 && isFromNode(stream, request.path)) return stream;
      throw new ApiError({ status, headers: stream.headers, text: await text(stream) }, server.url);
    };
    try {
      return await open();
    } catch (error) {
      if (error instanceof ApiError && error.status === 401 && (await this.access.renew(error))) return open();
      throw error;
    }
  }

  async #send(request: ApiRequest): Promise<ApiResponse> {
    const Authorization = await this.access.authorization();
    return sendRequest(this.access.server, { ...request, headers: { ...request.headers, Authorization } });
  }
}

/** Routes outside `/v1/`, such as `/ready`, have no index, so only a web page reveals a proxy there. */
function isFromNode(response: IncomingMessage, path: string): boolean {
  return path.startsWith('/v1/')
    ? hasIndexHeader(response)
    : !response.headers['content-type']?.startsWith('text/html');
}

const lostWriteHint = 'The change may have been applied. Check before you retry.';

function rethrowWithLostWriteHint(error: unknown): never {
  // A proxy's error has no code, and the proxy may have forwarded the request before it gave up.
  if (error instanceof ApiError && error.code === '' && error.status >= 500) error.message += ` ${lostWriteHint}`;
  if (!(error instanceof ConnectionError && error.wasConnected)) throw error;
  throw new ConnectionError(`${error.message.replace(/\.?$/, '.')} ${lostWriteHint}`, true);
}

function toQueryString(query: Query): string {
  const params = new URLSearchParams();
  for (const [name, value] of Object.entries(query)) if (value !== undefined) params.set(name, String(value));
  return params.size === 0 ? '' : `?${params.toString()}`;
}
