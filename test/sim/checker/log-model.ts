import type { Position } from '@config-guardian/raft';

/** The terms of a log, by index. Given Log Matching, that is enough to compare two logs. */
export class LogModel {
  /** `terms[0]` is the term of `base`, the position just before the first entry. */
  private terms: number[];

  constructor(
    public base = 0,
    baseTerm = 0,
  ) {
    this.terms = [baseTerm];
  }

  get lastIndex(): number {
    return this.base + this.terms.length - 1;
  }

  termAt(index: number): number | undefined {
    return this.terms[index - this.base];
  }

  /** Writing an index truncates the log from that index on. */
  put({ index, term }: Position): void {
    const keep = index - this.base;
    if (keep < 1 || keep > this.terms.length)
      throw new RangeError(`entry ${index} leaves a gap after ${this.lastIndex}`);
    this.terms.length = keep;
    this.terms.push(term);
  }

  restart({ index, term }: Position): void {
    this.base = index;
    this.terms = [term];
  }

  /**
   * The last index up to which this log matches the committed history. Given Log Matching, only the tail needs
   * comparing.
   */
  lastMatchingIndex(committed: { readonly lastIndex: number; termAt(index: number): number | undefined }): number {
    let index = Math.min(this.lastIndex, committed.lastIndex);
    while (index > this.base && this.termAt(index) !== committed.termAt(index)) index--;
    return index;
  }
}
