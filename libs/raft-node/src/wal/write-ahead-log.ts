import type { FileSystem } from '../disk/file-system';
import { checksumOf, encodeFrame, FRAME_HEADER_BYTES, frameSize, readFrame } from './frame';
import { LogPoisoned, LogDamaged } from './log-damage';
import { LogState } from './log-state';
import { PendingBatches, splitBySize } from './pending-batches';
import type { Configuration, HardState, LogEntry, LogIdentity, LogRecord, SnapshotMark } from './record';
import { decodeRecords, encodeEntries, encodeRecord } from './record-codec';
import { recover, type RecoveredLog } from './recovery';
import { createSegment, removeDrafts, type Segment, segmentSequences } from './segment';
import type { Extent } from './log-positions';

export interface WalOptions {
  /** The size of a segment file. A larger batch gets a file that is large enough for it. */
  readonly segmentBytes: number;
  /** A batch that grows beyond this size is written and synced as several frames. */
  readonly frameBytes: number;
}

export const DEFAULT_WAL_OPTIONS: WalOptions = { segmentBytes: 16 << 20, frameBytes: 4 << 20 };

/**
 * The write-ahead log. It is synchronous and uses no clock or timer. `append` only buffers; `sync` writes everything
 * buffered and makes it durable. The getters reflect only durable state. After an error in `sync`, `seal` or `compact`,
 * every write throws LogPoisoned and the process must exit.
 *
 * The log is a sequence of files, the segments. Each batch of records is written and synced as one frame (frame.ts),
 * which names the checksum of the previous frame. An extent is a run of frames with consecutive entries.
 */
export class WriteAheadLog {
  private readonly pending: PendingBatches;
  private poisonError: LogPoisoned | undefined;
  private readonly state: LogState;
  private readonly segments: Segment[];
  private endOffset: number;
  private lastChecksum: number;
  private lastBatch: number;
  readonly identity: LogIdentity;
  readonly tornBytes: number;

  private constructor(
    private readonly fileSystem: FileSystem,
    private readonly directory: string,
    private readonly options: WalOptions,
    recovered: RecoveredLog,
  ) {
    ({
      state: this.state,
      segments: this.segments,
      endOffset: this.endOffset,
      lastChecksum: this.lastChecksum,
      lastBatch: this.lastBatch,
    } = recovered);
    ({ identity: this.identity, tornBytes: this.tornBytes } = recovered);
    this.pending = new PendingBatches(options.frameBytes);
  }

  static exists(fileSystem: FileSystem, directory: string): boolean {
    return segmentSequences(fileSystem, directory).length > 0;
  }

  /** Creates an empty log whose first entry will follow `startIndex`. */
  static create(
    fileSystem: FileSystem,
    directory: string,
    identity: LogIdentity,
    options = DEFAULT_WAL_OPTIONS,
    startIndex = 0,
  ): WriteAheadLog {
    if (WriteAheadLog.exists(fileSystem, directory)) throw new Error(`A log already exists in ${directory}.`);
    fileSystem.makeDirectory(directory);
    removeDrafts(fileSystem, directory);
    const start = { identity, sequence: 1, firstIndex: startIndex + 1, previousTerm: 0 };
    const state = new LogState(start);
    const common = { bytes: options.segmentBytes, batch: 0, previous: 0, header: state.encodeSegmentHeader(start) };
    const { segment, end, checksum } = createSegment(fileSystem, directory, { ...start, ...common });
    return new WriteAheadLog(fileSystem, directory, options, {
      identity,
      state,
      segments: [segment],
      endOffset: end,
      lastChecksum: checksum,
      lastBatch: 0,
      tornBytes: 0,
    });
  }

  /** Opens and recovers the log. Throws LogDamaged for any corruption other than an incomplete last batch. */
  static open(fileSystem: FileSystem, directory: string, options = DEFAULT_WAL_OPTIONS): WriteAheadLog {
    return new WriteAheadLog(fileSystem, directory, options, recover(fileSystem, directory));
  }

  get hardState(): HardState {
    return this.state.hardState;
  }

  get configuration(): Configuration | null {
    return this.state.configuration;
  }

