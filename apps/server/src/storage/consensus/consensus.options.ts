import type { RaftLogOptions } from '@config-guardian/raft-node';
import type { ConsensusEngine } from '../../common/settings/consensus-settings';
import type { CommandRegistry } from './command.registry';

/** The settings that a node needs to participate in consensus. Injected by the composition root. */
export interface ConsensusOptions {
  readonly nodeId: string;
  /** Where the log is stored: on each node's disk, or in a shared database. */
  readonly engine?: ConsensusEngine;
  /** The tables, commands and rules of all features. */
  readonly registry: CommandRegistry;
  /** The directory that holds the log. */
  readonly logDirectory: string;
  /** Where snapshots are stored during a transfer. If unset, this node neither sends nor receives snapshots. */
  readonly snapshotsDirectory?: string;
  /** The memory budget of the state. By default, it is derived from the heap limit. */
  readonly maxStateBytes?: number | null;
  /** Exits the process, because the state or the disk can no longer be trusted. */
  readonly onFatal: (error: Error) => void;
  /** The leader's heartbeat interval and the election timeout. */
  readonly timing?: RaftLogOptions['timing'];
  /** Lets tests replace the log's file system and queue limits, to simulate a hung disk or a full queue. */
  readonly log?: Pick<RaftLogOptions, 'fileSystem' | 'limits'>;
}

export const CONSENSUS_OPTIONS = Symbol('consensus options');
