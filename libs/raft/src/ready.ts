import type { Entry } from './entry';
import type { MemberId } from './identity';
import type { Message } from './messages';
import type { HardState, Snapshot } from './storage';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

/** Volatile state for display and routing. It is not persisted. */
export interface SoftState {
  readonly role: Role;
  readonly leader: MemberId | null;
}

/** A read may be served once the state machine has applied `index`. */
export interface ReadState {
  readonly id: number;
  readonly index: number;
}

/**
 * Identifies one write. `index` and `term` are the log's last position when the write was handed out. A receipt
 * acknowledges its own write and all earlier ones, except for entries that have since been overwritten.
 */
export interface StorageReceipt {
  readonly sequence: number;
  readonly index: number;
  readonly term: number;
}

/**
 * Work for the driver. Write `hardState`, `snapshot` and `entries` in that order, and process Readys in order.
 * `messages` may be sent at any time, because the core holds back any that depend on a write until it is durable.
 */
export interface Ready {
  readonly softState: SoftState | null;
  /** Set only if it changed. A change to `commit` alone need not be synced. */
  readonly hardState: HardState | null;
  /** Writing index i discards everything in the storage from i onward. */
  readonly entries: readonly Entry[];
  /** Must be installed into the state machine and the log before any later entry is written. */
  readonly snapshot: Snapshot | null;
  /** False if nothing here needs to be durable before the driver continues. */
  readonly mustSync: boolean;
  /** Pass this to `markPersisted` once all of the above is durable. Null if there is nothing to wait for. */
  readonly receipt: StorageReceipt | null;
  readonly messages: readonly Message[];
  /** Entries that are committed and durable here. Apply them in order, exactly once, then call `markApplied`. */
  readonly committed: readonly Entry[];
  readonly readStates: readonly ReadState[];
  /** Reads that will never be answered, because leadership changed or the leader did not respond. Retry them. */
  readonly abortedReads: readonly number[];
}