  /** A snapshot whose installation has not finished. The next startup completes it if the database has the snapshot. */
  get installing(): SnapshotMark | null {
    return this.state.installing;
  }

  get firstIndex(): number {
    return this.state.positions.firstIndex;
  }

  get lastIndex(): number {
    return this.state.positions.lastIndex;
  }

  /**
   * Returns the term of an entry in the log, or of the one just before the first. Returns undefined for any other
   * index.
   */
  termAt(index: number): number | undefined {
    return this.state.positions.termAt(index);
  }

  /**
   * Buffers a hard state and entries, which replace everything from the first entry's index onward. Returns the number
   * of the batch that will contain them.
   */
  append(entries: readonly LogEntry[], hardState?: HardState): number {
    if (hardState !== undefined) this.bufferRecord({ type: 'hard-state', ...hardState });
    for (const part of splitBySize(entries, this.options.frameBytes)) {
      this.appendEncoded([encodeEntries(part)], part[0]!.index, part.at(-1)!.index);
    }
    return this.lastBatch + this.pending.count;
  }

  /**
   * Like `append`, for entries that are already encoded. `parts` must contain `firstIndex` to `lastIndex`, in order.
   */
  appendEncoded(parts: readonly Uint8Array[], firstIndex: number, lastIndex: number): number {
    if (this.poisonError !== undefined) throw this.poisonError;
    const last = this.pending.lastIndex ?? this.lastIndex;
    if (firstIndex < this.firstIndex || firstIndex > last + 1) {
      throw new RangeError(
        `Entry ${firstIndex} does not continue a log that has entries ${this.firstIndex} to ${last}.`,
      );
    }
    this.pending.addEntries(parts, firstIndex, lastIndex);
    return this.lastBatch + this.pending.count;
  }

  /** Buffers the membership that takes effect at `configuration.index`. */
  recordConfiguration(configuration: Configuration): number {
    return this.bufferRecord({ type: 'configuration', ...configuration });
  }

  /** Buffers a record saying that a snapshot is about to be installed. */
  beginInstall(mark: SnapshotMark): number {
    return this.bufferRecord({ type: 'installing', ...mark });
  }

  /**
   * Durably records that the snapshot is installed. Entries after `index` are kept if the log contains the entry at
   * `index`.
   */
  endInstall(index: number, term: number): number {
    this.sync();
    this.bufferRecord({ type: 'installed', index, term, keepsSuffix: this.termAt(index) === term });
    return this.sync();
  }

  /** Writes everything buffered and makes it durable. Returns the number of the last durable batch. */
  sync(): number {
    this.poisonOnError(() => {
      for (const parts of this.pending.drain()) this.write(parts);
    });
    return this.lastBatch;
  }

  /** Reads entries starting at `from`: as many as fit in `maxBytes`, but at least one. */
  read(from: number, maxBytes: number): LogEntry[] {
    if (from < this.firstIndex)
      throw new RangeError(`Entry ${from} is no longer in the log, which starts at ${this.firstIndex}.`);
    const result: LogEntry[] = [];
    let bytes = 0;
    for (const extent of this.state.positions.extentsFrom(from)) {
      for (const entry of entriesIn(extent)) {
        if (entry.index < from) continue;
        bytes += entry.data.byteLength;
        if (result.length > 0 && bytes > maxBytes) return result;
        result.push(entry);
      }
    }
    return result;
  }

  /** Streams the entries from `from` to `to` inclusive, keeping one extent of about 64 KiB in memory at a time. */
  *entries(from: number, to: number): Generator<LogEntry> {
    for (const extent of this.state.positions.extentsFrom(from)) {
      for (const entry of entriesIn(extent)) {
        if (entry.index > to) return;
        if (entry.index >= from) yield entry;
      }
    }
  }

  /**
   * Stops writing to the segments that hold entries up to `index`. Returns the index to `compact` to in order to remove
   * them all, or null if there are none.
   */
  seal(index: number): number | null {
    // The number of segments to remove. If the active one is among them, a new one must take its place.
    const count = this.segments.findLastIndex(({ lowestIndex = Infinity }) => lowestIndex <= index) + 1;
    if (count === 0) return null;
    if (count === this.segments.length) this.poisonOnError(() => this.startNextSegment(0));
    // `compact` removes a segment once it reaches the index before the next one. After an overwrite, those indexes need
    // not increase, so take the highest.
    return Math.max(...this.segments.slice(1, count + 1).map(({ firstIndex }) => firstIndex - 1));
  }

