import type { Request, Response } from 'express';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { Rejected } from '../../problems/rejected';
import { sendProblem } from '../problem-details.filter';
import { DenseSet, type Slot } from '../../dense-set';
import type { Socket } from 'node:net';

interface ResponseEnd {
  /** A `performance.now()` timestamp. */
  readonly startedAt: number;
  /** False if the client disconnected first. */
  readonly isComplete: boolean;
}

/** Called when a response ends or its connection closes. */
export type EndListener = (response: ServerResponse, end: ResponseEnd) => void;
type Handler = (request: IncomingMessage, response: ServerResponse) => void;

interface OpenResponse {
  readonly response: Response;
  readonly startedAt: number;
  /** Whether a `close` listener has been attached to the response. */
  hasCloseListener: boolean;
}

type TrackedResponse = ServerResponse & { [slotKey]?: Slot<OpenResponse> | undefined };

const slotKey = Symbol('open response slot');

/**
 * Tracks a server's in-flight requests and notifies listeners when they end. The fast read path calls `end` directly,
 * because a `close` listener on each response would add a tenth to the time of a read.
 */
export class OpenRequests {
  static readonly #byServer = new WeakMap<Server, OpenRequests>();

  readonly #openResponses = new DenseSet<OpenResponse>();
  readonly #queued = new QueuedResponses();
  readonly #endListeners: EndListener[] = [];
  #isStopping = false;
  #isDraining = false;
  #handlersReportEnd = false;
  #onEmpty: (() => void) | undefined;

  static of(server: Server): OpenRequests {
    const existing = OpenRequests.#byServer.get(server);
    if (existing) return existing;
    const requests = new OpenRequests();
    OpenRequests.#byServer.set(server, requests);
    // Registered ahead of Express, so requests that middleware delays are counted too.
    server.prependListener('request', (_request, response: ServerResponse) =>
      requests.#handlersReportEnd ? void requests.#add(response) : requests.endOnClose(response),
    );
    return requests;
  }

  /** Makes the server's handlers responsible for calling `end` or `endOnClose` for each response. */
  letHandlersReportEnd(): this {
    this.#handlersReportEnd = true;
    return this;
  }

  onEnded(listener: EndListener): void {
    this.#endListeners.push(listener);
  }

  /** Call this once the whole response has been handed to the operating system. */
  end(response: ServerResponse): void {
    this.#end(response, true);
  }

  #end(response: TrackedResponse, isComplete: boolean): void {
    const slot = response[slotKey];
    if (!slot) return;
    response[slotKey] = undefined;
    this.#openResponses.remove(slot);
    for (const listener of this.#endListeners) listener(response, { startedAt: slot.item.startedAt, isComplete });
    if (this.size === 0) this.#onEmpty?.();
  }

  /**
   * Listens for the end of the response. Also works for requests that did not arrive through the server's `request`
   * event.
   */
  endOnClose(response: TrackedResponse): void {
    const open = (response[slotKey] ?? this.#add(response)).item;
    if (open.hasCloseListener) return;
    open.hasCloseListener = true;
    if (response.destroyed) return this.#end(response, response.writableFinished);
    // Use `once` so that the listener is removed. If finished responses keep their listener, garbage collection takes
    // 17% of the CPU time instead of 2%.
    response.once('close', () => this.#end(response, response.writableFinished));
  }

  /** Wraps a handler so that the end of each response is detected automatically. */
  track(handler: Handler): Handler {
    return (request, response) => {
      this.endOnClose(response);
      handler(request, response);
    };
  }

  get size(): number {
    return this.#openResponses.size;
  }

  /** Closes each connection after its current response, so that no further requests arrive. */
  disableKeepAlive(): void {
    this.#isStopping = true;
    for (const { response } of this.#openResponses.all()) closeAfterResponse(response);
  }

  /** While draining, each connection closes after its next request, so that the client reconnects to another node. */
  setDraining(isDraining: boolean): void {
    this.#isDraining = isDraining;
  }

  /** Resolves when no requests are in flight. */
  waitUntilEmpty(): Promise<void> {
    return this.size === 0 ? Promise.resolve() : new Promise((resolve) => (this.#onEmpty = resolve));
  }

  /**
   * Fails the remaining requests at the end of the shutdown grace period. Responses that have already started are left
   * alone.
   */
  failRemaining(): void {
    for (const { response } of this.#openResponses.all())
      if (!response.headersSent) sendShutdownProblem(response.req, response);
  }

  #add(response: TrackedResponse): Slot<OpenResponse> {
    const open = response as Response;
    const slot = this.#openResponses.add({ response: open, startedAt: performance.now(), hasCloseListener: false });
    response[slotKey] = slot;
    if (open.socket === null) this.#queued.add(open);
    if (this.#isStopping || this.#isDraining) closeAfterResponse(open);
    return slot;
  }
}

function closeAfterResponse(response: Response): void {
  if (!response.headersSent) response.setHeader('Connection', 'close');
}

function sendShutdownProblem(request: Request, response: Response): void {
  const rejection = new Rejected('not-ready', { detail: 'The node is shutting down.', retryAfterSeconds: 1 });
  sendProblem(request, response, rejection);
}

/** Maximum pipelined requests that may wait on one connection. */
export const maxQueuedResponses = 128;

/**
 * Tracks pipelined responses that are queued behind another response on the same connection. When the connection
 * closes, older Node releases emit `close` only on the active response, so this class emits it on the queued ones.
 */
export class QueuedResponses {
  readonly #bySocket = new WeakMap<Socket, ServerResponse[]>();

  add(response: ServerResponse): void {
    const { socket } = response.req;
    const queued = this.#queueFor(socket);
    queued.push(response);
    response.once('close', () => queued.splice(queued.indexOf(response), 1));
    if (queued.length > maxQueuedResponses) socket.destroy();
  }

  #queueFor(socket: Socket): ServerResponse[] {
    const existing = this.#bySocket.get(socket);
    if (existing) return existing;
    const queued: ServerResponse[] = [];
    this.#bySocket.set(socket, queued);
    // Defer, because newer Node releases close the queued responses themselves in the current tick.
    socket.once('close', () =>
      setImmediate(() => {
        for (const response of [...queued]) if (response.socket === null) emitClose(response);
      }),
    );
    return queued;
  }
}

/** Mimics what Node does for the active response. */
function emitClose(response: ServerResponse): void {
  response.destroyed = true;
  response.emit('close');
}
