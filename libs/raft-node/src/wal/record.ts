export interface HardState {
  readonly term: number;
  readonly vote: string | null;
}

export type EntryKind = 'command' | 'no-op' | 'configuration';

export interface LogEntry {
  readonly index: number;
  readonly term: number;
  readonly kind: EntryKind;
  readonly data: Uint8Array;
}

/** The configuration in effect from `index` onward. The log does not interpret its data. */
export interface Configuration {
  readonly index: number;
  readonly data: Uint8Array;
}

/** A snapshot that is being installed. The database will contain the state at `index`. */
export interface SnapshotMark {
  readonly index: number;
  readonly term: number;
  readonly configuration: Uint8Array;
}

export interface InstalledSnapshot {
  readonly index: number;
  readonly term: number;
  /**
   * True if the log contained the entry at this position, in which case later entries are kept. Recorded because a
   * compacted log can no longer tell.
   */
  readonly keepsSuffix: boolean;
}

export interface LogIdentity {
  readonly clusterId: string;
  readonly nodeId: string;
  /** Random for each new data directory, so that a node with a wiped disk is not mistaken for the former member. */
  readonly incarnation: string;
}

export interface SegmentStart {
  readonly identity: LogIdentity;
  readonly sequence: number;
  /** The index of the next entry when the segment was created, and the term of the entry before it. */
  readonly firstIndex: number;
  readonly previousTerm: number;
}

export type LogRecord =
  | ({ readonly type: 'entry' } & LogEntry)
  | ({ readonly type: 'hard-state' } & HardState)
  | ({ readonly type: 'configuration' } & Configuration)
  | ({ readonly type: 'installing' } & SnapshotMark)
  | ({ readonly type: 'installed' } & InstalledSnapshot)
  | ({ readonly type: 'segment' } & SegmentStart);
