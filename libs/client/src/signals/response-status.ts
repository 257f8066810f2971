// Finds the HTTP status by which incoming-requests.ts counts a request to the service as good, refused (3xx and 4xx) or
// failed (5xx). If the status that was sent is missing or misleading, as after a timeout or in gRPC, it substitutes an
// equivalent one. The caller is the program that sent the request.
import type { ServerResponse } from 'node:http';
import type { IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { Server, Socket } from 'node:net';

interface Http1Exchange {
  readonly protocol: 'http1';
  /**
   * Undefined if another library has published an incomplete message on Node's diagnostics channel. That must not crash
   * the service.
   */
  readonly response: ServerResponse | undefined;
  readonly socket: Socket;
  readonly server: Server | undefined;
  /** The socket's `bytesWritten` when a request with an Upgrade header arrived. */
  readonly bytesBeforeUpgrade: number | undefined;
}

interface Http2Exchange {
  readonly protocol: 'http2';
  readonly response: ServerHttp2Stream;
  /** The time until the deadline of a gRPC call, or Infinity. */
  readonly timeoutMs: number;
}

/** The response to an incoming request, with the facts about that request on which its status depends. */
export type Exchange = Http1Exchange | Http2Exchange;

/** A request that gets no response counts like the error that a proxy would return for it. */
const unansweredStatus = 504;
/** The caller cannot use a response that the service broke off, whatever its status was. */
const brokenStatus = 500;
/** `NGHTTP2_INTERNAL_ERROR`, with which Node resets a stream that is destroyed with an error. */
const http2InternalError = 2;
/** UNKNOWN, DEADLINE_EXCEEDED, UNIMPLEMENTED, INTERNAL, UNAVAILABLE and DATA_LOSS. */
const grpcServerErrors: ReadonlySet<number> = new Set([2, 4, 12, 13, 14, 15]);
const grpcUnitsMs: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };
/**
 * A gRPC call that closes without a status after this share of its timeout has missed its deadline. The share is below
 * 1, because the caller's timer starts before the call arrives.
 */
const minShareOfTimeout = 0.8;

/** The header has a number and a unit, such as `100m`. Returns Infinity if it is missing or invalid. */
export function parseGrpcTimeoutMs(headers: IncomingHttpHeaders): number {
  const [, amount, unit = ''] = /^(\d+)(\w)$/.exec(String(headers['grpc-timeout'])) ?? [];
  const unitMs = grpcUnitsMs[unit];
  return unitMs === undefined ? Infinity : Number(amount) * unitMs;
}

/** Returns the HTTP status that was sent, or its equivalent. `elapsedMs` is the time since the request arrived. */
export function statusOf(exchange: Exchange, elapsedMs: number): number {
  return exchange.protocol === 'http1' ? http1StatusOf(exchange) : http2StatusOf(exchange, elapsedMs);
}

/** WebSocket libraries and Node's parser write their responses directly to the socket. */
function http1StatusOf(exchange: Http1Exchange): number {
  const { response, socket, bytesBeforeUpgrade } = exchange;
  if (response && hasWrittenHeaders(response)) return isBrokenOff(exchange) ? brokenStatus : response.statusCode;
  // Bytes written after an Upgrade request are taken to be the handshake, 101 Switching Protocols.
  if (bytesBeforeUpgrade !== undefined && socket.bytesWritten > bytesBeforeUpgrade) return 101;
  return isMalformedRequest(socket.errored) ? 400 : unansweredStatus;
}

/**
 * `headersSent` is true after `writeHead`, although Node keeps the headers until the first write. Only the private
 * `_headerSent` shows that write. If a response lacks that field, `headersSent` decides alone.
 */
function hasWrittenHeaders(response: ServerResponse): boolean {
  const { _headerSent: isFlushed = true } = response as { readonly _headerSent?: boolean };
  return response.headersSent && (isFlushed || response.writableEnded);
}

/** Whether the service, and not the caller, closed the connection during the body, as after a timeout or an error. */
function isBrokenOff({ response, socket, server }: Http1Exchange): boolean {
  // The response is still being sent, or the service has completed it.
  if (!socket.destroyed || response?.writableEnded) return false;
  // A server that shuts down has to end its event streams.
  if (server?.listening === false) return false;
  // The caller has closed its side, or the socket has an error that did not come from destroying the response.
  const hasCallerLeft = socket.readableEnded || (socket.errored !== null && !response?.errored);
  return !hasCallerLeft;
}

/**
 * Node's HTTP parser has error codes that start with `HPE_`. A body that merely ends early is excluded, because its
 * sender may have given up on a handler that hangs.
 */
function isMalformedRequest(error: NodeJS.ErrnoException | null): boolean {
  const code = String(error?.code);
  return code.startsWith('HPE_') && code !== 'HPE_INVALID_EOF_STATE';
}

function http2StatusOf({ response, timeoutMs }: Http2Exchange, elapsedMs: number): number {
  if (!response.headersSent) return unansweredStatus;
  if (response.rstCode === http2InternalError) return brokenStatus;
  const { sentHeaders, sentTrailers, closed } = response as Partial<ServerHttp2Stream>;
  // The HTTP status of a gRPC response is 200 even if the call fails.
  const sentGrpcStatus = (sentTrailers ?? sentHeaders)?.['grpc-status'];
  const hasMissedDeadline = closed && sentGrpcStatus === undefined && elapsedMs >= minShareOfTimeout * timeoutMs;
  if (hasMissedDeadline) return unansweredStatus;
  const grpcStatus = Number(sentGrpcStatus ?? 0);
  // Status 0 is gRPC's OK, and also stands for a response that is not gRPC.
  if (grpcStatus === 0) return Number(sentHeaders?.[':status']);
  // Any other gRPC error is the caller's, such as NOT_FOUND, and so counts like a 4xx response.
  return grpcServerErrors.has(grpcStatus) ? 500 : 400;
}
