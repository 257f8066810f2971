import type { FileSystem } from './disk/file-system';
import type { Configuration, HardState, LogEntry, LogIdentity, SnapshotMark } from './wal/record';
import { type WalOptions, WriteAheadLog } from './wal/write-ahead-log';

/** The state of a log at the time it was opened. */
export interface OpenedLog {
  readonly identity: LogIdentity;
  readonly hardState: HardState;
  readonly configuration: Configuration | null;
  readonly installing: SnapshotMark | null;
  readonly firstIndex: number;
  /** The term of the entry before the first one. */
  readonly previousTerm: number;
  readonly lastIndex: number;
  /** The number of bytes truncated from the end because their batch was never acknowledged. */
  readonly tornBytes: number;
}

/** One step of a write: the term and vote, then entries that replace everything from the first entry's index onward. */
export interface LogWrite {
  readonly hardState: HardState | null;
  readonly entries: readonly LogEntry[];
}

/**
 * An asynchronous interface to the write-ahead log. Calls run in order. After a failed write, all further writes
 * reject.
 */
export interface DurableLog {
  readonly opened: OpenedLog;
  /** Writes the steps in order with a single sync. Resolves when all of them are durable. */
  write(steps: readonly LogWrite[]): Promise<void>;
  /** Records that this snapshot is about to be installed. Resolves when the record is durable. */
  beginInstall(mark: SnapshotMark): Promise<void>;
  /** Records that the snapshot is installed. Later entries are kept if the log contains the snapshot's last entry. */
  endInstall(index: number, term: number): Promise<void>;
  read(from: number, maxBytes: number): Promise<LogEntry[]>;
  /**
   * Stops writing to the files that hold entries up to `index`. Resolves with the index to `compact` to in order to
   * remove them all, or with null if there are none.
   */
  seal(index: number): Promise<number | null>;
  /** Compacts the log up to `index`. Resolves with the first remaining index. */
  compact(index: number): Promise<number>;
  close(): Promise<void>;
}

/** Describes the log to open, or to create if it does not exist. */
export interface OpenLogOptions {
  readonly directory: string;
  /** `identity`, `configuration` and `startIndex` are used only to create a log that does not exist yet. */
  readonly identity: LogIdentity;
  readonly configuration: Configuration;
  /** The index before the log's first entry. */
  readonly startIndex: number;
  readonly options: WalOptions;
}

export function openOrCreate(fileSystem: FileSystem, openOptions: OpenLogOptions): WriteAheadLog {
  const { directory, identity, configuration, startIndex, options } = openOptions;
  if (WriteAheadLog.exists(fileSystem, directory)) return WriteAheadLog.open(fileSystem, directory, options);
  const log = WriteAheadLog.create(fileSystem, directory, identity, options, startIndex);
  log.recordConfiguration(configuration);
  log.sync();
  return log;
}

export function describeLog(log: WriteAheadLog): OpenedLog {
  const { identity, hardState, configuration, installing, firstIndex, lastIndex, tornBytes } = log;
  const previousTerm = log.termAt(firstIndex - 1) ?? 0;
  return { identity, hardState, configuration, installing, firstIndex, previousTerm, lastIndex, tornBytes };
}

/** Runs the log on the calling thread. For simulated disks and tests, where a sync takes no time. */
export class InlineLog implements DurableLog {
  readonly opened: OpenedLog;
  private readonly log: WriteAheadLog;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly fileSystem: FileSystem,
    openOptions: OpenLogOptions,
  ) {
    this.log = openOrCreate(fileSystem, openOptions);
    this.opened = describeLog(this.log);
  }

  write(steps: readonly LogWrite[]): Promise<void> {
    return this.enqueue(() => {
      for (const { entries, hardState } of steps) this.log.append(entries, hardState ?? undefined);
      this.log.sync();
    });
  }

  beginInstall(mark: SnapshotMark): Promise<void> {
    return this.enqueue(() => {
      this.log.beginInstall(mark);
      this.log.sync();
    });
  }

  endInstall(index: number, term: number): Promise<void> {
    return this.enqueue(() => void this.log.endInstall(index, term));
  }

  read(from: number, maxBytes: number): Promise<LogEntry[]> {
    return this.enqueue(() => this.log.read(from, maxBytes));
  }

  seal(index: number): Promise<number | null> {
    return this.enqueue(() => this.log.seal(index));
  }

  compact(index: number): Promise<number> {
    return this.enqueue(() => {
      this.log.compact(index);
      return this.log.firstIndex;
    });
  }

  close(): Promise<void> {
    return this.enqueue(() => this.log.close());
  }

  private enqueue<T>(work: () => T): Promise<T> {
    const result = this.queue.then(async () => {
      await this.fileSystem.waitWhileStalled?.();
      return work();
    });
    this.queue = result.catch(() => undefined);
    return result;
  }
}
