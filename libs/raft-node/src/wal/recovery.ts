import type { FileSystem } from '../disk/file-system';
import { classifyTail, type Frame, readFrame } from './frame';
import { LogDamaged } from './log-damage';
import { LogState } from './log-state';
import type { LogIdentity, LogRecord, SegmentStart } from './record';
import { decodeRecords } from './record-codec';
import { removeDrafts, type Segment, segmentPath, segmentSequences } from './segment';

export interface RecoveredLog {
  readonly identity: LogIdentity;
  readonly state: LogState;
  readonly segments: Segment[];
  /** The offset of the next frame in the last segment. */
  readonly endOffset: number;
  /** The header checksum of the last frame, which the next frame must refer to. */
  readonly lastChecksum: number;
  /** The number of the last batch. */
  readonly lastBatch: number;
  /** The number of bytes truncated from the end because their batch was incomplete and never acknowledged. */
  readonly tornBytes: number;
}

/** Reads the whole log, throws if it is corrupt, truncates an incomplete last batch, and makes the rest durable. */
export function recover(fileSystem: FileSystem, directory: string): RecoveredLog {
  removeDrafts(fileSystem, directory);
  const reader = new SegmentReader();
  const segments: Segment[] = [];
  const sequences = segmentSequences(fileSystem, directory);
  let lastSegment: { bytes: Buffer; tornBytes: number } = { bytes: Buffer.alloc(0), tornBytes: 0 };
  for (const [position, sequence] of sequences.entries()) {
    const path = segmentPath(directory, sequence);
    if (position > 0 && sequence !== sequences[position - 1]! + 1) {
      throw new LogDamaged(segmentPath(directory, sequences[position - 1]! + 1), 0, 'the file is missing');
    }
    const file = fileSystem.open(path);
    const bytes = file.readAt(0, file.size);
    const { segment, tornBytes } = reader.read({ sequence, path, file }, bytes, position === sequences.length - 1);
    segments.push(segment);
    lastSegment = { bytes, tornBytes };
  }
  const { identity, state, lastFrame: frame } = reader;
  const active = segments.at(-1);
  if (identity === undefined || state === undefined || frame === undefined || active === undefined)
    throw new Error(`There is no log in ${directory}.`);
  rewriteTail(active, lastSegment.bytes, frame);
  fileSystem.syncDirectory(directory);
  return {
    identity,
    state,
    segments,
    endOffset: frame.end,
    lastChecksum: frame.checksum,
    lastBatch: frame.batch,
    tornBytes: lastSegment.tornBytes,
  };
}

/**
 * Rewrites and syncs the last batch, with zeroes up to the end of the file, before anything is considered durable. That
 * batch may exist only in the page cache: the previous process may have died between write and sync, or the sync may
 * have failed, after which the kernel does not retry those pages. Earlier batches are safe, because each is written
 * only after the previous one was synced.
 */
function rewriteTail(segment: Segment, bytes: Buffer, lastFrame: Frame): void {
  bytes.fill(0, lastFrame.end);
  segment.file.writeAt(lastFrame.offset, bytes.subarray(lastFrame.offset));
  segment.file.sync();
}

/** Replays segments in order and builds the log's state from their records. */
class SegmentReader {
  identity: LogIdentity | undefined;
  state: LogState | undefined;
  lastFrame: Frame | undefined;

  read(
    segmentFile: Omit<Segment, 'firstIndex'>,
    bytes: Buffer,
    isLast: boolean,
  ): { segment: Segment; tornBytes: number } {
    const header = this.nextFrame(segmentFile.path, bytes, 0);
    if (header === undefined) throw new LogDamaged(segmentFile.path, 0, 'its header is unreadable');
    const segment = this.readHeader(segmentFile, header);
    for (let offset = header.end; ;) {
      const frame = this.nextFrame(segmentFile.path, bytes, offset);
      if (frame === undefined) return { segment, tornBytes: this.checkTail(segmentFile.path, bytes, offset, isLast) };
      if (frame.kind === 'segment')
        throw new LogDamaged(segmentFile.path, offset, 'found a segment header inside a segment');
      const location = { segment, start: frame.offset, end: frame.end };
      forEachRecord(segmentFile.path, frame, (record) => this.state!.apply(record, location));
      offset = frame.end;
    }
  }

  /** Returns the next frame if it is complete. Throws if it does not continue the chain. */
  private nextFrame(path: string, bytes: Buffer, offset: number): Frame | undefined {
    const frame = readFrame(bytes, offset);
    if (typeof frame === 'string') return undefined;
    if (this.lastFrame !== undefined) {
      const expectedBatch = this.lastFrame.batch + (frame.kind === 'batch' ? 1 : 0);
      if (frame.previous !== this.lastFrame.checksum || frame.batch !== expectedBatch) {
        throw new LogDamaged(
          path,
          offset,
          `the frame (batch ${frame.batch}) does not continue batch ${this.lastFrame.batch}: frames are missing, out ` +
            'of order or from another log',
        );
      }
    }
    this.lastFrame = frame;
    return frame;
  }

  private readHeader(segmentFile: Omit<Segment, 'firstIndex'>, header: Frame): Segment {
    let start: SegmentStart | undefined;
    const rest: LogRecord[] = [];
    forEachRecord(segmentFile.path, header, (record) => {
      if (record.type === 'segment') start = record;
      else rest.push(record);
    });
    if (start === undefined || start.sequence !== segmentFile.sequence)
      throw new LogDamaged(segmentFile.path, 0, 'its header does not match its file name');
    const segment = { ...segmentFile, firstIndex: start.firstIndex };
    if (this.state === undefined) {
      this.identity = start.identity;
      this.state = new LogState(start);
      for (const record of rest) this.state.apply(record, { segment, start: 0, end: header.end });
    } else if (!this.followsPreviousSegment(start)) {
      const { lastIndex } = this.state.positions;
      throw new LogDamaged(segmentFile.path, 0, `it starts with entry ${start.firstIndex} after entry ${lastIndex}`);
    }
    return segment;
  }

  /**
   * An overwrite may have truncated the log to an index that was later compacted. If a crash then interrupts the
   * removal of segments, the first remaining segment may start at a higher index than the next one. That is not a gap,
   * because the entries below that index were compacted.
   */
  private followsPreviousSegment(start: SegmentStart): boolean {
    const { firstIndex, lastIndex } = this.state!.positions;
    return start.firstIndex === lastIndex + 1 || (lastIndex < firstIndex && start.firstIndex <= firstIndex);
  }

  /**
   * Returns the number of torn bytes after the last valid frame. A segment is fully synced before the next one is
   * created, so only the last segment may end in a torn batch.
   */
  private checkTail(path: string, bytes: Buffer, offset: number, isLast: boolean): number {
    const tail = classifyTail(bytes, offset);
    if (tail.kind === 'damaged') throw new LogDamaged(path, offset, tail.reason);
    if (tail.kind === 'clean') return 0;
    if (!isLast) throw new LogDamaged(path, offset, 'the frame is invalid but a later segment follows');
    return tail.end - offset;
  }
}

function forEachRecord(path: string, frame: Frame, onRecord: (record: LogRecord) => void): void {
  try {
    for (const record of decodeRecords(frame.payload)) onRecord(record);
  } catch (error) {
    throw new LogDamaged(path, frame.offset, error instanceof Error ? error.message : String(error));
  }
}
