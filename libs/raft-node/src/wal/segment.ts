import { join } from 'node:path';
import type { FileSystem, OpenFile } from '../disk/file-system';
import { checksumOf, encodeFrame } from './frame';

/** One preallocated file of the log. */
export interface Segment {
  readonly sequence: number;
  readonly path: string;
  readonly file: OpenFile;
  /** The index of the next entry when the segment was created. All earlier entries are in earlier segments. */
  readonly firstIndex: number;
  /** The lowest index of any entry in the file, even an overwritten one. An overwrite can put it below `firstIndex`. */
  lowestIndex?: number;
}

const SEGMENT_NAME = /^(\d{16})\.wal$/;
const DRAFT_NAME = /\.wal\.draft$/;

export function segmentPath(directory: string, sequence: number): string {
  return join(directory, `${String(sequence).padStart(16, '0')}.wal`);
}

export function segmentSequences(fileSystem: FileSystem, directory: string): number[] {
  const matches = fileSystem.list(directory).map((name) => SEGMENT_NAME.exec(name)?.[1]);
  return matches.flatMap((digits) => (digits === undefined ? [] : [Number(digits)])).sort((a, b) => a - b);
}

/** Removes segments whose creation was interrupted by a crash. Nothing in them was ever acknowledged. */
export function removeDrafts(fileSystem: FileSystem, directory: string): void {
  for (const name of fileSystem.list(directory)) if (DRAFT_NAME.test(name)) fileSystem.remove(join(directory, name));
}

export interface NewSegment {
  readonly sequence: number;
  readonly firstIndex: number;
  /** The file size to preallocate. */
  readonly bytes: number;
  /** The number of the last batch, and the header checksum of the last frame, in the previous segment. */
  readonly batch: number;
  readonly previous: number;
  readonly header: readonly Uint8Array[];
}

/**
 * Creates a segment. The file gets its final name only once its zeroes and header are durable, so a segment is always
 * complete.
 */
export function createSegment(
  fileSystem: FileSystem,
  directory: string,
  start: NewSegment,
): { segment: Segment; end: number; checksum: number } {
  const path = segmentPath(directory, start.sequence);
  const frame = encodeFrame('segment', start.batch, start.previous, start.header);
  const file = fileSystem.create(`${path}.draft`, Math.max(start.bytes, frame.length));
  file.writeAt(0, frame);
  file.sync();
  fileSystem.rename(`${path}.draft`, path);
  fileSystem.syncDirectory(directory);
  const segment = { sequence: start.sequence, path, file, firstIndex: start.firstIndex };
  return { segment, end: frame.length, checksum: checksumOf(frame) };
}
