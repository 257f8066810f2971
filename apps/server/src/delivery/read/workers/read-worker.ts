/**
 * Entry point of a read worker, a child process of the node. It receives connections from the node, serves simple reads
 * from a replica of the state, and forwards all other requests to the node. It exits when its channel to the node
 * closes.
 */
import './worker-signals';
import '../../../common/no-debugger';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { accessLine } from '../../../common/http/middleware/access-log.middleware';
import { enforceConnectionLimits } from '../../../common/http/server/connection-limits';
import { closeOnTlsError, httpsOptions, setCertificate } from '../../../common/http/server/https-server';
import { OpenRequests } from '../../../common/http/server/open-requests';
import { setServerTimeouts, slowReaderTimeoutMs } from '../../../common/http/server/server-limits';
import {
  handleProtocolErrors,
  closeAfterAmbiguousBody,
  problemSentEvent,
} from '../../../common/http/server/unreadable-requests';
import { FastReads, type ReadLimiter, type ReadRecorder, type ServedRead } from '../fast/fast-reads';
import { sampledOneOf } from '../fast/sampled-reads';
import { ResponseCache } from '../response-cache';
import { encodeFrame, FrameReader } from './frames';
import type { HandoffMessage } from './connection-handoff';
import { WorkerKeyUses } from './key-uses';
import type { NodeMessage, WorkerMessage, WorkerSettings } from './messages';
import { NodeProxy } from './node-proxy';
import { WorkerCounts } from './read-counts';
import { Replica } from './replica';
import { returnToNode, isReturnable } from './returned-connection';
import { channelFd } from './worker-process';

const countsIntervalMs = 500;
const drainTimeoutMs = 200;

const channel = new Socket({ fd: channelFd, readable: true, writable: true });
const sendToNode = (message: WorkerMessage): boolean => channel.write(encodeFrame(message));
const log = { info: (line: object, message: string) => void sendToNode({ type: 'log', line, message }) };

const noLimit: ReadLimiter = { tryCount: () => [] };
const replica = new Replica((requestId, level) => void sendToNode({ type: 'confirm', question: requestId, level }));
const counts = new WorkerCounts();
const keyUses = new WorkerKeyUses();
let connections = 0;
// `serve` sets these two when the node has sent the settings.
let server: Server | undefined;
let requests: OpenRequests | undefined;

/** Counts the worker's reads for the node's metrics, and logs a sample of them. */
class WorkerReadRecorder implements ReadRecorder {
  #count = 0;

  onResponse(request: IncomingMessage, { statusCode }: ServerResponse, read: ServedRead): void {
    const { method = '', url, route } = request as IncomingMessage & { readonly route?: { readonly path: string } };
    const seconds = (performance.now() - read.startedAt) / 1000;
    counts.add({ method, route: route?.path ?? 'none', status: String(statusCode) }, seconds);
    keyUses.add(read, read.address);
    if (this.#count++ % sampledOneOf !== 0) return;
    const line = { ...accessLine({ ...read, method, url, statusCode, headers: request.headers }), sampledOneOf };
    log.info(line, 'request completed');
  }
}

function reportReads(): void {
  sendToNode({ type: 'counts', counts: counts.drain(), apiKeys: keyUses.drain() });
}

/**
 * Sampled requests go to the node, because only the node creates spans. The lowest bit of the trace flags marks them.
 */
const isSampled = ({ headers }: IncomingMessage): boolean =>
  typeof headers['traceparent'] === 'string' && /-[\da-f][13579bdf]$/.test(headers['traceparent']);

function serve({
  ownPath,
  nodeSocketPath,
  limitsReads,
  tracesReads,
  bounds,
  keepAliveMs,
  keyPair,
  ...settings
}: WorkerSettings): void {
  server = keyPair === null ? createServer() : createHttpsServer(httpsOptions(keyPair));
  const openRequests = OpenRequests.of(server).letHandlersReportEnd();
  requests = openRequests;
  enforceConnectionLimits(server, bounds);
  if (keyPair !== null) closeOnTlsError(server);
  const proxy = new NodeProxy(nodeSocketPath, slowReaderTimeoutMs, settings);
  const reads = new FastReads(replica, new ResponseCache(), new WorkerReadRecorder(), noLimit, settings);
  // A TLS connection cannot be handed back to the node, because its session state lives in this process.
  const forward = openRequests.track((request, response) =>
    keyPair === null && isReturnable(request, response)
      ? returnToNode(request, response, proxy.forward)
      : proxy.forward(request, response),
  );
  handleProtocolErrors(server, log as Parameters<typeof handleProtocolErrors>[1]);
  server.on(problemSentEvent, (code: string) => void sendToNode({ type: 'problem', code }));
  server.prependListener('request', closeAfterAmbiguousBody);
  setServerTimeouts(server, keepAliveMs);
  // Only the node counts requests against rate limits, so a worker forwards every read if they are on.
  const handle = limitsReads ? forward : reads.wrap(forward, slowReaderTimeoutMs, openRequests);
  server.on('request', (request: IncomingMessage, response: ServerResponse) =>
    tracesReads && isSampled(request) ? forward(request, response) : handle(request, response),
  );
  for (const expectation of ['checkContinue', 'checkExpectation'] as const)
    server.on(expectation, (request, response) => forwardToNode(openRequests, proxy, request, response));
  // Node.js enforces slow-client timeouts only on a listening server. An error here exits the process.
  server.listen(ownPath, () => sendToNode({ type: 'listening' }));
}

/** Confirms the connection before reading from it, so that the node can close its own handle. */
process.on('message', ({ connection }: HandoffMessage, socket: Socket | undefined) => {
  sendToNode({ type: 'taken', connection });
  // There is no socket if the client disconnected during the handoff.
  if (!server || !socket) return void socket?.destroy();
  connections++;
  socket.once('close', () => connections--);
  server.emit('connection', socket);
});

/** Node.js emits no `request` event for a request with an `Expect` header, so the request is tracked as open here. */
function forwardToNode(
  openRequests: OpenRequests,
  proxy: NodeProxy,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  openRequests.endOnClose(response);
  proxy.forward(request, response);
}

/**
 * Shuts down like the node: stops accepting connections and closes each one after its response. The node kills a worker
 * that takes too long.
 */
async function stop(): Promise<void> {
  if (server && requests) await close(server, requests);
  reportReads();
  channel.end(() => process.exit(0));
}

async function close(server: Server, requests: OpenRequests): Promise<void> {
  server.close();
  requests.disableKeepAlive();
  server.closeIdleConnections();
  await requests.waitUntilEmpty();
  // The server does not count connections that the node handed over.
  for (let waitedMs = 0; connections > 0 && waitedMs < drainTimeoutMs; waitedMs += 5) await wait(5);
}

const reader = new FrameReader((received) => {
  const message = received as NodeMessage;
  replica.receive(message);
  if (message.type === 'settings') serve(message.settings);
  else if (message.type === 'key-pair' && server) setCertificate(server, message.keyPair);
  else if (message.type === 'fresh') requests?.setDraining(message.isDraining === true);
  else if (message.type === 'stop') void stop();
});
channel.on('data', (chunk: Buffer) => reader.push(chunk));
// The node has exited, or has dropped this worker.
for (const event of ['end', 'error', 'close'] as const) channel.on(event, () => process.exit(0));
setInterval(reportReads, countsIntervalMs);
