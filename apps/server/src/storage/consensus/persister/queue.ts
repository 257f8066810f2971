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

/** The row changes of one batch of applied log entries. One PostgreSQL transaction writes one or more whole groups. */
export interface PendingGroup {
  readonly position: StatePosition;
  readonly membership: string;
  readonly entries: number;
  readonly rows: readonly PendingRow[];
  readonly bytes: number;
}

/**
 * The row changes that are not yet durable in PostgreSQL, in log order. The first groups are "sent": PostgreSQL has
 * committed them asynchronously, so a crash could lose them. They stay here until a synchronous commit follows.
 */
export class PersisterQueue {
  /** The queue holds only changes after this index. Earlier changes are durable in the database. */
  #baseIndex = 0;
  #groups: PendingGroup[] = [];
  #sentGroupCount = 0;
  #entries = 0;
  #rows = 0;
  #bytes = 0;

  startAt(index: number): void {
    this.#baseIndex = index;
  }

  get baseIndex(): number {
    return this.#baseIndex;
  }

  get lastIndex(): number {
    return this.#groups.at(-1)?.position.index ?? this.#baseIndex;
  }

  get sentIndex(): number {
    return this.#groups[this.#sentGroupCount - 1]?.position.index ?? this.#baseIndex;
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
    this.#adjustTotals(group, 1);
  }

  /** Returns the next groups to send, within the limits. Returns at least one if any is unsent. */
  next(maxRows: number, maxBytes: number): readonly PendingGroup[] {
    let rows = 0;
    let bytes = 0;
    let end = this.#sentGroupCount;
    for (let group = this.#groups[end]; group; group = this.#groups[++end]) {
      rows += group.rows.length;
      bytes += group.bytes;
      if (end > this.#sentGroupCount && (rows > maxRows || bytes > maxBytes)) break;
    }
    return this.#groups.slice(this.#sentGroupCount, end);
  }

  markSent(groups: readonly PendingGroup[]): void {
    this.#sentGroupCount += groups.length;
  }

  /** Drops the sent groups. Call this once a synchronous commit covers them. */
  dropSent(): void {
    const dropped = this.#groups.slice(0, this.#sentGroupCount);
    this.#baseIndex = this.sentIndex;
    this.#groups = this.#groups.slice(this.#sentGroupCount);
    this.#sentGroupCount = 0;
    for (const group of dropped) this.#adjustTotals(group, -1);
  }

  /** Resumes sending after `index`. Returns false if no group ends there, so that this queue cannot continue from it. */
  resumeAfter(index: number): boolean {
    const firstUnsent = this.#groups.findIndex((group) => group.position.index > index);
    const sentCount = firstUnsent === -1 ? this.#groups.length : firstUnsent;
    if ((this.#groups[sentCount - 1]?.position.index ?? this.#baseIndex) !== index) return false;
    this.#sentGroupCount = sentCount;
    return true;
  }

  #adjustTotals(group: PendingGroup, sign: 1 | -1): void {
    this.#entries += sign * group.entries;
    this.#rows += sign * group.rows.length;
    this.#bytes += sign * group.bytes;
  }
}
