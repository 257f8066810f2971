import type { Message } from '@config-guardian/raft';

/** A peer's identity, as authenticated by the handshake. */
export interface PeerIdentity {
  readonly nodeId: string;
  readonly incarnation: string;
  /** Null until the node belongs to a cluster. */
  readonly clusterId: string | null;
  /** The `host:port` on which the node listens for peers. */
  readonly raftAddress: string;
  /** The URL of the node's HTTP API. */
  readonly apiAddress: string;
  /** The node's release, for display. */
  readonly version: string;
  /** The highest cluster version that the node's build supports. */
  readonly clusterVersion: number;
  /** The clusters that the node's cluster replaced. Their nodes stop when they learn that. */
  readonly replacedClusterIds?: readonly string[];
  /** The cluster that replaced the node's own. Such a node opens no connections, and rejects all after the handshake. */
  readonly successorId?: string;
}

/** An authenticated peer's report that this node's cluster was replaced. */
export interface ReplacementNotice {
  /** The ID of the cluster that replaced it. */
  readonly successorId: string;
  readonly from: PeerIdentity;
}

export interface TransportHandlers {
  /**
   * Receives a message from a node of the same cluster. The message is well formed, but its sender may not be a member.
   */
  onMessage(message: Message, from: PeerIdentity): void;
  /** Handles a request. If this rejects, the sender receives a PeerError with the same code and message. */
  onRequest(method: string, body: Uint8Array, from: PeerIdentity): Promise<Uint8Array>;
  /**
   * Called when messages to the given node were dropped, or when the connection for them broke or could not be opened.
   */
  onUnreachable(nodeId: string): void;
  /** Called after each handshake with a peer, whichever side connected. */
  onPeer(peer: PeerIdentity): void;
  /** Called when this node rejects a connection from a member of another cluster that has the same secret. */
  onForeignPeer?(peer: PeerIdentity): void;
  /** Called after each handshake that shows that this node's cluster was replaced, whichever side connected. */
  onReplaced?(notice: ReplacementNotice): void;
}

/** `bulk` has its own connection, so that large transfers do not delay appends and heartbeats. */
export type Lane = 'messages' | 'bulk';

export interface RequestOptions {
  readonly timeoutMs: number;
  readonly lane?: Lane;
}

/** Why a request got no response. Only `unreachable` guarantees that the peer did not see it. */
export type PeerErrorCode = 'unreachable' | 'timeout' | 'disconnected' | 'refused';

/** Counters since the process started. */
export interface TransportStats {
  readonly connections: number;
  readonly framesReceived: number;
  readonly dropped: number;
  /** Connections that this side closed, by reason: `secret`, `cluster`, `protocol`, `malformed`, `slow` and others. */
  readonly refused: Readonly<Record<string, number>>;
}

/** The connections between nodes. Messages may be lost, duplicated or reordered, but are never altered. */
export interface Transport {
  /** Starts listening. Resolves when peers can connect. */
  start(handlers: TransportHandlers): Promise<void>;
  /** Sets the other nodes' `host:port` addresses by node ID, and closes connections to any node that is not listed. */
  setPeers(addresses: ReadonlyMap<string, string>): void;
  /** Changes this node's identity. Connections that use the old one are replaced. */
  setIdentity(identity: PeerIdentity): void;
  /** Sends a message without waiting. If it cannot be sent now, it is dropped and `onUnreachable` is called. */
  send(message: Message): void;
  /** Rejects with a PeerError. */
  request(nodeId: string, method: string, body: Uint8Array, options: RequestOptions): Promise<Uint8Array>;
  /**
   * Sends a request over a dedicated connection to an address whose node is unknown. Used to form or join a cluster.
   */
  requestAt(
    address: string,
    method: string,
    body: Uint8Array,
    options: RequestOptions,
  ): Promise<{ readonly from: PeerIdentity; readonly body: Uint8Array }>;
  stats(): TransportStats;
  close(): Promise<void>;
}

export class PeerError extends Error {
  constructor(
    readonly code: PeerErrorCode | (string & {}),
    message: string,
  ) {
    super(message);
    this.name = 'PeerError';
  }
}
