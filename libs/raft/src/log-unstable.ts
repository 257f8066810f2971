import type { Entry } from './entry';
import type { Snapshot } from './storage';

/** Entries are dropped from the front in groups of at least this many, so that each entry is moved only a few times. */
const minTrimCount = 32;

/** A write that was handed to the driver. After it, the durable log ends at `index`. */
interface Write {
  readonly sequence: number;
  index: number;
  readonly snapshot: Snapshot | null;
}

/**
 * The tail of the log that is not known to be durable, and the writes in progress. Entries before `offset` are read
 * from the storage. Entries from `offset` onward are read from here, even if the storage has older ones at those
 * indexes.
 */
export class UnstableLog {
  /** A snapshot that was received and is not yet installed. It replaces everything before `offset`. */
  snapshot: Snapshot | null = null;
  private isSnapshotInProgress = false;
  private entries: Entry[] = [];
  /** The position of index `offset` in `entries`. Dropping from the front advances this instead of moving entries. */
  private head = 0;
  /** The first index not yet handed out to be written. */
  private offsetInProgress: number;
  private writes: Write[] = [];

  constructor(public offset: number) {
    this.offsetInProgress = offset;
  }

  /** The index after the last entry. */
  get next(): number {
    return this.offset + this.entries.length - this.head;
  }

  at(index: number): Entry {
    return this.entries[this.head + index - this.offset]!;
  }

  slice(lo: number, hi: number): Entry[] {
    const from = this.head - this.offset;
    return this.entries.slice(from + lo, from + hi);
  }

  /** Replaces all entries from the first new entry's index onward. */
  append(entries: readonly Entry[]): void {
    const first = entries[0]!.index;
    if (first < this.next) this.truncate(first);
    for (const entry of entries) this.entries.push(entry);
  }

  restore(snapshot: Snapshot): void {
    this.snapshot = snapshot;
    this.isSnapshotInProgress = false;
    this.entries = [];
    this.head = 0;
    this.offset = snapshot.index + 1;
    this.offsetInProgress = this.offset;
    for (const write of this.writes) write.index = Math.min(write.index, snapshot.index);
  }

  hasNextWrite(): boolean {
    return this.offsetInProgress < this.next || (this.snapshot !== null && !this.isSnapshotInProgress);
  }

  /** Returns the entries that have not been handed to the driver yet. */
  nextEntries(): Entry[] {
    return this.slice(this.offsetInProgress, this.next);
  }

  nextSnapshot(): Snapshot | null {
    return this.isSnapshotInProgress ? null : this.snapshot;
  }

  /** Records that all remaining entries were handed to the driver as write `sequence`. */
  acceptInProgress(sequence: number): void {
    this.writes.push({ sequence, index: this.next - 1, snapshot: this.nextSnapshot() });
    this.offsetInProgress = this.next;
    this.isSnapshotInProgress = this.snapshot !== null;
  }

  /**
   * Records that write `sequence` and all earlier ones are durable, and returns the snapshot that they installed, if
   * any. Entries overwritten since a write started do not count, because `truncate` has lowered that write's index. So
   * an old write cannot stand in for a newer write of an entry with the same index and term (the ABA problem).
   */
  markPersisted(sequence: number): Snapshot | null {
    let installed: Snapshot | null = null;
    let stable = this.offset - 1;
    while (this.writes.length > 0 && this.writes[0]!.sequence <= sequence) {
      const write = this.writes.shift()!;
      stable = Math.max(stable, write.index);
      installed = write.snapshot ?? installed;
    }
    if (installed !== null && installed === this.snapshot) this.snapshot = null;
    if (this.snapshot === null) this.dropUpTo(stable);
    return installed;
  }

  private dropUpTo(index: number): void {
    const count = Math.min(index, this.offsetInProgress - 1) - this.offset + 1;
    if (count <= 0) return;
    this.head += count;
    this.offset += count;
    if (this.head === this.entries.length) {
      this.entries.length = 0;
      this.head = 0;
    } else if (this.head >= minTrimCount && this.head * 2 > this.entries.length) {
      this.entries.splice(0, this.head);
      this.head = 0;
    }
  }

  private truncate(index: number): void {
    if (index < this.offset) {
      this.entries.length = 0;
      this.head = 0;
      this.offset = index;
    } else {
      this.entries.length = this.head + index - this.offset;
    }
    this.offsetInProgress = Math.min(this.offsetInProgress, index);
    for (const write of this.writes) write.index = Math.min(write.index, index - 1);
  }
}