  /**
   * Removes the segments that have no entries after `index`. That entry must be committed, so that nothing up to it is
   * overwritten later.
   */
  compact(index: number): void {
    const limit = Math.min(index, this.lastIndex);
    this.poisonOnError(() => {
      while (this.segments[1] !== undefined && this.segments[1].firstIndex - 1 <= limit) {
        const [oldest] = this.segments.splice(0, 1) as [Segment];
        this.state.dropBefore(this.segments[0]!.firstIndex);
        oldest.file.close();
        this.fileSystem.remove(oldest.path);
        // Sync after each removal, oldest first, so that a crash cannot leave a gap between segments.
        this.fileSystem.syncDirectory(this.directory);
      }
    });
  }

  close(): void {
    for (const segment of this.segments) segment.file.close();
    this.poisonError ??= new LogPoisoned('it is closed');
  }

  private bufferRecord(record: LogRecord): number {
    if (this.poisonError !== undefined) throw this.poisonError;
    this.pending.add([encodeRecord(record)]);
    return this.lastBatch + this.pending.count;
  }

  private write(parts: readonly Uint8Array[]): void {
    const size = frameSize(parts.reduce((sum, part) => sum + part.byteLength, 0));
    if (this.endOffset + size > this.segments.at(-1)!.file.size) this.startNextSegment(size);
    const active = this.segments.at(-1)!;
    const frame = encodeFrame('batch', this.lastBatch + 1, this.lastChecksum, parts);
    active.file.writeAt(this.endOffset, frame);
    active.file.sync();
    const location = { segment: active, start: this.endOffset, end: this.endOffset + frame.length };
    // The state is updated from the written bytes, as in recovery. Byte 4 of the header holds the payload length.
    const payload = frame.subarray(FRAME_HEADER_BYTES, FRAME_HEADER_BYTES + frame.readUInt32LE(4));
    for (const record of decodeRecords(payload)) this.state.apply(record, location);
    this.lastBatch += 1;
    this.endOffset = location.end;
    this.lastChecksum = checksumOf(frame);
  }

  private startNextSegment(frameBytes: number): void {
    const { lastIndex } = this;
    const previousTerm = this.termAt(lastIndex) ?? 0;
    const start = {
      identity: this.identity,
      sequence: this.segments.at(-1)!.sequence + 1,
      firstIndex: lastIndex + 1,
      previousTerm,
    };
    const header = this.state.encodeSegmentHeader(start);
    const headerBytes = frameSize(header.reduce((sum, part) => sum + part.byteLength, 0));
    const bytes = Math.max(this.options.segmentBytes, headerBytes + frameBytes);
    const created = createSegment(this.fileSystem, this.directory, {
      ...start,
      header,
      bytes,
      batch: this.lastBatch,
      previous: this.lastChecksum,
    });
    this.segments.push(created.segment);
    this.endOffset = created.end;
    this.lastChecksum = created.checksum;
  }

  private poisonOnError(work: () => void): void {
    if (this.poisonError !== undefined) throw this.poisonError;
    try {
      work();
    } catch (error) {
      this.poisonError = new LogPoisoned(error);
      throw this.poisonError;
    }
  }
}

/** Yields an extent's entries in order, verifying their checksums again as they are read. */
export function* entriesIn(extent: Readonly<Extent>): Generator<LogEntry> {
  const bytes = extent.segment.file.readAt(extent.start, extent.end - extent.start);
  for (let offset = 0; offset < bytes.length;) {
    const frame = readFrame(bytes, offset);
    if (typeof frame === 'string')
      throw new LogDamaged(
        extent.segment.path,
        extent.start + offset,
        'the frame has been corrupted since it was written',
      );
    for (const record of decodeRecords(frame.payload)) {
      if (record.type === 'entry' && record.index >= extent.firstIndex && record.index <= extent.lastIndex)
        yield record;
    }
    offset = frame.end;
  }
}
