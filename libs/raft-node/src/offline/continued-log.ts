import type { Configuration, Position } from '@config-guardian/raft';
import type { FileSystem } from '../disk/file-system';
import { RealFileSystem } from '../disk/real-file-system';
import { writeTimestamp, withHeader } from '../driver/command-header';
import { encodeConfiguration } from '../entry-codec';
import type { LogEntry, LogIdentity } from '../wal/record';
import { DEFAULT_WAL_OPTIONS, WriteAheadLog } from '../wal/write-ahead-log';

/** The start of a log that continues an existing state instead of starting at index 1. */
export interface LogContinuation {
  readonly identity: LogIdentity;
  readonly configuration: Configuration;
  /** The state machine's position. The log starts with the next entry. */
  readonly after: Position;
  /** The entries after that position, in order. */
  readonly entries?: Iterable<LogEntry>;
}

const entriesPerSync = 1_000;

/**
 * Durably writes a log that continues an existing state to an empty directory. Used by offline commands on a stopped
 * node.
 */
export function writeContinuedLog(
  directory: string,
  { identity, configuration, after, entries = [] }: LogContinuation,
  fileSystem: FileSystem = new RealFileSystem(),
): void {
  fileSystem.makeDirectory(directory);
  const log = WriteAheadLog.create(fileSystem, directory, identity, DEFAULT_WAL_OPTIONS);
  try {
    const data = encodeConfiguration(configuration);
    log.recordConfiguration({ index: after.index, data });
    if (after.index > 0) {
      log.beginInstall({ ...after, configuration: data });
      log.endInstall(after.index, after.term);
    }
    let batch: LogEntry[] = [];
    for (const entry of entries) {
      batch.push(entry);
      if (batch.length < entriesPerSync) continue;
      log.append(batch);
      log.sync();
      batch = [];
    }
    log.append(batch, { term: Math.max(after.term, log.hardState.term, batch.at(-1)?.term ?? 0), vote: null });
    log.sync();
  } finally {
    log.close();
  }
}

/**
 * Builds a command entry with timestamp `at` (milliseconds since the epoch), as a leader would. No process waits for
 * its result.
 */
export function commandEntry(position: Position, at: number, command: Uint8Array): LogEntry {
  const data = withHeader(0, 0, command);
  writeTimestamp(data, at);
  return { ...position, kind: 'command', data };
}
