import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { FileSystem } from '../src/disk/file-system';
import { RealFileSystem } from '../src/disk/real-file-system';
import { SimulatedDisk } from '../src/disk/simulated-disk';
import type { LogEntry, LogIdentity } from '../src/wal/record';
import { type WalOptions, WriteAheadLog } from '../src/wal/write-ahead-log';

export const IDENTITY: LogIdentity = { clusterId: 'cluster-1', nodeId: 'node-1', incarnation: 'life-1' };
export const SMALL_WAL_OPTIONS: WalOptions = { segmentBytes: 4096, frameBytes: 1024 };
export const DIRECTORY = '/log';

export function anEntry(
  index: number,
  term = 1,
  data: string | Uint8Array = `entry ${index} of term ${term}`,
): LogEntry {
  return { index, term, kind: 'command', data: typeof data === 'string' ? Buffer.from(data) : data };
}

export function entriesFrom(first: number, count: number, term = 1): LogEntry[] {
  return Array.from({ length: count }, (_, position) => anEntry(first + position, term));
}

export interface SimulatedLog {
  readonly disk: SimulatedDisk;
  readonly log: WriteAheadLog;
  reopen(): WriteAheadLog;
}

export function aSimulatedLog(seed = 1, options: WalOptions = SMALL_WAL_OPTIONS): SimulatedLog {
  const disk = new SimulatedDisk({ seed });
  const log = WriteAheadLog.create(disk, DIRECTORY, IDENTITY, options);
  return {
    disk,
    log,
    reopen: () => {
      disk.kill();
      return WriteAheadLog.open(disk, DIRECTORY, options);
    },
  };
}

export function aTemporaryDirectory(): { readonly directory: string; remove(): void } {
  const parent = mkdtempSync(join(tmpdir(), 'raft-node-'));
  return { directory: join(parent, 'log'), remove: () => rmSync(parent, { recursive: true, force: true }) };
}

/** The file systems that the log is tested on. */
export const DISKS: readonly (readonly [
  string,
  () => { fileSystem: FileSystem; directory: string; remove(): void },
])[] = [
  ['the real file system', () => ({ fileSystem: new RealFileSystem(), ...aTemporaryDirectory() })],
  [
    'a simulated disk',
    () => ({ fileSystem: new SimulatedDisk({ seed: 1 }), directory: DIRECTORY, remove: () => undefined }),
  ],
];

/** Converts entries to plain objects with string data, for comparisons. */
export function toComparable(
  entries: Iterable<LogEntry>,
): { index: number; term: number; kind: string; data: string }[] {
  return [...entries].map(({ index, term, kind, data }) => ({
    index,
    term,
    kind,
    data: Buffer.from(data).toString('latin1'),
  }));
}
