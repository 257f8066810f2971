import type { IncomingMessage, ServerResponse } from 'node:http';
import { matchEtag } from '../../../common/http/etag';
import type { OpenRequests } from '../../../common/http/server/open-requests';
import { formatConfigAge } from '../../../common/http/read-query';
import { requestIdOf } from '../../../common/http/request-id';
import { closeOnSlowReader } from '../../../common/http/middleware/slow-readers.middleware';
import { tracing } from '../../../common/tracing';
import { acceptedCodings } from '../compression/accepted-codings';
import { readyRepresentation, type SentRepresentation } from '../compression/representation';
import {
  type CachedResponse,
  contentTypeOf,
  type ResponseCache,
  type SpringTarget,
  textSecurityPolicy,
} from '../response-cache';
import { ResponseWriter } from './response-writer';
import { SharedConfirmation, confirmationTimeoutMs } from './shared-confirmation';
import type { FastTarget } from './fast-target';
import { type ParsedRead, parseRead } from './parse-read';
import { type FastReadSettings, PlainRequests } from './plain-requests';
import type { ReadSource } from './read-source';

type RoutedRequest = IncomingMessage & { route?: FastTarget['route'] };

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

export interface ServedRead {
  readonly requestId: string;
  readonly projectId: string;
  readonly apiKeyHash: string;
  /** The client's address, according to TRUST_PROXY. */
  readonly address: string;
  readonly startedAt: number;
}

/** Counts successful reads, and logs some of them. */
export interface ReadRecorder {
  onResponse(request: IncomingMessage, response: ServerResponse, read: ServedRead): void;
}

type LimitHeaders = readonly (readonly [name: string, value: string])[];

/** Counts reads against the rate limit of their API key. */
export interface ReadLimiter {
  /**
   * Counts the read and returns the rate limit headers. If the read might exceed the limit, returns undefined without
   * counting it, and the route decides.
   */
  tryCount(apiKey: string): LimitHeaders | undefined;
}

/** Notified when a response has been handed to the kernel, or when it will finish later. */
type CompletionTracker = Pick<OpenRequests, 'end' | 'endOnClose'>;

interface FastRead {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly parsed: ParsedRead;
  readonly startedAt: number;
}

const cacheControl = ['Cache-Control', 'private, no-cache'];

/**
 * Serves simple reads before they reach Express. This fast path uses the same read barrier, authentication, body and
 * headers as the Express route, but skips everything that only other requests need. Any other read falls through to
 * the route, which serves it or returns the error. The node and each of its read workers have one instance.
 *
 * A `linearizable` read waits until the source confirms that it has every acknowledged write. A `local` read waits only
 * if the source is behind the state that the node has already served. See read-source.ts.
 */
