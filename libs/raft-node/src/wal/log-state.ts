import { type FrameLocation, LogPositions } from './log-positions';
import type { Configuration, HardState, InstalledSnapshot, LogRecord, SegmentStart, SnapshotMark } from './record';
import { encodeRecord } from './record-codec';

/**
 * The state that results from a sequence of records. The same code applies them during recovery and during normal
 * writes.
 */
export class LogState {
  hardState: HardState = { term: 0, vote: null };
  /** A snapshot whose installation has not finished. */
  installing: SnapshotMark | null = null;
  readonly positions: LogPositions;
  private configurations: Configuration[] = [];

  constructor(start: Pick<SegmentStart, 'firstIndex' | 'previousTerm'>) {
    this.positions = new LogPositions(start.firstIndex, start.previousTerm);
  }

  /** The latest configuration that has not been overwritten. */
  get configuration(): Configuration | null {
    return this.configurations.at(-1) ?? null;
  }

  apply(record: LogRecord, location: FrameLocation): void {
    switch (record.type) {
      case 'entry':
        location.segment.lowestIndex = Math.min(location.segment.lowestIndex ?? Infinity, record.index);
        if (record.index <= this.positions.lastIndex) this.dropConfigurationsFrom(record.index);
        return this.positions.add(record.index, record.term, location);
      case 'hard-state':
        this.hardState = { term: record.term, vote: record.vote };
        return;
      case 'configuration':
        this.dropConfigurationsFrom(record.index);
        this.configurations.push({ index: record.index, data: Uint8Array.from(record.data) });
        return;
      case 'installing':
        this.installing = {
          index: record.index,
          term: record.term,
          configuration: Uint8Array.from(record.configuration),
        };
        return;
      case 'installed':
        return this.install(record);
      case 'segment':
        throw new RangeError('found a segment header inside a batch');
      default:
        record satisfies never;
    }
  }

  /** Encodes the state for the start of a segment, so that earlier segments can be deleted. */
  encodeSegmentHeader(start: SegmentStart): Uint8Array[] {
    const records: LogRecord[] = [
      { type: 'segment', ...start },
      { type: 'hard-state', ...this.hardState },
    ];
    for (const configuration of this.configurations) records.push({ type: 'configuration', ...configuration });
    if (this.installing !== null) records.push({ type: 'installing', ...this.installing });
    return records.map(encodeRecord);
  }

  dropBefore(index: number): void {
    this.positions.dropBefore(index);
    while (this.configurations[1] !== undefined && this.configurations[1].index < index) this.configurations.shift();
  }

  /**
   * Keeps the entries that follow the snapshot if the log contains its last entry (Raft section 7). Otherwise discards
   * the whole log.
   */
  private install({ index, term, keepsSuffix }: InstalledSnapshot): void {
    const mark = this.installing;
    this.installing = null;
    if (keepsSuffix) return this.dropBefore(index + 1);
    // Happens only during recovery: the log has since been compacted past this snapshot, so it only needs to be
    // emptied.
    if (index < this.positions.firstIndex - 1) this.positions.truncateFrom(index + 1);
    else this.positions.restartAt(index + 1, term);
    this.configurations = mark === null ? [] : [{ index, data: mark.configuration }];
  }

  private dropConfigurationsFrom(index: number): void {
    while ((this.configurations.at(-1)?.index ?? -1) >= index) this.configurations.pop();
  }
}
