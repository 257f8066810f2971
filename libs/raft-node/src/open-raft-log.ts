import { configuration as noMembers } from '@config-guardian/raft';
import { randomBytes } from 'node:crypto';
import { type Clock, systemClock } from './clock';
import type { FileSystem } from './disk/file-system';
import { RealFileSystem } from './disk/real-file-system';
import { DEFAULT_LIMITS, type LogLimits } from './driver/limits';
import type { ObserveWrite } from './driver/log-writer';
import type { Timing } from './driver/running-member';
import { type DurableLog, InlineLog, type OpenLogOptions } from './durable-log';
import { encodeConfiguration } from './entry-codec';
import type { InitialLog } from './formation/formation-plan';
import { LogMismatch } from './log-mismatch';
import { LogThread } from './log-thread';
import { RaftLog } from './raft-log';
import type { Transport } from './transport/transport';
import { DEFAULT_WAL_OPTIONS, type WalOptions, WriteAheadLog } from './wal/write-ahead-log';

export interface RaftLogOptions {
  /** The log's directory. No other process may have it open. */
  readonly directory: string;
  readonly nodeId: string;
  /** How to create the log if it does not exist. If unset, a missing log is an error. */
  readonly initialLog?: InitialLog;
  /**
   * The connection to the other members. The caller starts and closes it, sets its peers, and passes incoming traffic
   * to `handlers`. Not needed for a single node.
   */
  readonly transport?: Pick<Transport, 'send' | 'request'>;
  /** The directory for snapshots being sent or received, on a real disk. If unset, this node does neither. */
  readonly snapshotsDirectory?: string;
  /**
   * Called once if the log can no longer be trusted (a disk error, or the consumer threw). The process must then exit.
   */
  readonly onFatal: (error: Error) => void;
  readonly onWarning?: (message: string) => void;
  /**
   * Called before entries are written. The function that it returns is called when they are durable. Neither may throw.
   */
  readonly observeWrite?: ObserveWrite;
  /** Replaces the real file system. The log then runs on the calling thread. */
  readonly fileSystem?: FileSystem;
  readonly limits?: Partial<LogLimits & WalOptions>;
  readonly timing?: Partial<Timing>;
  readonly clock?: Clock;
  /** Returns a uniform random number in [0, 1). */
  readonly random?: () => number;
}

const DEFAULT_TIMING: Timing = { heartbeatMs: 100, electionMs: 1000 };

export function logExists(directory: string, fileSystem: FileSystem = new RealFileSystem()): boolean {
  return WriteAheadLog.exists(fileSystem, directory);
}

/**
 * Opens or creates a member's log. Rejects with DirectoryInUse, LogDamaged or LogMismatch, whose messages say what to
 * do. Call `start` next.
 */
export async function openRaftLog<Result>(options: RaftLogOptions): Promise<RaftLog<Result>> {
  const { directory, onFatal, onWarning = () => undefined, transport, snapshotsDirectory, observeWrite } = options;
  const fileSystem = options.fileSystem ?? new RealFileSystem();
  fileSystem.makeDirectory(directory);
  const unlock = await fileSystem.lock(directory);
  try {
    const log = await openLog(options, fileSystem);
    const { clock = systemClock, random = secureRandom } = options;
    const limits = { ...DEFAULT_LIMITS, ...options.limits };
    const timing = { ...DEFAULT_TIMING, ...options.timing };
    return new RaftLog<Result>({
      log,
      unlock,
      limits,
      timing,
      clock,
      random,
      transport,
      snapshotsDirectory,
      observeWrite,
      onFatal,
      onWarning,
    });
  } catch (error) {
    unlock();
    throw error;
  }
}

async function openLog(options: RaftLogOptions, fileSystem: FileSystem): Promise<DurableLog> {
  const { directory, nodeId, initialLog, limits } = options;
  if (initialLog === undefined && !WriteAheadLog.exists(fileSystem, directory)) {
    throw new LogMismatch(`There is no log in ${directory}, and no initial configuration to create one from.`);
  }
  const startIndex = initialLog?.startIndex ?? 0;
  const openOptions: OpenLogOptions = {
    directory,
    identity: initialLog?.identity ?? { clusterId: '', nodeId, incarnation: '' },
    startIndex,
    configuration: { index: startIndex, data: encodeConfiguration(initialLog?.configuration ?? noMembers([])) },
    options: { ...DEFAULT_WAL_OPTIONS, ...limits },
  };
  const useWorkerThread = options.fileSystem === undefined && LogThread.isAvailable();
  const log = useWorkerThread ? await LogThread.open(openOptions) : new InlineLog(fileSystem, openOptions);
  const { identity } = log.opened;
  if (identity.nodeId === nodeId) return log;
  await log.close();
  throw new LogMismatch(
    `The log in ${directory} belongs to node ${identity.nodeId}, not to ${nodeId}. Set NODE_ID=${identity.nodeId}, or use another DATA_DIR.`,
  );
}

function secureRandom(): number {
  return randomBytes(6).readUIntBE(0, 6) / 2 ** 48;
}
