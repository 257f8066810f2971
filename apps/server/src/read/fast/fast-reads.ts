import type { IncomingMessage, ServerResponse } from 'node:http';
import { matchEtag } from '../../common/http/etag';
import type { OpenRequests } from '../../common/http/open-requests';
import { configAge } from '../../common/http/read-query';
import { requestIdOf } from '../../common/http/request-id';
import { hangUpOnSlowReader } from '../../common/http/middleware/slow-readers.middleware';
import { tracing } from '../../common/tracing';
import { acceptedCodings } from '../compression/accepted-codings';
import { representationNow } from '../compression/representation';
import type { PreparedAnswer, PreparedAnswers } from '../prepared-answers';
import { AnswerWriter } from './answer-writer';
import { SharedConfirmation, patienceMs } from './shared-confirmation';
import type { FastTarget } from './fast-target';
import type { AskedRead } from './latest-reads';
import { askedRead } from './latest-reads';
import type { FastReadSettings } from './plain-requests';
import { PlainRequests } from './plain-requests';
import type { ReadSource } from './read-source';

type Routed = IncomingMessage & { route?: FastTarget['route'] };

type Handler = (request: IncomingMessage, response: ServerResponse) => void;

export interface AnsweredRead {
  readonly requestId: string;
  readonly projectId: string;
  readonly startedAt: number;
}

/** Counts successful reads, and logs some of them. */
export interface ReadRecorder {
  onAnswer(request: IncomingMessage, response: ServerResponse, read: AnsweredRead): void;
}

/** Counts reads against the rate limit of their API key. */
export interface ReadLimiter {
  /**
   * Counts the read and returns the rate limit headers. If the read might exceed the limit, returns undefined without
   * counting it, and the route decides.
   */
  countNow(apiKey: string): readonly (readonly [name: string, value: string])[] | undefined;
}

/** Notified when a response has been handed to the kernel, or when it will finish later. */
type ResponseEnds = Pick<OpenRequests, 'end' | 'awaitEnd'>;

interface FastRead {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly asked: AskedRead;
  readonly startedAt: number;
}

const cacheControl = ['Cache-Control', 'private, no-cache'];
const contentType = 'application/json; charset=utf-8';

/**
 * Serves simple reads before they reach Express. It uses the same barrier, authentication, body and headers as the
 * route, but skips everything that only other requests need. Any other read falls through to the route, which serves it
 * or returns the error. The node and each of its read workers have one instance.
 */
