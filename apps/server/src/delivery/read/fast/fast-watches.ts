import { Inject, Injectable } from '@nestjs/common';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { PinoLogger } from 'nestjs-pino';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { accessLine, writeAccessLine } from '../../../common/http/middleware/access-log.middleware';
import { requestIdOf } from '../../../common/http/request-id';
import { Rejected } from '../../../common/problems/rejected';
import { ApiKeys } from '../../../access/projects/api-keys';
import { streamHeaders, WatchStreams } from '../watch/watch-streams';
import { keyListPattern } from '../read.dto';
import { ApiKeyUsage } from '../api-key-usage';
import { ReadLimit } from '../read-limit';
import { findWatchTarget } from '../read-target.rules';
import { SharedConfirmation, confirmationTimeoutMs } from './shared-confirmation';
import type { ServedRead } from './fast-reads';
import { NodeReadSource } from './node-read-source';
import { fastReadSettings, PlainRequests } from './plain-requests';

type RoutedRequest = IncomingMessage & { route?: { readonly path: string } };
type Handler = (request: IncomingMessage, response: ServerResponse) => void;

interface FastWatch {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly apiKey: string;
  readonly keys: string | undefined;
  /** The route pattern, for metrics. */
  readonly route: { readonly path: string };
  readonly startedAt: number;
}

const constantHeaders = Object.entries(streamHeaders);
/** Matches only URLs that need no decoding. */
const urlPattern = /^\/v1\/watch(?:\/([\w-]+))?(?:\?keys=([\w.,-]+))?$/;
const [byPath, byHeader] = [{ path: '/v1/watch/:apiKey' }, { path: '/v1/watch' }];

/**
 * Opens watch streams before they reach Express. Everything that Express and Nest attach to a request lives as long as
 * the request, and would make up more than half of an idle stream's memory. Unusual requests fall through to the route.
 */
@Injectable()
export class FastWatches {
  readonly #awaitingConfirmation = new SharedConfirmation<FastWatch>({
    confirm: () => this.source.confirm(),
    onConfirmed: (watch) => this.#open(watch),
    onFailed: ({ request, response }) => this.#fallback(request, response),
    timeoutMs: confirmationTimeoutMs,
  });
  readonly #plainRequests: PlainRequests;
  #fallback: Handler = () => undefined;

  constructor(
    private readonly source: NodeReadSource,
    private readonly apiKeys: ApiKeys,
    private readonly streams: WatchStreams,
    private readonly logger: PinoLogger,
    private readonly limit: ReadLimit,
    private readonly usage: ApiKeyUsage,
    @Inject(SETTINGS) settings: Settings,
  ) {
    this.#plainRequests = new PlainRequests(fastReadSettings(settings));
  }

  /** Returns a handler that tries the fast path first and passes all other requests to `fallback`. */
  wrap(fallback: Handler): Handler {
    this.#fallback = fallback;
    return (request, response) => {
      const watch = this.#parseWatch(request, response);
      if (watch) this.#awaitingConfirmation.add(watch);
      else fallback(request, response);
    };
  }

  #parseWatch(request: IncomingMessage, response: ServerResponse): FastWatch | undefined {
    if (request.method !== 'GET') return undefined;
    const [match, pathApiKey, keys] = urlPattern.exec(request.url ?? '') ?? [];
    if (match === undefined || (keys !== undefined && !keyListPattern.test(keys))) return undefined;
    const target = findWatchTarget(request.headers['x-api-key'], pathApiKey);
    if (typeof target === 'string') return undefined;
    if (!this.#plainRequests.isPlain(request) || !this.source.isServing) return undefined;
    const route = pathApiKey === undefined ? byHeader : byPath;
    return { request, response, apiKey: target.apiKey, keys, route, startedAt: performance.now() };
  }

  /** Synchronous, so that no log entry is applied between checking the credential and starting the stream. */
  #open(watch: FastWatch): void {
    const { request, response, apiKey, keys } = watch;
    if (response.destroyed) return;
    const credential = this.source.isServing ? this.apiKeys.grantOf(apiKey) : undefined;
    const limitHeaders = credential && this.limit.tryCount(apiKey);
    if (!credential || !limitHeaders) return this.#fallback(request, response);
    const { projectId, apiKeyHash } = credential;
    const requestId = requestIdOf(request);
    const headers: (readonly [string, string])[] = [
      ...this.#plainRequests.headersFor(request),
      ...constantHeaders,
      ['Vary', this.#plainRequests.vary],
      ['X-Request-Id', requestId],
      ['X-Config-Index', String(this.source.index)],
      ...limitHeaders,
    ];
    const address = this.#plainRequests.addressOf(request);
    try {
      this.streams.open(response, { credential, keys }, headers.flat());
    } catch (error) {
      if (error instanceof Rejected) return this.#fallback(request, response);
      throw error;
    }
    this.usage.record(credential, address);
    (request as RoutedRequest).route = watch.route;
    this.#logEnd(request, response, { requestId, projectId, apiKeyHash, address, startedAt: watch.startedAt });
  }

  #logEnd({ method, url, headers }: IncomingMessage, response: ServerResponse, watch: ServedRead): void {
    response.once('close', () => {
      const { statusCode } = response;
      writeAccessLine(this.logger.logger, accessLine({ ...watch, method, url, statusCode, headers }), response);
    });
  }
}
