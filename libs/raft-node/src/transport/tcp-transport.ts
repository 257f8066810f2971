import type { LookupFunction } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import type { MemberId, Message } from '@config-guardian/raft';
import { AcceptedSession } from './accepted-session';
import { parseAddress } from './address';
import { ClusterKey } from './cluster-key';
import { DialAttempt, type DialContext } from './dial-attempt';
import type { FrameSocket } from './frame-socket';
import type { Agreement, IncompatibilityCheck } from './handshake';
import { type ProtocolRange, SUPPORTED_VERSIONS } from './hello';
import { Listener } from './listener';
import type { TransportTls } from './network';
import { OpenSockets } from './open-sockets';
import { withTimeout } from './peer-link';
import { PeerTable } from './peer-table';
import {
  PeerError,
  type PeerIdentity,
  type ReplacementNotice,
  type RequestOptions,
  type Transport,
  type TransportHandlers,
  type TransportStats,
} from './transport';
import { TransportCounters, type TransportLog } from './transport-counters';
import { DEFAULT_TRANSPORT_LIMITS, type TransportLimits } from './transport-limits';

export interface TcpTransportOptions {
  /** The `host:port` to listen on. With port 0 the OS chooses a free port, which `address` returns. */
  readonly listen: string;
  /** The cluster secrets. Outbound connections use the first, and inbound connections may use any of them. */
  readonly secrets: readonly string[];
  readonly identity: PeerIdentity;
  readonly tls?: TransportTls;
  readonly limits?: Partial<TransportLimits>;
  /** Returns a random number in [0, 1), for backoff jitter. */
  readonly random?: () => number;
  readonly log?: TransportLog;
  /** Resolves host names, once per connection. Defaults to `dns.lookup`. */
  readonly lookup?: LookupFunction;
  readonly versions?: ProtocolRange;
  /** Peers for which this returns a reason are rejected in the handshake. */
  readonly findIncompatibility?: IncompatibilityCheck;
}

/** How long to wait for unsent data when the transport closes. */
const CLOSE_GRACE_MS = 500;

/** The TCP transport; see PROTOCOL.md. A node sends messages and requests only over connections that it opened. */
export class TcpTransport implements Transport {
  private readonly dialContext: DialContext;
  private readonly listener: Listener;
  private readonly peers: PeerTable;
  private readonly sockets = new OpenSockets();
  private readonly inboundSessions = new Set<AcceptedSession>();
  private readonly oneOffAttempts = new Set<DialAttempt>();
  private tls: TransportTls | undefined;
  private identity: PeerIdentity;
  private removedPeers: ReadonlySet<MemberId> = new Set();
  private handlers: TransportHandlers | null = null;
  private closePromise: Promise<void> | null = null;

  constructor(private readonly options: TcpTransportOptions) {
    const {
      secrets,
      tls,
      lookup,
      findIncompatibility,
      versions = SUPPORTED_VERSIONS,
      log = () => undefined,
      random = Math.random,
    } = options;
    if (secrets.length === 0) throw new RangeError('The transport needs at least one cluster secret.');
    const keys = secrets.map((secret) => new ClusterKey(secret));
    const limits = { ...DEFAULT_TRANSPORT_LIMITS, ...options.limits };
    this.identity = options.identity;
    const party = () => ({
      identity: this.identity,
      keys,
      versions,
      removedPeers: this.removedPeers,
      findIncompatibility,
    });
    const onReplaced = (notice: ReplacementNotice): void => this.handlers?.onReplaced?.(notice);
    const sharedContext = { party, limits, counters: new TransportCounters(log), sockets: this.sockets, onReplaced };
    this.tls = tls;
    this.dialContext = { ...sharedContext, tls: () => this.tls, lookup };
    this.listener = new Listener({
      ...sharedContext,
      tls,
      onHandshakeComplete: (socket, agreement) => this.accept(socket, agreement),
      onForeignPeer: (peer) => this.handlers?.onForeignPeer?.(peer),
    });
    this.peers = new PeerTable(this.dialContext, random);
  }