export class FastReads {
  readonly #round = new SharedConfirmation<FastRead>({
    confirm: () => this.source.confirm(),
    onConfirmed: (read) => this.#answer(read),
    onFailed: (read) => this.#route(read.request, read.response),
    patienceMs,
  });
  readonly #catchingUp = new SharedConfirmation<FastRead>({
    confirm: () => this.source.catchUp(),
    onConfirmed: (read) => this.#answer(read),
    onFailed: (read) => this.#route(read.request, read.response),
    patienceMs,
  });
  /** Reads that arrive in the same turn of the event loop are served as a batch, which is cheaper. */
  readonly #local: FastRead[] = [];
  readonly #plain: PlainRequests;
  /** One writer per header array of `PlainRequests`. There are only a few. */
  readonly #writers = new Map<ReturnType<PlainRequests['headersFor']>, AnswerWriter>();
  #route: Handler = () => undefined;
  #unreadAnswerMs = 0;
  #ends: ResponseEnds = { end: () => undefined, awaitEnd: () => undefined };

  constructor(
    private readonly source: ReadSource,
    private readonly prepared: Pick<PreparedAnswers, 'config'>,
    private readonly recorder: ReadRecorder,
    private readonly limit: ReadLimiter,
    settings: FastReadSettings,
  ) {
    this.#plain = new PlainRequests(settings);
  }

  /** Wraps the handler for all other requests, which reports their completion itself. */
  before(route: Handler, unreadAnswerMs: number, ends = this.#ends): Handler {
    this.#route = route;
    this.#unreadAnswerMs = unreadAnswerMs;
    this.#ends = ends;
    return (request, response) => {
      if (!this.#takes(request, response)) route(request, response);
    };
  }

  #takes(request: IncomingMessage, response: ServerResponse): boolean {
    const asked = askedRead(request);
    if (asked === undefined || !this.#plain.has(request) || !this.source.isServing) return false;
    const read = { request, response, asked, startedAt: performance.now() };
    if (asked.target.level === 'linearizable') this.#round.add(read);
    else if (!this.source.wasConfirmed) return false;
    else if (this.source.isBehind) this.#catchingUp.add(read);
    else if (this.#local.push(read) === 1) setImmediate(() => this.#answerLocal());
    return true;
  }

  #answerLocal(): void {
    for (const read of this.#local.splice(0)) this.#answer(read);
  }

  /** Synchronous, so that no log entry is applied between checking the credential and reading. */
  #answer(read: FastRead): void {
    const { request, response, asked } = read;
    const { target, keyHash } = asked;
    if (response.destroyed || response.headersSent) return this.#ends.awaitEnd(response);
    const projectId = this.source.isServing ? this.source.projectOfHash(keyHash) : undefined;
    const answer = projectId === undefined ? undefined : this.#find(projectId, target, request);
    const sent = answer && representationNow(answer, acceptedCodings(request.headers['accept-encoding']));
    const counted = sent && this.limit.countNow(target.apiKey);
    if (projectId === undefined || !answer || !sent || !counted) return this.#route(request, response);
    (request as Routed).route = target.route;
    const requestId = requestIdOf(request);
    const matchedEtag = matchEtag(request.headers['if-none-match'], answer.etag, sent.etag);
    const headers = [
      'X-Request-Id',
      requestId,
      'X-Config-Index',
      String(this.source.index),
      'ETag',
      matchedEtag ?? sent.etag,
    ];
    for (const [name, value] of counted) headers.push(name, value);
    if (target.level === 'local') headers.push('X-Config-Age', configAge(this.source.ageMs));
    if (matchedEtag === undefined)
      headers.push('Content-Type', contentType, 'Content-Length', String(sent.body.length));
    if (matchedEtag === undefined && sent.coding !== null) headers.push('Content-Encoding', sent.coding);
    const body = matchedEtag !== undefined || request.method === 'HEAD' ? undefined : sent.body;
    this.#writerFor(request).write(response, matchedEtag === undefined ? 200 : 304, headers, body);
    tracing()?.recordOf(response, 'read barrier', read.startedAt, { 'config_guardian.level': target.level });
    this.recorder.onAnswer(request, response, { requestId, projectId, startedAt: read.startedAt });
    // The kernel has accepted most responses in full by now.
    if (response.writableLength === 0) return this.#ends.end(response);
    this.#ends.awaitEnd(response);
    hangUpOnSlowReader(response, this.#unreadAnswerMs);
  }

  #writerFor(request: IncomingMessage): AnswerWriter {
    const headers = this.#plain.headersFor(request);
    const known = this.#writers.get(headers);
    if (known) return known;
    const writer = new AnswerWriter([
      ...headers.flat(),
      ...cacheControl,
      'Vary',
      `${this.#plain.vary}, Accept-Encoding`,
    ]);
    this.#writers.set(headers, writer);
    return writer;
  }

  #find(
    projectId: string,
    { key, representation, minIndex }: FastTarget,
    { headers }: IncomingMessage,
  ): PreparedAnswer | undefined {
    // Only the route can tell whether an index below `ownFrom` is part of this state. 0 and 1 impose no requirement.
    if (minIndex > 1 && (minIndex > this.source.index || minIndex < this.source.ownFrom)) return undefined;
    if (key === null) return this.source.projectAtHand(projectId, headers['if-none-match']);
    const row = this.source.config(projectId, key);
    return row && this.prepared.config(row, representation);
  }
}
