import type { Message } from '@config-guardian/raft';
import { backoffMs } from '../backoff';
import type { DialledSession } from './dialled-session';
import { DialAttempt, type DialContext } from './dial-attempt';
import { type Lane, PeerError, type PeerIdentity, type RequestOptions } from './transport';

export interface LinkEvents {
  onPeer(peer: PeerIdentity): void;
  /** Called when the connection breaks or cannot be established. */
  onDown(): void;
  /** Returns a random number between 0 and 1, for backoff jitter. */
  random(): number;
}

/**
 * This node's connection to one peer on one lane. The messages lane connects immediately, and reconnects with
 * exponential backoff. The bulk lane connects on its first request.
 */
export class PeerLink {
  private session: DialledSession | null = null;
  private attempt: DialAttempt | null = null;
  private retryTimer: NodeJS.Timeout | null = null;
  private stableTimer: NodeJS.Timeout | null = null;
  private consecutiveFailures = 0;
  private lastReason = '';
  private isClosed = false;

  constructor(
    private readonly context: DialContext,
    readonly nodeId: string,
    readonly address: string,
    private readonly lane: Lane,
    private readonly events: LinkEvents,
  ) {
    if (lane === 'messages') this.connect();
  }

  /** Returns false if the message was dropped. */
  send(message: Message): boolean {
    return this.session?.send(message) ?? false;
  }

  /** Waits for a connection attempt in progress, but fails immediately during backoff. */
  async request(method: string, body: Uint8Array, { timeoutMs }: RequestOptions): Promise<Uint8Array> {
    if (this.session === null && this.retryTimer === null) this.connect();
    if (this.session !== null) return this.session.request(method, body, timeoutMs);
    if (this.attempt === null) throw new PeerError('unreachable', `${this.nodeId} at ${this.address}: not connected`);
    const startedAt = performance.now();
    const session = await withTimeout(timeoutMs, this.attempt.session);
    return session.request(method, body, timeoutMs - (performance.now() - startedAt));
  }

  /** Skips the rest of the backoff, because the peer has just connected to this node. */
  skipBackoff(): void {
    if (this.retryTimer === null) return;
    clearTimeout(this.retryTimer);
    this.retryTimer = null;
    this.connect();
  }

  /** Opens a new connection. The old one closes once its requests have been answered. */
  reconnect(): void {
    const previous = this.session;
    const shouldReconnect = this.lane === 'messages' || previous !== null || this.attempt !== null;
    this.reset();
    previous?.retire();
    if (shouldReconnect) this.connect();
  }

  end(reason: string): void {
    const previous = this.session;
    this.isClosed = true;
    this.reset();
    previous?.end(reason);
  }

  private connect(): void {
    if (this.isClosed || this.session !== null || this.attempt !== null) return;
    const attempt = this.dial();
    this.attempt = attempt;
    attempt?.session.then(
      (session) => (this.attempt === attempt ? this.onOpen(session) : session.end('not needed')),
      (error: PeerError) => this.attempt === attempt && this.onDisconnected(error.message),
    );
  }

  private dial(): DialAttempt | null {
    const { address, lane, nodeId } = this;
    try {
      return new DialAttempt(this.context, { address, lane, expectedNodeId: nodeId });
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      this.onDisconnected(error.message);
      return null;
    }
  }

  private onOpen(session: DialledSession): void {
    this.attempt = null;
    this.session = session;
    this.lastReason = '';
    // Reset the backoff only once the connection has stayed open for a while, because a peer may accept every
    // connection and close it immediately.
    this.stableTimer = setTimeout(() => (this.consecutiveFailures = 0), this.context.limits.backOffMaxMs);
    session.onClose = (reason) => this.session === session && this.onDisconnected(reason);
    if (this.lane === 'bulk') session.onIdle = () => this.closeIdle(session);
    this.context.counters.log('info', `Connected to ${this.nodeId} at ${this.address} (${this.lane}).`);
    this.events.onPeer(session.peer);
  }

  private closeIdle(session: DialledSession): void {
    this.reset();
    session.retire();
  }

  private onDisconnected(reason: string): void {
    this.reset();
    if (reason !== this.lastReason) {
      this.context.counters.log(
        'info',
        `No connection to ${this.nodeId} at ${this.address} (${this.lane}): ${reason}.`,
      );
    }
    this.lastReason = reason;
    this.retryTimer = setTimeout(() => {
      this.retryTimer = null;
      if (this.lane === 'messages') this.connect();
    }, this.nextBackoffMs());
    this.events.onDown();
  }

  private nextBackoffMs(): number {
    const { backOffMinMs, backOffMaxMs } = this.context.limits;
    const maxMs = backoffMs(this.consecutiveFailures++, backOffMinMs, backOffMaxMs);
    return maxMs * (0.5 + this.events.random() / 2);
  }

  private reset(): void {
    const attempt = this.attempt;
    this.session = null;
    this.attempt = null;
    for (const timer of [this.retryTimer, this.stableTimer]) if (timer !== null) clearTimeout(timer);
    this.retryTimer = this.stableTimer = null;
    attempt?.abort();
  }
}

/**
 * Rejects with `unreachable` if `outcome` takes longer than `timeoutMs`. That code is correct because nothing has been
 * sent yet.
 */
export function withTimeout<T>(timeoutMs: number, outcome: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout;
  const timeout = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new PeerError('unreachable', 'timed out while connecting')), timeoutMs);
  });
  return Promise.race([outcome, timeout]).finally(() => clearTimeout(timer));
}
