/** Limits that apply to peers and to this node. Times are in milliseconds. */
export interface TransportLimits {
  /** The maximum size of a message, request or response. */
  readonly maxFrameBytes: number;
  /** The maximum data queued on one connection. Further messages are dropped. */
  readonly maxQueueBytes: number;
  readonly maxQueueFrames: number;
  /** The maximum number of unanswered requests on one connection. */
  readonly maxRequestsInFlight: number;
  /** The maximum number of inbound connections that have not completed their handshake. */
  readonly maxPendingHandshakes: number;
  /** The timeout from the first packet to the end of the handshake. */
  readonly handshakeMs: number;
  readonly pingMs: number;
  /** A connection with no traffic for this long is considered dead. */
  readonly silenceMs: number;
  /** An unused bulk connection is closed after this long. */
  readonly idleMs: number;
  readonly backOffMinMs: number;
  readonly backOffMaxMs: number;
}

export const DEFAULT_TRANSPORT_LIMITS: TransportLimits = {
  maxFrameBytes: 8 << 20,
  maxQueueBytes: 16 << 20,
  maxQueueFrames: 4096,
  maxRequestsInFlight: 4096,
  maxPendingHandshakes: 64,
  handshakeMs: 5000,
  pingMs: 1000,
  silenceMs: 5000,
  idleMs: 30_000,
  backOffMinMs: 50,
  backOffMaxMs: 2000,
};

/**
 * The maximum frame size during a handshake, which bounds how much an unauthenticated peer can make this node buffer.
 */
export const HANDSHAKE_FRAME_BYTES = 4096;
