import type { PeerIdentity } from '@config-guardian/raft-node';
import type { ClientConfig } from 'pg';

/** The details that a replica publishes to the others. */
export type ReplicaIdentity = Pick<PeerIdentity, 'nodeId' | 'apiAddress' | 'version' | 'clusterVersion'>;

export interface DatabaseLogOptions {
  /** The database that all replicas share. Must point to the primary itself, not to a pooler in transaction mode. */
  readonly connection: ClientConfig;
  readonly replica: ReplicaIdentity;
  /**
   * The ID of the cluster whose state is in the state tables. It determines whether an interrupted restore is
   * completed or undone.
   */
  readonly storedStateClusterId?: string | null;
  /** The highest index that this process has exposed to clients. The log issues only higher ones from now on. */
  readonly exposedIndex?: number;
  /** Handles a request from another replica. If it throws a PeerError, the caller receives its code and message. */
  readonly handleRequest?: (method: string, body: Uint8Array, from: PeerIdentity) => Promise<Uint8Array>;
  /** Called when another replica is first seen. */
  readonly onPeer?: (peer: PeerIdentity) => void;
  /**
   * Called once if this replica can no longer be trusted (its consumer threw) or must not run. The process must exit.
   */
  readonly onFatal: (error: Error) => void;
  /**
   * Called once if the log no longer continues from the consumer's applied index: a failover lost the latest entries,
   * the log was trimmed past this replica's position, or a backup was restored. Nothing more is applied. The caller
   * must reload the state from the state tables and open a new log.
   */
  readonly onBehind: (reason: string) => void;
  /**
   * Called when another server has become the primary. Close any other connections to the old one, because they may
   * hang.
   */
  readonly onPrimaryChanged?: () => void;
  /** Called after each attempt to append, with the error if it failed. A failed append is retried. */
  readonly onAppend?: (error?: unknown) => void;
  readonly onWarning?: (message: string) => void;
  readonly timing?: Partial<DatabaseLogTiming>;
  readonly limits?: Partial<DatabaseLogLimits>;
}

/** All values are in milliseconds. */
export interface DatabaseLogTiming {
  /** The heartbeat interval. */
  readonly heartbeatMs: number;
  /** The lease expires after this long without a heartbeat. */
  readonly leaseMs: number;
  /** The interval between connection attempts. */
  readonly reconnectMs: number;
  /** If a statement gets no response for this long, the replica checks whether the primary has changed. */
  readonly hangMs: number;
  /** The interval for polling new entries while there are no reads. */
  readonly pollIntervalMs: number;
  /** Under load, the pause after each read barrier. Reads that arrive during the pause share the next barrier. */
  readonly gatherMs: number;
  /** Under load, the pause after each append. Proposals that arrive during the pause share the next append. */
  readonly paceMs: number;
  /**
   * How long entries stay in the log after their effects were written to the state tables. A replica that was
   * disconnected for less time can catch up from the log instead of reloading the state.
   */
  readonly retentionMs: number;
}

export interface DatabaseLogLimits {
  /** The maximum size of a proposal, in bytes. */
  readonly maxEntryBytes: number;
  /** The maximum number of this replica's proposals that may be waiting for a result. */
  readonly maxPending: number;
  readonly maxPendingBytes: number;
  /** Limits for one append statement. A single larger proposal is still written, on its own. */
  readonly maxBatchEntries: number;
  readonly maxBatchBytes: number;
  /**
   * How many indexes to skip after a failover. It must exceed the number of entries that a failover can lose, and stay
   * below the window in which the state machine deduplicates retried commands.
   */
  readonly skippedIndexes: number;
  /** How long `stop` waits for pending proposals. */
  readonly stopMs: number;
}

export const defaultTiming: DatabaseLogTiming = {
  heartbeatMs: 500,
  leaseMs: 3_000,
  reconnectMs: 50,
  hangMs: 500,
  pollIntervalMs: 150,
  gatherMs: 4,
  paceMs: 5,
  retentionMs: 60_000,
};

export const defaultLimits: DatabaseLogLimits = {
  maxEntryBytes: 5 * 1024 ** 2,
  maxPending: 4096,
  maxPendingBytes: 64 * 1024 ** 2,
  maxBatchEntries: 1024,
  maxBatchBytes: 1024 ** 2,
  skippedIndexes: 4_096,
  stopMs: 3_000,
};

/** Used when a caller sets no deadline. */
export const defaultTimeoutMs = 10_000;
