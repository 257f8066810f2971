import {
  type Configuration,
  type Entry,
  entrySize,
  type InitialState,
  type LogStorage,
  MemoryStorage,
  type Position,
  type Ready,
  type Snapshot,
} from '@config-guardian/raft';

const noData = new Uint8Array(0);
/** The factor by which the log may exceed its limits before it is compacted. */
const COMPACTION_SLACK = 17 / 16;
const SCAN_CHUNK_ENTRIES = 1024;

export interface CacheLimits {
  readonly keptEntries: number;
  readonly keptBytes: number;
}

/**
 * An in-memory copy of all retained log entries, with their total size. The write-ahead log has the same entries on
 * disk.
 */
export class LogCache implements LogStorage {
  private readonly memory: MemoryStorage;
  /** Returns a snapshot for a member that needs one. */
  snapshotProvider: () => Snapshot | null = () => null;
  bytes = 0;
  /** The size of the entries that the consumer has not applied yet. */
  unappliedBytes = 0;

  constructor(configuration: Configuration) {
    this.memory = new MemoryStorage(configuration);
  }

  /** Makes the log start after `base`. Only for startup. */
  beginAfter(base: Position, configuration: Configuration): void {
    if (base.index > 0) this.memory.install({ ...base, configuration, data: noData });
  }

  /**
   * Sets the initial state: the term, the vote, the consumer's applied index as `commit`, and the consumer's
   * configuration.
   */
  boot(
    hardState: InitialState['hardState'],
    appliedConfiguration: Position & { readonly configuration: Configuration },
  ): void {
    this.memory.keepSnapshot({ ...appliedConfiguration, data: noData });
    this.memory.setHardState(hardState);
    const { commit: applied } = hardState;
    if (applied >= this.firstIndex()) this.onApplied(this.entries(this.firstIndex(), applied + 1, Infinity));
  }

  initialState(): InitialState {
    return this.memory.initialState();
  }

  firstIndex(): number {
    return this.memory.firstIndex();
  }

  lastIndex(): number {
    return this.memory.lastIndex();
  }

  term(index: number): number | undefined {
    return this.memory.term(index);
  }

  entries(lo: number, hi: number, maxSize: number): readonly Entry[] {
    return this.memory.entries(lo, hi, maxSize);
  }

  snapshot(): Snapshot | null {
    return this.snapshotProvider();
  }

  /** Called when one of the core's writes is durable. */
  onWritten({ hardState, entries }: Pick<Ready, 'hardState' | 'entries'>): void {
    if (hardState !== null) this.memory.setHardState(hardState);
    const first = entries[0]?.index;
    if (first === undefined) return;
    const end = this.lastIndex() + 1;
    if (first < end) this.adjustByteCounts(this.memory.entries(first, end, Infinity), -1);
    this.memory.append(entries);
    this.adjustByteCounts(entries, 1);
  }

  onInstalled(snapshot: Snapshot): void {
    this.memory.install({ ...snapshot, data: noData });
    this.bytes = totalSize(this.memory.entries(this.firstIndex(), this.lastIndex() + 1, Infinity));
    this.unappliedBytes = this.bytes;
  }

  onApplied(entries: readonly Entry[]): void {
    this.unappliedBytes -= totalSize(entries);
  }

  /**
   * Returns the index up to which the log should be compacted, at most `upTo`, or undefined if no compaction is due.
   * The log may exceed its limits by 1/16 first, because each compaction copies all remaining entries.
   */
  compactionIndex({ keptEntries, keptBytes }: CacheLimits, upTo: number): number | undefined {
    const [first, last] = [this.firstIndex(), Math.min(upTo, this.lastIndex())];
    const isOverLimit =
      this.lastIndex() - first + 1 > keptEntries * COMPACTION_SLACK || this.bytes > keptBytes * COMPACTION_SLACK;
    if (!isOverLimit || last < first) return undefined;
    let [index, bytes] = [first - 1, this.bytes];
    while (index < last) {
      for (const entry of this.memory.entries(index + 1, Math.min(index + SCAN_CHUNK_ENTRIES, last) + 1, Infinity)) {
        if (this.lastIndex() - index <= keptEntries && bytes <= keptBytes) return index < first ? undefined : index;
        index = entry.index;
        bytes -= entrySize(entry);
      }
    }
    return index;
  }

  /**
   * Discards all entries up to `index`. `applied` holds the consumer's applied position, which is at least `index`,
   * and the configuration at that position.
   */
  compact(index: number, applied: Position & { readonly configuration: Configuration }): void {
    this.bytes -= totalSize(this.memory.entries(this.firstIndex(), index + 1, Infinity));
    this.memory.keepSnapshot({ ...applied, data: noData });
    this.memory.compact(index);
  }

  /** Updates both totals, because entries that are being written or overwritten have never been applied. */
  private adjustByteCounts(entries: readonly Entry[], sign: 1 | -1): void {
    const delta = sign * totalSize(entries);
    this.bytes += delta;
    this.unappliedBytes += delta;
  }
}

export function totalSize(entries: readonly Entry[]): number {
  return entries.reduce((sum, entry) => sum + entrySize(entry), 0);
}
