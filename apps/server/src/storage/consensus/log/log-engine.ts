import type { LogContinuation, LogIdentity, ReplicatedLog } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import type { HashCheckpoints } from '../hashes/hash-checkpoints';
import type { LogClock } from './log-clock';
import type { NodeObservation } from '../observation/node-observation';
import type { NodeState } from '../node-state';
import type { SharedState } from '../shared-database/shared-state';
import type { AppliedEntry } from '../state-machine';

/** The components and callbacks that a node passes to its log engine. */
export interface EngineDependencies {
  /** The highest index that this process has exposed to clients. */
  readonly exposedIndex: number;
  readonly clock: LogClock;
  readonly hashCheckpoints: HashCheckpoints;
  readonly observation: NodeObservation;
  /** Called when a snapshot has replaced the state. */
  readonly onReplaced: (appliedIndex: number) => void;
  /** Called when the log no longer continues from this node's applied index and must be reopened. */
  readonly onBehind: (reason: string) => void;
}

/** This node's log, not yet started, and the state loaded from its database. */
export interface OpenedNode {
  readonly log: ReplicatedLog<AppliedEntry> & { readonly identity: LogIdentity };
  readonly state: NodeState | SharedState;
  /** Call this once the log has started. */
  readonly onStarted: () => void;
}

/** Where the log is stored: on each node's disk, or in a shared database. */
export interface LogEngine {
  open(dataSource: DataSource, dependencies: EngineDependencies, signal: AbortSignal): Promise<OpenedNode>;
  /**
   * Replaces the log and the tables together. Nothing on this node may use them in the meantime. `install` replaces the
   * tables. `lastIndex` is the log's last index at the time the caller decided to replace it.
   */
  replace<Result>(
    dataSource: DataSource,
    newLog: LogContinuation,
    lastIndex: number,
    install: () => Promise<Result>,
  ): Promise<Result>;
}