export class FastReads {
  readonly #awaitingConfirmation = new SharedConfirmation<FastRead>({
    confirm: () => this.source.confirm(),
    onConfirmed: (read) => this.#respond(read),
    onFailed: (read) => this.#fallback(read.request, read.response),
    timeoutMs: confirmationTimeoutMs,
  });
  readonly #awaitingCatchUp = new SharedConfirmation<FastRead>({
    confirm: () => this.source.catchUp(),
    onConfirmed: (read) => this.#respond(read),
    onFailed: (read) => this.#fallback(read.request, read.response),
    timeoutMs: confirmationTimeoutMs,
  });
  /** Reads that arrive in the same turn of the event loop are served as a batch, which is cheaper. */
  readonly #localReads: FastRead[] = [];
  readonly #plainRequests: PlainRequests;
  /** One writer per header array of `PlainRequests`. There are only a few. */
  readonly #writers = new Map<ReturnType<PlainRequests['headersFor']>, ResponseWriter>();
  // `wrap` sets these three before any request arrives.
  #fallback: Handler = () => undefined;
  #slowReaderTimeoutMs = 0;
  #completions: CompletionTracker = { end: () => undefined, endOnClose: () => undefined };

  constructor(
    private readonly source: ReadSource,
    private readonly cache: Pick<ResponseCache, 'config' | 'spring'>,
    private readonly recorder: ReadRecorder,
    private readonly limit: ReadLimiter,
    settings: FastReadSettings,
  ) {
    this.#plainRequests = new PlainRequests(settings);
  }

  /**
   * Returns a handler that tries the fast path first and passes all other requests to `fallback`. The fallback reports
   * the completion of its requests itself.
   */
  wrap(fallback: Handler, slowReaderTimeoutMs: number, completions = this.#completions): Handler {
    this.#fallback = fallback;
    this.#slowReaderTimeoutMs = slowReaderTimeoutMs;
    this.#completions = completions;
    return (request, response) => {
      if (!this.#tryHandle(request, response)) fallback(request, response);
    };
  }

  #tryHandle(request: IncomingMessage, response: ServerResponse): boolean {
    const parsed = parseRead(request);
    if (parsed === undefined || !this.#plainRequests.isPlain(request) || !this.source.isServing) return false;
    const read = { request, response, parsed, startedAt: performance.now() };
    if (parsed.target.level === 'linearizable') this.#awaitingConfirmation.add(read);
    else if (!this.source.wasConfirmed) return false;
    else if (this.source.isBehind) this.#awaitingCatchUp.add(read);
    else this.#addLocalRead(read);
    return true;
  }

  #addLocalRead(read: FastRead): void {
    this.#localReads.push(read);
    if (this.#localReads.length === 1) setImmediate(() => this.#respondToLocalReads());
  }

  #respondToLocalReads(): void {
    for (const read of this.#localReads.splice(0)) this.#respond(read);
  }

  /** Synchronous, so that no log entry is applied between checking the credential and reading. */
  #respond(read: FastRead): void {
    const { request, response } = read;
    if (response.destroyed || response.headersSent) return this.#completions.endOnClose(response);
    if (!this.#tryServe(read)) this.#fallback(request, response);
  }

  /** Returns false, without having sent anything, if the route must handle the read. */
  #tryServe(read: FastRead): boolean {
    const { request, parsed } = read;
    const { target, keyHash } = parsed;
    if (!this.source.isServing) return false;
    const projectId = this.source.projectOfHash(keyHash, target.key);
    if (projectId === undefined) return false;
    const cached = this.#findResponse(projectId, target, request);
    if (!cached) return false;
    const representation = readyRepresentation(cached, acceptedCodings(request.headers['accept-encoding']));
    if (!representation) return false;
    // This check comes last, because it counts the read, and the route would count it again.
    const limitHeaders = this.limit.tryCount(target.apiKey);
    if (!limitHeaders) return false;
    this.#send(read, projectId, cached, representation, limitHeaders);
    this.#trackCompletion(read.response);
    return true;
  }

  /** Writes and records the response. The arguments are separate, so that no read allocates an object for them. */
  #send(
    read: FastRead,
    projectId: string,
    cached: CachedResponse,
    representation: SentRepresentation,
    limitHeaders: LimitHeaders,
  ): void {
    const { request, response, parsed } = read;
    const { target, keyHash } = parsed;
    (request as RoutedRequest).route = target.route;
    const requestId = requestIdOf(request);
    const matchedEtag = matchEtag(request.headers['if-none-match'], cached.etag, representation.etag);
    const headers = [
      'X-Request-Id',
      requestId,
      'X-Config-Index',
      String(this.source.index),
      'ETag',
      matchedEtag ?? representation.etag,
    ];
    for (const [name, value] of limitHeaders) headers.push(name, value);
    if (cached.isText) headers.push(...textSecurityPolicy);
    if (target.level === 'local') headers.push('X-Config-Age', formatConfigAge(this.source.ageMs));
    const isNotModified = matchedEtag !== undefined;
    if (!isNotModified) {
      headers.push('Content-Type', contentTypeOf(cached), 'Content-Length', String(representation.body.length));
      if (representation.coding !== null) headers.push('Content-Encoding', representation.coding);
    }
    const body = isNotModified || request.method === 'HEAD' ? undefined : representation.body;
    // The address is read before the response is written, because it is lost if the client then resets its connection.
    const address = this.#plainRequests.addressOf(request);
    this.#writerFor(request).write(response, isNotModified ? 304 : 200, headers, body);
    tracing()?.recordForResponse(response, 'read barrier', read.startedAt, { 'config_guardian.level': target.level });
    const served = { requestId, projectId, apiKeyHash: keyHash, address, startedAt: read.startedAt };
    this.recorder.onResponse(request, response, served);
  }

  #trackCompletion(response: ServerResponse): void {
    // The kernel has accepted most responses in full by now.
    if (response.writableLength === 0) return this.#completions.end(response);
    this.#completions.endOnClose(response);
    closeOnSlowReader(response, this.#slowReaderTimeoutMs);
  }

  #writerFor(request: IncomingMessage): ResponseWriter {
    const headers = this.#plainRequests.headersFor(request);
    const cached = this.#writers.get(headers);
    if (cached) return cached;
    const writer = new ResponseWriter([
      ...headers.flat(),
      ...cacheControl,
      'Vary',
      `${this.#plainRequests.vary}, Accept-Encoding`,
    ]);
    this.#writers.set(headers, writer);
    return writer;
  }

  #findResponse(
    projectId: string,
    { key, spring, representation, minIndex }: FastTarget,
    { headers }: IncomingMessage,
  ): CachedResponse | undefined {
    // An index below `firstOwnIndex` may come from before a backup was restored, and only the route can check that. A
    // `minIndex` of 0 or 1 imposes no requirement.
    if (minIndex > 1 && (minIndex > this.source.index || minIndex < this.source.firstOwnIndex)) return undefined;
    if (spring) return this.#findSpringResponse(projectId, spring);
    if (key === null) return this.source.cachedProject(projectId, headers['if-none-match']);
    const row = this.source.config(projectId, key);
    return typeof row === 'object' ? this.cache.config(row, representation) : undefined;
  }

  #findSpringResponse(projectId: string, target: SpringTarget): CachedResponse | undefined {
    try {
      return this.cache.spring(projectId, target, (key) => {
        const row = this.source.config(projectId, key);
        if (row === 'unresolved') throw new Error(`the secrets of ${key} are not resolved`);
        return row;
      });
    } catch {
      // The route serves the request or reports the error.
      return undefined;
    }
  }
}
