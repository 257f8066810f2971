import type { Segment } from './segment';

/** The location of a frame. */
export interface FrameLocation {
  readonly segment: Segment;
  readonly start: number;
  readonly end: number;
}

/** Consecutive entries stored in consecutive frames of one segment. */
export interface Extent {
  readonly segment: Segment;
  readonly start: number;
  end: number;
  firstIndex: number;
  lastIndex: number;
  /**
   * True once the entries after `lastIndex` have been overwritten. The extent must not grow then, because the
   * overwritten entries still follow it on disk.
   */
  closed: boolean;
}

const MAX_EXTENT_BYTES = 64 << 10;

/**
 * An in-memory index of the log's entries, their locations and their terms, using a few bytes per 64 KiB of log.
 * Writing an existing index replaces that entry and removes all entries after it.
 */
export class LogPositions {
  private extents: Extent[] = [];
  /** The index at which each term starts, in order. */
  private terms: { firstIndex: number; readonly term: number }[] = [];

  firstIndex: number;
  lastIndex: number;

  constructor(
    firstIndex: number,
    private previousTerm: number,
  ) {
    this.firstIndex = firstIndex;
    this.lastIndex = firstIndex - 1;
  }

  /**
   * Returns the term of an entry in the log, or of the one just before the first. Returns undefined for any other
   * index.
   */
  termAt(index: number): number | undefined {
    if (index === this.firstIndex - 1) return this.previousTerm;
    if (index < this.firstIndex || index > this.lastIndex) return undefined;
    let [low, high] = [0, this.terms.length - 1];
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.terms[middle]!.firstIndex <= index) low = middle;
      else high = middle - 1;
    }
    return this.terms[low]?.term;
  }

  add(index: number, term: number, location: FrameLocation): void {
    if (index > this.lastIndex + 1) throw new RangeError(`entry ${index} follows entry ${this.lastIndex}`);
    if (index <= this.lastIndex) this.truncateFrom(index);
    if (index < this.firstIndex) {
      // This happens only during recovery, when an old overwrite starts among entries that have since been compacted.
      // Only the term of the last compacted entry is still needed.
      if (index === this.firstIndex - 1) this.previousTerm = term;
      return;
    }
    this.lastIndex = index;
    if (this.terms.at(-1)?.term !== term) this.terms.push({ firstIndex: index, term });
    this.addToExtent(index, location);
  }

  /** Extends the last extent if the entry is in its last frame, or in the next frame and that still fits. */
  private addToExtent(index: number, location: FrameLocation): void {
    const last = this.extents.at(-1);
    const isContiguous =
      last !== undefined && !last.closed && last.segment === location.segment && last.lastIndex === index - 1;
    if (isContiguous && last.end === location.end) last.lastIndex = index;
    else if (isContiguous && last.end === location.start && location.end - last.start <= MAX_EXTENT_BYTES) {
      last.lastIndex = index;
      last.end = location.end;
    } else this.extents.push({ ...location, firstIndex: index, lastIndex: index, closed: false });
  }

  truncateFrom(index: number): void {
    while ((this.extents.at(-1)?.firstIndex ?? 0) >= index) this.extents.pop();
    const last = this.extents.at(-1);
    if (last !== undefined) {
      last.lastIndex = Math.min(last.lastIndex, index - 1);
      last.closed = true;
    }
    while ((this.terms.at(-1)?.firstIndex ?? 0) >= index) this.terms.pop();
    this.lastIndex = Math.max(Math.min(this.lastIndex, index - 1), this.firstIndex - 1);
  }

  /** Drops all entries before `index`, which must be at most one past the last entry. */
  dropBefore(index: number): void {
    if (index <= this.firstIndex) return;
    this.previousTerm = this.termAt(index - 1) ?? this.previousTerm;
    this.firstIndex = index;
    this.extents = this.extents.filter((extent) => extent.lastIndex >= index);
    if (this.extents[0] !== undefined) this.extents[0].firstIndex = Math.max(this.extents[0].firstIndex, index);
    while (this.terms[1] !== undefined && this.terms[1].firstIndex <= index) this.terms.shift();
    if (this.lastIndex < index) this.terms = [];
    else if (this.terms[0] !== undefined) this.terms[0].firstIndex = Math.max(this.terms[0].firstIndex, index);
  }

  restartAt(firstIndex: number, previousTerm: number): void {
    [this.extents, this.terms] = [[], []];
    this.firstIndex = firstIndex;
    this.lastIndex = firstIndex - 1;
    this.previousTerm = previousTerm;
  }

  /** Yields the extents starting with the one that contains `index`. */
  *extentsFrom(index: number): Generator<Readonly<Extent>> {
    let [low, high] = [0, this.extents.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.extents[middle]!.lastIndex < index) low = middle + 1;
      else high = middle;
    }
    for (let position = low; position < this.extents.length; position += 1) yield this.extents[position]!;
  }
}
