import type { ClientRequest, IncomingMessage } from 'node:http';
import type { Clock } from '../common/clock';
import { userAgentPrefix } from '../http/node-requests';
import type { Subscribers } from './channels';
import { type Count, isFailedCall } from './signal-source';
import { Tally } from './tally';

interface ResponseMessage<Request> {
  readonly request: Request;
  readonly response: { readonly statusCode?: number | undefined };
}

interface ErrorMessage<Request> {
  readonly request: Request;
  /** After an abort, `fetch` reports the abort's reason as the error, and that can be any value. */
  readonly error: Partial<NodeJS.ErrnoException> | null;
}

/**
 * Many libraries implement a timeout as a plain abort. An abort after this long counts as a timeout, and an earlier one
 * as the cancellation of a hedged or superseded call.
 */
const minTimeoutMs = 1_000;
const timeoutPattern = /time(d )?out/i;

// The values of `hasFailed`.
const failed = true;
const succeeded = false;

/**
 * Counts the requests that this process sends with `node:http`, `node:https` and `fetch`, and how many of them fail.
 * That is the `calls` signal, which reveals a change that breaks the access to another service. A call fails on a
 * network error, a timeout, or the status 5xx, 401 or 403.
 */
export class OutgoingCalls {
  readonly #calls = new Tally();
  /** Only a request's first result counts, although an error can follow a failed status or another error. */
  readonly #settledRequests = new WeakSet<object>();
  /** These requests have a good status. They count when their body ends, because it can still time out. */
  readonly #answeredRequests = new WeakSet<object>();
  /** In monotonic milliseconds, from `clock.now()`. */
  readonly #startTimes = new WeakMap<object, number>();

  /** The listeners for `node:diagnostics_channel`, by channel name. Undici is the library behind `fetch`. */
  readonly subscribers: Subscribers = {
    // The agent's counter also runs on Node 20. That has only the second channel, which misses
    // a request whose body is still being written.
    'http.client.request.created': ({ request }: { request: ClientRequest }) => this.#onStart(request),
    'http.client.request.start': ({ request }: { request: ClientRequest }) => this.#onStart(request),
    'http.client.response.finish': (message: { request: ClientRequest; response: IncomingMessage }) => {
      if (!isServiceCall(message.request)) return;
      this.#onResponse(message);
      this.#followBody(message.request, message.response);
    },
    'http.client.request.error': (message: ErrorMessage<ClientRequest>) => {
      if (isServiceCall(message.request)) this.#onError(message, isHttpAbort(message));
    },
    // The SDK does not use `fetch`, so these need no `isServiceCall`. `trailers` marks the end of every body.
    'undici:request:create': ({ request }: { request: object }) => this.#onStart(request),
    'undici:request:headers': (message: ResponseMessage<object>) => this.#onResponse(message),
    'undici:request:trailers': ({ request }: { request: object }) => this.#onBodyEnd(request),
    'undici:request:error': (message: ErrorMessage<object>) => this.#onError(message, isFetchAbort(message)),
  };

  constructor(private readonly clock: Clock) {}

  /** Returns the running totals of all calls and of the failed ones. */
  read(): Count {
    return this.#calls.read();
  }

  #onStart(request: object): void {
    if (!this.#startTimes.has(request)) this.#startTimes.set(request, this.clock.now());
  }

  #onResponse({ request, response: { statusCode = 0 } }: ResponseMessage<object>): void {
    const isInformational = statusCode < 200;
    if (isInformational) return;
    if (isFailedCall(statusCode)) this.#countOnce(request, failed);
    else this.#answeredRequests.add(request);
  }

  /** `node:http` has no channel for the end of a body. These listeners do not consume it. */
  #followBody(request: ClientRequest, response: IncomingMessage): void {
    if (!this.#answeredRequests.has(request)) return;
    // A response that the service never reads emits no `close`, so it counts now if its body has already arrived.
    setImmediate(() => response.complete && this.#onBodyEnd(request));
    response.once('close', () => this.#onBodyEnd(request));
    // `timeout` only means that the socket is idle. The call has failed if a listener then destroys the socket.
    request.once('timeout', () =>
      process.nextTick(() => request.socket?.destroyed && this.#countOnce(request, failed)),
    );
  }

  #onBodyEnd(request: object): void {
    if (this.#answeredRequests.has(request)) this.#countOnce(request, succeeded);
  }

  /**
   * Any error is a failure, except an abort that the service seems to have intended. Such a call is a success if it
   * already had a good status, and is otherwise not counted (see `minTimeoutMs`).
   */
  #onError({ request, error }: ErrorMessage<object>, isAbort: boolean): void {
    const now = this.clock.now();
    const waitedMs = now - (this.#startTimes.get(request) ?? now);
    const namesTimeout = [error, error?.cause].some((reason) => timeoutPattern.test(String(reason)));
    const isDeliberate = isAbort && !namesTimeout;
    // A service may stop reading a download or a stream at any time.
    if (isDeliberate && this.#answeredRequests.has(request)) this.#countOnce(request, succeeded);
    else if (isDeliberate && waitedMs < minTimeoutMs) this.#settledRequests.add(request);
    else this.#countOnce(request, failed);
  }

  #countOnce(request: object, hasFailed: boolean): void {
    if (this.#settledRequests.has(request)) return;
    this.#settledRequests.add(request);
    this.#calls.add(hasFailed);
  }
}

/** `node:http` wraps the reason of an abort, as the `cause` of an AbortError. */
const isHttpAbort = ({ error }: ErrorMessage<ClientRequest>): boolean => error?.name === 'AbortError';

/** `fetch` does not wrap the reason, so an abort is anything but an error of the system, of TLS or of Undici. */
function isFetchAbort({ error }: ErrorMessage<object>): boolean {
  if (error?.name === 'AbortError') return true;
  return typeof error?.code !== 'string' && error?.name !== 'HTTPParserError';
}

/** Excludes the requests of any copy of this SDK, and proxy tunnels, whose failure also fails the request inside. */
function isServiceCall(request: ClientRequest): boolean {
  return request.method !== 'CONNECT' && !String(request.getHeader('user-agent')).startsWith(userAgentPrefix);
}
