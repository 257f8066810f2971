import cluster from 'node:cluster';
import type { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { Server, Socket } from 'node:net';
import type { Clock } from '../common/clock';
import { prependListenerQuietly, type Subscribers } from './channels';
import { ProbeSeconds } from './probe-seconds';
import { type Exchange, parseGrpcTimeoutMs, statusOf } from './response-status';
import { classifyResponse, maxLatencyMs, type SignalTotals } from './signal-source';
import { Tally } from './tally';

interface HttpMessage {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly socket: Socket;
  readonly server: Server;
}

interface OpenRequest {
  /** The response, with the facts from which `statusOf` derives its status. */
  readonly exchange: Exchange;
  /** In monotonic milliseconds. */
  readonly startedAt: number;
  readonly isProbe: boolean;
}

/** A request that is still open after this time is counted then, so that a hung handler shows as a failure. */
const maxOpenMs = 30_000;
/**
 * The User-Agent prefixes of health probes. Probes are counted separately from responses, because they would dilute the
 * failures of a quiet service, and get a 503 from one that starts or drains.
 */
const probeAgents = [
  'kube-probe',
  'ELB-HealthChecker',
  'Amazon-Route53-Health',
  'GoogleHC',
  'Edge Health Probe',
  'Load Balancer Agent',
  'HealthCheck/',
  'Envoy/HC',
  'Consul Health Check',
  'Blackbox',
];
/** Metrics scrapes are not counted at all, because they are neither work nor a sign of readiness. */
const scraperAgent = 'Prometheus';
const probePattern = new RegExp(`^(?:${probeAgents.join('|')})`);
const grpcHealthPath = '/grpc.health.v1.Health/';

/** Counts each request to this process's HTTP, HTTP/2 and gRPC servers once: when it ends, or after 30 s. */
export class IncomingRequests {
  /**
   * The open requests of each socket or HTTP/2 stream, oldest first. A map entry and a listener for each response would
   * cost far more than this.
   */
  readonly #queues = new WeakMap<EventEmitter, OpenRequest[]>();
  /** The queues that may have open requests. `endOverdue` needs them, and cannot iterate over a WeakMap. */
  readonly #activeQueues = new Set<OpenRequest[]>();
  readonly #responses = new Tally();
  readonly #refusals = new Tally();
  readonly #latency = { all: 0, totalMs: 0 };
  readonly #probes = new ProbeSeconds();
  #isServer = false;

  /** The listeners for `node:diagnostics_channel`, by channel name. */
  readonly subscribers: Subscribers = {
    'http.server.request.start': ({ request, response, socket, server }: HttpMessage) => {
      const asksForUpgrade = findHeader(request, 'Upgrade', 'upgrade') !== undefined;
      // WebSocket libraries answer directly on the socket, so only the bytes written since show that they have.
      const bytesBeforeUpgrade = asksForUpgrade ? socket.bytesWritten : undefined;
      const exchange: Exchange = { protocol: 'http1', response, socket, server, bytesBeforeUpgrade };
      this.#start(
        socket,
        exchange,
        findHeader(request, 'User-Agent', 'user-agent'),
        this.probePaths.includes(request.url ?? '/'),
      );
    },
    'http.server.response.finish': ({ response, socket }: HttpMessage) => {
      this.#finish(socket, response);
    },
    'http2.server.stream.start': ({ stream, headers }: { stream: ServerHttp2Stream; headers: IncomingHttpHeaders }) => {
      // In HTTP/2, the streams that a server opens have even IDs.
      const isServerPush = (stream.id ?? 0) % 2 === 0;
      const path = headers[':path'] ?? '/';
      const isHealthRoute = path.startsWith(grpcHealthPath) || this.probePaths.includes(path);
      const exchange: Exchange = { protocol: 'http2', response: stream, timeoutMs: parseGrpcTimeoutMs(headers) };
      // An HTTP/2 stream carries one request, so it acts as both the connection and the response.
      if (!isServerPush) this.#start(stream, exchange, headers['user-agent'], isHealthRoute);
    },
    'http2.server.stream.close': ({ stream }: { stream: ServerHttp2Stream }) => {
      // A nonzero `rstCode` means that one side has reset the stream.
      if (stream.aborted || stream.rstCode) this.#endUnfinished(this.#queues.get(stream) ?? []);
      else this.#finish(stream, stream);
    },
  };

  /** Requests for `probePaths` count as probes, regardless of their User-Agent. */
  constructor(
    private readonly clock: Clock,
    private readonly probePaths: readonly string[] = [],
  ) {}

  read(): SignalTotals {
    const probes = this.#probes.read(this.clock.now());
    const responses = this.#responses.read();
    // A rollout waits for requests if they are counted, so a process that serves none must not report a zero.
    this.#isServer ||= responses.all > 0 || probes !== undefined || isListening();
    if (!this.#isServer) return {};
    return {
      responses,
      refusals: this.#refusals.read(),
      latency: { ...this.#latency },
      ...(probes && { probes }),
    };
  }

  /**
   * Counts the requests that have been open for too long. Call it regularly: if a handler hangs before it has read the
   * request's body, no `close` event arrives, even after the caller has left.
   */
  endOverdue(): void {
    const startedBy = this.clock.now() - maxOpenMs;
    for (const queue of this.#activeQueues) {
      this.#endUnfinished(queue, startedBy);
      if (queue.length === 0) this.#activeQueues.delete(queue);
    }
  }

  /** Counts the open requests, other than probes, that would fail if the process ended now. */
  countUnanswered(): number {
    const now = this.clock.now();
    const open = [...this.#activeQueues].flat().filter(({ isProbe }) => !isProbe);
    return open.filter(({ exchange, startedAt }) => statusOf(exchange, now - startedAt) >= 500).length;
  }

  #start(connection: EventEmitter, exchange: Exchange, userAgent = '', isHealthRoute = false): void {
    if (userAgent.startsWith(scraperAgent)) return;
    const isProbe = isHealthRoute || probePattern.test(userAgent);
    const queue = this.#queues.get(connection) ?? this.#addQueue(connection);
    queue.push({ exchange, startedAt: this.clock.now(), isProbe });
    this.#activeQueues.add(queue);
  }

  #addQueue(connection: EventEmitter): OpenRequest[] {
    const queue: OpenRequest[] = [];
    // This runs before the service's listeners, which may still write a response that nobody receives.
    prependListenerQuietly(connection, 'close', () => this.#endUnfinished(queue));
    this.#queues.set(connection, queue);
    return queue;
  }

  /**
   * Responses finish in request order. One that is not first in its queue is skipped: it was counted as overdue, or
   * never queued.
   */
  #finish(connection: EventEmitter, response: Exchange['response']): void {
    const queue = this.#queues.get(connection) ?? [];
    const request = queue[0];
    if (!request || request.exchange.response !== response) return;
    queue.shift();
    this.#count(request, 'finished');
  }

  /** Removes and counts the requests that started at or before `startedBy`, or all of them by default. */
  #endUnfinished(queue: OpenRequest[], startedBy = Infinity): void {
    while (queue[0] && queue[0].startedAt <= startedBy) {
      const request = queue[0];
      queue.shift();
      this.#count(request, 'unfinished');
    }
  }

  #count(request: OpenRequest, state: 'finished' | 'unfinished'): void {
    const elapsedMs = this.clock.now() - request.startedAt;
    // A request without a response gets the error status that a proxy would return for it.
    const status = statusOf(request.exchange, elapsedMs);
    if (request.isProbe) return this.#probes.record(this.clock.now(), status >= 400);
    // A server error is `bad`, and a redirect or client error is `refused`. Refusals are counted among the responses
    // that are not bad, and latency among the good ones.
    const result = classifyResponse(status);
    this.#responses.add(result === 'bad');
    if (result !== 'bad') this.#refusals.add(result === 'refused');
    if (result === 'good' && state === 'finished') {
      this.#latency.all++;
      this.#latency.totalMs += Math.min(elapsedMs, maxLatencyMs);
    }
  }
}

/**
 * Searches `rawHeaders`, where names and values alternate, to spare Node the cost of building the `headers` object. Raw
 * names keep the sender's case, and only the two common spellings are compared.
 */
function findHeader({ rawHeaders }: IncomingMessage, usualName: string, lowercaseName: string): string | undefined {
  for (let n = 0; n < rawHeaders.length; n += 2) {
    const name = rawHeaders[n];
    if (name === usualName || name === lowercaseName) return rawHeaders[n + 1];
  }
  return undefined;
}

/** A worker of `node:cluster` has no listening socket, because its primary accepts the connections. */
const isListening = (): boolean => cluster.isWorker || process.getActiveResourcesInfo().includes('TCPServerWrap');
