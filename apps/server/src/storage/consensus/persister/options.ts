import { type Clock, systemClock } from '@config-guardian/raft-node';
import type { DatabaseSession } from '../../database/database-session';

export interface PersisterLog {
  warn(message: string): void;
  error(message: string): void;
}

export interface WrittenBatch {
  /** The batch contains the entries after index `from`, up to and including `to`. */
  readonly from: number;
  readonly to: number;
  /** From `performance.now()`. */
  readonly startedAt: number;
  readonly durable: boolean;
}

export interface PersisterOptions {
  /** The length of the exactly-once window, in log indexes. */
  readonly windowLength: number;
  /** Above these limits, `ready` applies backpressure to the log. Rows count until a synchronous commit covers them. */
  readonly maxPendingRows: number;
  readonly maxPendingBytes: number;
  /** A database that has accepted no writes for this long is considered unavailable. */
  readonly blockedAfterMs: number;
  /** Size limits for one transaction. A transaction always contains at least one group of applied entries. */
  readonly maxBatchRows: number;
  readonly maxBatchBytes: number;
  /**
   * How long a batch may accumulate. It is sent earlier if a caller is waiting for its rows, or once it has
   * `batchTargetEntries` entries.
   */
  readonly batchDelayMs: number;
  readonly batchTargetEntries: number;
  /** The maximum time from a commit to the next synchronous commit. */
  readonly syncIntervalMs: number;
  /** Backoff while the database is unavailable. The delay doubles on each attempt, and half of it is random jitter. */
  readonly initialBackoffMs: number;
  readonly maxBackoffMs: number;
  /** How many times in a row a reachable server may reject the same batch before this node gives up. */
  readonly maxRejections: number;
  /** How long `stop` may wait for the database. */
  readonly stopTimeoutMs: number;
  /** Called once if the node's state and its database have diverged, or if the database can never store the state. */
  readonly onFatal: (error: Error) => void;
  /** Called when a synchronous commit covers everything up to this index, so the log may be compacted. */
  readonly onDurable: (index: number) => void;
  /** Called after each commit that contains entries. */
  readonly onBatch: (batch: WrittenBatch) => void;
  readonly log: PersisterLog;
  readonly clock: Pick<Clock, 'monotonic' | 'after'>;
  /** Returns a uniform random number in [0, 1). */
  readonly random: () => number;
  /** Rejects if nothing may be written through this new connection. */
  readonly checkSession?: (session: DatabaseSession) => Promise<void>;
}

/** Unlike the system clock, its timers keep the process alive, because rows may remain to be written at shutdown. */
const clock: PersisterOptions['clock'] = {
  monotonic: () => systemClock.monotonic(),
  after: (ms, work) => {
    const timer = setTimeout(work, ms);
    return () => clearTimeout(timer);
  },
};

export const persisterDefaults = {
  maxPendingRows: 200_000,
  maxPendingBytes: 128 * 1024 ** 2,
  blockedAfterMs: 1_000,
  maxBatchRows: 4_000,
  maxBatchBytes: 8 * 1024 ** 2,
  batchDelayMs: 200,
  batchTargetEntries: 1_000,
  syncIntervalMs: 200,
  initialBackoffMs: 50,
  maxBackoffMs: 5_000,
  maxRejections: 30,
  stopTimeoutMs: 2_000,
  onBatch: (): void => undefined,
  clock,
  random: () => Math.random(),
} as const satisfies Partial<PersisterOptions>;

export interface PersisterStatus {
  /** The index up to which rows are visible to other connections. It can decrease if PostgreSQL crashes. */
  readonly flushedIndex: number;
  /** The highest index that a synchronous commit covers. */
  readonly durableIndex: number;
  /** The number of applied entries that are kept in memory because no synchronous commit covers them yet. */
  readonly pendingEntries: number;
  readonly pendingRows: number;
  readonly pendingBytes: number;
  readonly connected: boolean;
  /** The most recent connection or write error. Null after a successful commit. */
  readonly lastError: string | null;
  /** True if PostgreSQL has reported a full disk since the last successful commit. */
  readonly isDiskFull?: boolean;
}
