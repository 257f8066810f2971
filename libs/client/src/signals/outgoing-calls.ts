import type { ClientRequest } from 'node:http';
import type { Clock } from '../common/clock';
import { userAgentPrefix } from '../http/node-requests';
import type { Subscribers } from './channels';
import { isFailedCall } from './signal-source';
import type { Count } from './signal-source';
import { Tally } from './tally';

interface ResponseMessage<Request> {
  readonly request: Request;
  readonly response: { readonly statusCode: number };
}

interface ErrorMessage<Request> {
  readonly request: Request;
  /** `fetch` passes on the reason of an abort, which can be any value. */
  readonly error: Partial<NodeJS.ErrnoException> | null;
}

/** Many libraries implement a timeout as a plain abort. Only the wait tells it from a hedged or superseded call. */
const minTimeoutMs = 1_000;
const timeoutPattern = /time(d )?out/i;

/** Counts the requests that this process sends with `node:http`, `node:https` and `fetch`. */
export class OutgoingCalls {
  readonly #calls = new Tally();
  /** Only a request's first result counts, although an error can follow the response headers or another error. */
  readonly #settledRequests = new WeakSet<object>();
  readonly #startTimes = new WeakMap<object, number>();

  /** The listeners for `node:diagnostics_channel`, by channel name. Undici is the library behind `fetch`. */
  readonly subscribers: Subscribers = {
    // Node 20 has only the second channel, which misses a request whose body is still being written.
    'http.client.request.created': ({ request }: { request: ClientRequest }) => this.#onStart(request),
    'http.client.request.start': ({ request }: { request: ClientRequest }) => this.#onStart(request),
    'http.client.response.finish': (message: ResponseMessage<ClientRequest>) => {
      if (isServiceCall(message.request)) this.#onResponse(message);
    },
    'http.client.request.error': (message: ErrorMessage<ClientRequest>) => {
      if (isServiceCall(message.request)) this.#onError(message, isHttpAbort(message));
    },
    'undici:request:create': ({ request }: { request: object }) => this.#onStart(request),
    'undici:request:headers': (message: ResponseMessage<object>) => this.#onResponse(message),
    'undici:request:error': (message: ErrorMessage<object>) => this.#onError(message, isFetchAbort(message)),
  };

  constructor(private readonly clock: Clock) {}

  read(): Count {
    return this.#calls.read();
  }

  #onStart(request: object): void {
    if (!this.#startTimes.has(request)) this.#startTimes.set(request, this.clock.now());
  }

  #onResponse({ request, response: { statusCode } }: ResponseMessage<object>): void {
    const isInformational = statusCode < 200;
    if (!isInformational) this.#countOnce(request, isFailedCall(statusCode));
  }

  /** A call that the service cancels is not counted, but a timeout is a failure. */
  #onError({ request, error }: ErrorMessage<object>, isAbort: boolean): void {
    const now = this.clock.now();
    const waitedMs = now - (this.#startTimes.get(request) ?? now);
    const namesTimeout = [error, error?.cause].some((reason) => timeoutPattern.test(String(reason)));
    const isCanceled = isAbort && !namesTimeout && waitedMs < minTimeoutMs;
    if (isCanceled) this.#settledRequests.add(request);
    else this.#countOnce(request, true);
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
