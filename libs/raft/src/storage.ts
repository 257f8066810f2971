import type { Configuration } from './configuration';
import type { Entry, Position } from './entry';
import type { MemberId } from './identity';

/** The state that a member must persist. `commit` is only a hint: losing it costs time, but never safety. */
export interface HardState {
  readonly term: number;
  readonly vote: MemberId | null;
  readonly commit: number;
}

/** The state machine as of (`index`, `term`), with the configuration in effect there. */
export interface Snapshot extends Position {
  readonly configuration: Configuration;
  /** Opaque to the core. Either the state itself, or a reference to data that the driver transfers separately. */
  readonly data: Uint8Array;
}

export interface InitialState {
  readonly hardState: HardState;
  /**
   * The latest configuration that the caller knows from outside the log: the snapshot's, the applied state's, or the
   * cluster's initial one (index 0). The core adds any configurations in the log after `configurationIndex`.
   */
  readonly configuration: Configuration;
  readonly configurationIndex: number;
}

/**
 * The core's read-only view of the durable log. Entries reach the storage through `Ready`, and must be readable here
 * after `markPersisted`. All calls are synchronous. Entries are shared, and are never copied or modified.
 */
export interface LogStorage {
  initialState(): InitialState;
  /** The first available index, which is one past the last compacted index. 1 if the log has never been compacted. */
  firstIndex(): number;
  /** `firstIndex() - 1` for an empty log. */
  lastIndex(): number;
  /** Returns the term at `index`, for indexes from `firstIndex() - 1` to `lastIndex()`, and undefined otherwise. */
  term(index: number): number | undefined;
  /** Returns the entries in [`lo`, `hi`) that fit in `maxSize` bytes, and at least one. */
  entries(lo: number, hi: number, maxSize: number): readonly Entry[];
  /**
   * Returns a snapshot that covers at least `firstIndex() - 1`, or null if none is available yet. The core asks again
   * later.
   */
  snapshot(): Snapshot | null;
}
