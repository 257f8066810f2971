import type { PersisterTable } from './table';
import type { StatePosition } from '../state-machine';

export interface PendingRow {
  readonly table: PersisterTable;
  /** Empty for a history row. */
  readonly key: string;
  /** The row to write or delete. */
  readonly row: object;
  readonly deleted: boolean;
}

/** The changes of entries that were applied together. They are written atomically. */
export interface PendingGroup {
  readonly position: StatePosition;
  readonly membership: string;
  readonly entries: number;
  readonly rows: readonly PendingRow[];
  readonly bytes: number;
}

/**
 * An ordered queue of applied changes that no synchronous commit covers yet. A cursor separates the changes that were
 * committed asynchronously, and could be lost in a PostgreSQL crash, from those that have not been sent.
 */
export class PersisterQueue {
  /** The queue holds only changes after this index. */
  #floor = 0;
  #groups: PendingGroup[] = [];
  #sent = 0;
  #entries = 0;
  #rows = 0;
  #bytes = 0;

  startAt(index: number): void {
    this.#floor = index;
  }

  get floor(): number {
    return this.#floor;
  }

  get lastIndex(): number {
    return this.#groups.at(-1)?.position.index ?? this.#floor;
  }

  get sentIndex(): number {
    return this.#groups[this.#sent - 1]?.position.index ?? this.#floor;
  }

  get unsentEntries(): number {
    return this.lastIndex - this.sentIndex;
  }

  get entries(): number {
    return this.#entries;
  }

  get rows(): number {
    return this.#rows;
  }

  get bytes(): number {
    return this.#bytes;
  }

  push(group: PendingGroup): void {
    this.#groups.push(group);
    this.#count(group, 1);
  }

  /** Returns the next groups to send, within the limits. Returns at least one if any is unsent. */
  next(maxRows: number, maxBytes: number): readonly PendingGroup[] {
    let rows = 0;
    let bytes = 0;
    let end = this.#sent;
    for (let group = this.#groups[end]; group; group = this.#groups[++end]) {
      rows += group.rows.length;
      bytes += group.bytes;
      if (end > this.#sent && (rows > maxRows || bytes > maxBytes)) break;
    }
    return this.#groups.slice(this.#sent, end);
  }

  markSent(groups: readonly PendingGroup[]): void {
    this.#sent += groups.length;
  }

  /** Drops the sent groups. Call this once a synchronous commit covers them. */
  dropSent(): void {
    const dropped = this.#groups.slice(0, this.#sent);
    this.#floor = this.sentIndex;
    this.#groups = this.#groups.slice(this.#sent);
    this.#sent = 0;
    for (const group of dropped) this.#count(group, -1);
  }

  /** Resumes sending after `index`. Returns false if none of this node's transactions ended at that index. */
  resumeAfter(index: number): boolean {
    const at = this.#groups.findIndex((group) => group.position.index > index);
    const sent = at === -1 ? this.#groups.length : at;
    if ((this.#groups[sent - 1]?.position.index ?? this.#floor) !== index) return false;
    this.#sent = sent;
    return true;
  }

  #count(group: PendingGroup, sign: 1 | -1): void {
    this.#entries += sign * group.entries;
    this.#rows += sign * group.rows.length;
    this.#bytes += sign * group.bytes;
  }
}