  /** The address that this node listens on. Available once `start` has resolved. */
  get address(): string {
    return this.listener.address;
  }

  async start(handlers: TransportHandlers): Promise<void> {
    this.handlers = handlers;
    await this.listener.listen(parseAddress(this.options.listen));
    if (this.closePromise === null) this.peers.open(handlers);
  }

  setPeers(addresses: ReadonlyMap<string, string>): void {
    if (this.closePromise === null && !this.isReplaced) this.peers.set(addresses);
  }

  /** Sets the removed members. Their connections are closed, and they may open only single-request connections. */
  setRemovedPeers(members: ReadonlySet<MemberId>): void {
    this.removedPeers = members;
    for (const session of [...this.inboundSessions]) {
      if (session.lane !== 'once' && members.has(session.from)) session.end('the peer was removed from the cluster');
    }
  }

  setIdentity(identity: PeerIdentity): void {
    if (this.closePromise !== null || isDeepStrictEqual(identity, this.identity)) return;
    this.identity = identity;
    if (this.isReplaced) this.peers.set(new Map());
    this.peers.reconnect();
    for (const session of [...this.inboundSessions]) session.retire();
  }

  /**
   * Replaces the certificates for new connections. Open ones are unaffected. Throws if the transport was created
   * without TLS.
   */
  setTls(tls: TransportTls): void {
    if (this.tls === undefined) throw new TypeError('This transport was created without TLS.');
    this.tls = tls;
    this.listener.setTls(tls);
  }

  send(message: Message): void {
    this.peers.send(message);
  }

  request(nodeId: string, method: string, body: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    return this.peers.request(nodeId, method, body, options);
  }

  async requestAt(
    address: string,
    method: string,
    body: Uint8Array,
    { timeoutMs }: RequestOptions,
  ): Promise<{ readonly from: PeerIdentity; readonly body: Uint8Array }> {
    if (this.closePromise !== null) throw new PeerError('unreachable', 'this node is shutting down');
    if (this.isReplaced) throw new PeerError('unreachable', "this node's cluster was replaced");
    const startedAt = performance.now();
    const attempt = new DialAttempt(this.dialContext, { address, lane: 'once', expectedNodeId: null });
    this.oneOffAttempts.add(attempt);
    try {
      const session = await withTimeout(timeoutMs, attempt.session);
      this.handlers?.onPeer(session.peer);
      const response = await session.request(method, body, timeoutMs - (performance.now() - startedAt));
      return { from: session.peer, body: response };
    } finally {
      this.oneOffAttempts.delete(attempt);
      attempt.abort();
    }
  }

  stats(): TransportStats {
    return this.dialContext.counters.stats();
  }

  /** Flushes queued data, but closes within a short grace period even if a peer does not read it. */
  close(): Promise<void> {
    return (this.closePromise ??= this.closeAll());
  }

  private get isReplaced(): boolean {
    return this.identity.successorId !== undefined;
  }

  private async closeAll(): Promise<void> {
    this.peers.close();
    for (const session of [...this.inboundSessions]) session.end('this node is shutting down');
    for (const attempt of this.oneOffAttempts) attempt.abort();
    await Promise.all([this.listener.close(), this.sockets.waitUntilClosed(CLOSE_GRACE_MS)]);
  }

  private accept(socket: FrameSocket, agreement: Agreement): void {
    const { handlers, closePromise } = this;
    if (handlers === null || closePromise !== null) return socket.destroy('this node is shutting down');
    const { limits, counters } = this.dialContext;
    const session: AcceptedSession = new AcceptedSession(socket, agreement, limits, counters, handlers, () =>
      this.inboundSessions.delete(session),
    );
    this.inboundSessions.add(session);
    handlers.onPeer(agreement.peer);
    this.peers.skipBackoff(agreement.peer.nodeId);
    // This node's identity changed during the handshake, so the peer has the old one.
    if (agreement.local !== this.identity) session.retire();
  }
}
