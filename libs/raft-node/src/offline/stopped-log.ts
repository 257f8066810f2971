import type { Position } from '@config-guardian/raft';
import type { FileSystem } from '../disk/file-system';
import { RealFileSystem } from '../disk/real-file-system';
import { toCommittedEntry } from '../driver/apply-queue';
import { fromLogEntry } from '../entry-codec';
import type { CommittedEntry } from '../replicated-log';
import type { LogEntry, LogIdentity } from '../wal/record';
import { DEFAULT_WAL_OPTIONS, WriteAheadLog } from '../wal/write-ahead-log';

/** Reads the log of a stopped node, and prevents the node from starting while it is open. */
export class StoppedLog {
  private constructor(
    private readonly log: WriteAheadLog,
    private readonly unlock: () => void,
  ) {}

  /** Rejects with DirectoryInUse if a node has the log open, or with LogDamaged. */
  static async open(directory: string, fileSystem: FileSystem = new RealFileSystem()): Promise<StoppedLog> {
    const unlock = await fileSystem.lock(directory);
    try {
      return new StoppedLog(WriteAheadLog.open(fileSystem, directory, DEFAULT_WAL_OPTIONS), unlock);
    } catch (error) {
      unlock();
      throw error;
    }
  }

  get identity(): LogIdentity {
    return this.log.identity;
  }

  get firstIndex(): number {
    return this.log.firstIndex;
  }

  get lastIndex(): number {
    return this.log.lastIndex;
  }

  /** The index of a snapshot whose installation did not finish. */
  get installingIndex(): number | null {
    return this.log.installing?.index ?? null;
  }

  /** The JSON of the log's initial configuration, or of the one from its last snapshot. Empty if there is none. */
  get membership(): string {
    return Buffer.from(this.log.configuration?.data ?? []).toString();
  }

  /** The highest term that this member has seen. */
  get term(): number {
    return this.log.hardState.term;
  }

  /**
   * Yields the entries after this position. Yields none if the log has a different entry there, because its history has
   * then diverged.
   */
  *entriesAfter({ index, term }: Position): Generator<LogEntry> {
    if (this.log.termAt(index) === term) yield* this.log.entries(index + 1, this.lastIndex);
  }

  close(): void {
    this.log.close();
    this.unlock();
  }
}

/** Converts a stored entry to the form that a consumer receives. */
export const asCommitted = (entry: LogEntry): CommittedEntry => toCommittedEntry(fromLogEntry(entry));
