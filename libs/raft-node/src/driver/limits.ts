export interface LogLimits {
  /** The maximum size of a proposal, in bytes. */
  readonly maxEntryBytes: number;
  /** One sync covers as many of the core's writes as fit in this size, and always at least one. */
  readonly maxWriteBytes: number;
  /** The maximum number of this node's proposals that have no result yet. Further proposals are rejected. */
  readonly maxPending: number;
  readonly maxPendingBytes: number;
  /**
   * The limit on data that the consumer has not applied yet. Above it, a leader rejects proposals. Above twice the
   * limit, a follower drops appends.
   */
  readonly maxUnappliedBytes: number;
  /**
   * How many entries the log retains after the database has them, so that a lagging member does not need a snapshot.
   */
  readonly keptEntries: number;
  readonly keptBytes: number;
  /** While a snapshot is being sent, the log retains the entries after it, up to this many bytes. */
  readonly snapshotRetainedBytes: number;
  /** How long a purge waits, so that members that are only slightly behind do not need a snapshot. */
  readonly purgeDelayMs: number;
  /** How long `stop` waits for a new leader and for pending proposals. */
  readonly stopMs: number;
}

export const DEFAULT_LIMITS: LogLimits = {
  maxEntryBytes: 5 << 20,
  maxWriteBytes: 8 << 20,
  maxPending: 4096,
  maxPendingBytes: 64 << 20,
  maxUnappliedBytes: 64 << 20,
  keptEntries: 65_536,
  keptBytes: 64 << 20,
  snapshotRetainedBytes: 512 << 20,
  purgeDelayMs: 10_000,
  stopMs: 5_000,
};

/** Used when a caller sets no deadline. */
export const DEFAULT_TIMEOUT_MS = 10_000;
