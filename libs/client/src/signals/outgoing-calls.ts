import type { ClientRequest } from 'node:http';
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
  readonly error: { readonly name?: string; readonly cause?: { readonly name?: string } };
}

/** Counts the requests that this process sends with `node:http`, `node:https` and `fetch`. */
export class OutgoingCalls {
  readonly #calls = new Tally();
  /** Only a request's first result counts, although an error can follow the response headers or another error. */
  readonly #settledRequests = new WeakSet<object>();

  /** The listeners for `node:diagnostics_channel`, by channel name. Undici is the library behind `fetch`. */
  readonly subscribers: Subscribers = {
    'http.client.response.finish': (message: ResponseMessage<ClientRequest>) => {
      if (isServiceCall(message.request)) this.#onResponse(message);
    },
    'http.client.request.error': (message: ErrorMessage<ClientRequest>) => {
      if (isServiceCall(message.request)) this.#onError(message);
    },
    'undici:request:headers': (message: ResponseMessage<object>) => this.#onResponse(message),
    'undici:request:error': (message: ErrorMessage<object>) => this.#onError(message),
  };

  read(): Count {
    return this.#calls.read();
  }

  #onResponse({ request, response: { statusCode } }: ResponseMessage<object>): void {
    const isInformational = statusCode < 200;
    if (!isInformational) this.#countOnce(request, isFailedCall(statusCode));
  }

  #onError({ request, error }: ErrorMessage<object>): void {
    // A call that the service cancels is not counted, but a timeout is a failure. `node:http` reports both as an
    // AbortError.
    const isCanceled = error.name === 'AbortError' && error.cause?.name !== 'TimeoutError';
    if (isCanceled) this.#settledRequests.add(request);
    else this.#countOnce(request, true);
  }

  #countOnce(request: object, hasFailed: boolean): void {
    if (this.#settledRequests.has(request)) return;
    this.#settledRequests.add(request);
    this.#calls.add(hasFailed);
  }
}

/** Excludes the requests of any copy of this SDK, and proxy tunnels, whose failure also fails the request inside. */
function isServiceCall(request: ClientRequest): boolean {
  return request.method !== 'CONNECT' && !String(request.getHeader('user-agent')).startsWith(userAgentPrefix);
}
