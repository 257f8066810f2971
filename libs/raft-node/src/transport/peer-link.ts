import type { Message } from '@config-guardian/raft';
import type { DialledSession } from './dialled-session';
import type { DiallingContext } from './dialling';
import { Dialling } from './dialling';
import type { Lane, PeerIdentity, RequestOptions } from './transport';
import { PeerError } from './transport';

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
  private attempt: Dialling | null = null;
  private retry: NodeJS.Timeout | null = null;
  private stable: NodeJS.Timeout | null = null;
  private failures = 0;
  private lastReason = '';
  private closed = false;

  constructor(
    private readonly context: DiallingContext,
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
    if (this.session === null && this.retry === null) this.connect();
    if (this.session !== null) return this.session.request(method, body, timeoutMs);
    if (this.attempt === null) throw new PeerError('unreachable', `${this.nodeId} at ${this.address}: not connected`);
    const begin = performance.now();
    const session = await withTimeout(timeoutMs, this.attempt.session);
    return session.request(method, body, timeoutMs - (performance.now() - begin));
  }

  /** Skips the rest of the backoff, because the peer has just connected to this node. */
  wake(): void {
    if (this.retry === null) return;
    clearTimeout(this.retry);
    this.retry = null;
    this.connect();
  }

  /** Opens a new connection. The old one closes once its requests have been answered. */
  renew(): void {
    const was = this.session;
    const wanted = this.lane === 'messages' || was !== null || this.attempt !== null;
    this.leave();
    was?.retire();
    if (wanted) this.connect();
  }

  end(reason: string): void {
    const was = this.session;
    this.closed = true;
    this.leave();
    was?.end(reason);
  }

  private connect(): void {
    if (this.closed || this.session !== null || this.attempt !== null) return;
    const attempt = this.dial();
    this.attempt = attempt;
    attempt?.session.then(
      (session) => (this.attempt === attempt ? this.onOpen(session) : session.end('not needed')),
      (error: PeerError) => this.attempt === attempt && this.down(error.message),
    );
  }

  private dial(): Dialling | null {
    const { address, lane, nodeId: expected } = this;
    try {
      return new Dialling(this.context, { address, lane, expected });
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      this.down(error.message);
      return null;
    }
  }

  private onOpen(session: DialledSession): void {
    this.attempt = null;
    this.session = session;
    this.lastReason = '';
    // Reset the backoff only once the connection has lasted, because a peer may accept each one and close it
    // immediately.
    this.stable = setTimeout(() => (this.failures = 0), this.context.limits.backOffMaxMs);
    session.onClose = (reason) => this.session === session && this.down(reason);
    if (this.lane === 'bulk') session.onIdle = () => this.rest(session);
    this.context.counters.log('info', `Connected to ${this.nodeId} at ${this.address} (${this.lane}).`);
    this.events.onPeer(session.peer);
  }

  private rest(session: DialledSession): void {
    this.leave();
    session.retire();
  }

  private down(reason: string): void {
    this.leave();
    if (reason !== this.lastReason) {
      this.context.counters.log(
        'info',
        `No connection to ${this.nodeId} at ${this.address} (${this.lane}): ${reason}.`,
      );
    }
    this.lastReason = reason;
    this.retry = setTimeout(() => {
      this.retry = null;
      if (this.lane === 'messages') this.connect();
    }, this.pause());
    this.events.onDown();
  }

  private pause(): number {
    const { backOffMinMs, backOffMaxMs } = this.context.limits;
    const longest = Math.min(backOffMaxMs, backOffMinMs * 2 ** this.failures);
    this.failures += 1;
    return longest * (0.5 + this.events.random() / 2);
  }

  private leave(): void {
    const attempt = this.attempt;
    this.session = null;
    this.attempt = null;
    for (const timer of [this.retry, this.stable]) if (timer !== null) clearTimeout(timer);
    this.retry = this.stable = null;
    attempt?.abort();
  }
}

/**
 * Rejects with `unreachable` if `outcome` takes longer than `timeoutMs`. That code is correct because nothing has been
 * sent yet.
 */
export function withTimeout<T>(timeoutMs: number, outcome: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new PeerError('unreachable', 'timed out while connecting')), timeoutMs);
  });
  return Promise.race([outcome, late]).finally(() => clearTimeout(timer));
}
