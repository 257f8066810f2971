import { endOfFittingEntries, type Entry, entrySize, type Position } from './entry';
import { CommitLost, EntriesLost, invariant } from './errors';
import { UnstableLog } from './log-unstable';
import type { LogStorage, Snapshot } from './storage';

/** The log as the protocol sees it: the storage, followed by the unstable tail. */
export class RaftLog {
  readonly unstable: UnstableLog;
  committed: number;
  /** The highest index handed out to be applied. */
  applying: number;
  applied: number;
  private applyingBatches: { readonly index: number; readonly size: number }[] = [];
  private applyingSize = 0;

  constructor(
    private readonly storage: LogStorage,
    commit: number,
    applied: number,
  ) {
    const last = storage.lastIndex();
    invariant(applied <= last, `the state machine is at ${applied}, ahead of the log, which ends at ${last}`);
    this.unstable = new UnstableLog(last + 1);
    this.applied = Math.max(applied, storage.firstIndex() - 1);
    this.applying = this.applied;
    this.committed = Math.max(Math.min(commit, last), this.applied);
  }

  firstIndex(): number {
    return this.unstable.snapshot === null ? this.storage.firstIndex() : this.unstable.snapshot.index + 1;
  }

  lastIndex(): number {
    return this.unstable.next - 1;
  }

  /** The highest index that is durable on this member. */
  stableIndex(): number {
    return this.unstable.snapshot === null ? this.unstable.offset - 1 : 0;
  }

  term(index: number): number | undefined {
    if (index > this.lastIndex()) return undefined;
    if (index >= this.unstable.offset) return this.unstable.at(index).term;
    const snapshot = this.unstable.snapshot;
    if (snapshot === null) return this.storage.term(index);
    return index === snapshot.index ? snapshot.term : undefined;
  }

  lastTerm(): number {
    const term = this.term(this.lastIndex());
    invariant(term !== undefined, `the term of the last entry, ${this.lastIndex()}, is not known`);
    return term;
  }

  matches(index: number, term: number): boolean {
    return this.term(index) === term;
  }

  /** Raft 5.4.1: the later last term wins, then the longer log. */
  isUpToDate(lastIndex: number, lastTerm: number): boolean {
    const term = this.lastTerm();
    return lastTerm > term || (lastTerm === term && lastIndex >= this.lastIndex());
  }

  /** Returns the entries in [`lo`, `hi`), limited to `maxSize` bytes but always at least one. */
  slice(lo: number, hi: number, maxSize: number): readonly Entry[] {
    if (lo >= hi) return [];
    const offset = this.unstable.offset;
    if (lo >= offset) return limitSize(this.unstable.slice(lo, hi), maxSize);
    const stable = this.storage.entries(lo, Math.min(hi, offset), maxSize);
    if (hi <= offset || lo + stable.length < offset) return stable;
    const rest = maxSize - stable.reduce((sum, entry) => sum + entrySize(entry), 0);
    const first = this.unstable.at(offset);
    return entrySize(first) > rest ? stable : [...stable, ...limitSize(this.unstable.slice(offset, hi), rest)];
  }

  /** Appends on the leader, always at the end. */
  append(entries: readonly Entry[]): void {
    this.unstable.append(entries);
  }

  /**
   * Appends on a follower: skips entries that already match and overwrites from the first conflict. Returns the new
   * entries.
   */
  extend(entries: readonly Entry[]): readonly Entry[] {
    let matchingCount = 0;
    while (matchingCount < entries.length && this.matches(entries[matchingCount]!.index, entries[matchingCount]!.term))
      matchingCount++;
    if (matchingCount === entries.length) return [];
    const newEntries = matchingCount === 0 ? entries : entries.slice(matchingCount);
    const first = newEntries[0]!.index;
    invariant(first > this.committed, `entry ${first} is committed and must not be overwritten (at ${this.committed})`);
    this.unstable.append(newEntries);
    return newEntries;
  }

  /**
   * Every later leader's log contains all committed entries (Raft 5.4.3). Following a leader that lacks one would leave
   * this member with a divergent history.
   */
  requireCommittedAmong(leaderPositions: readonly Position[]): void {
    for (const { index, term } of leaderPositions) {
      if (index > this.committed) return;
      const localTerm = this.term(index) ?? term;
      if (localTerm === term) continue;
      throw new CommitLost(
        `entry ${index} is committed here with term ${localTerm}, but has term ${term} in the leader's log`,
      );
    }
  }

  /**
   * Returns the highest position at or before `index` whose term is at most `term`. No later position up to `index` can
   * match a log whose term there is at most `term`, so probing skips a whole term at a time (end of Raft 5.3).
   */
  conflictAt(index: number, term: number): Position {
    for (let candidate = index; candidate > 0; candidate--) {
      const localTerm = this.term(candidate);
      if (localTerm === undefined) return { index: candidate, term: 0 };
      if (localTerm <= term) return { index: candidate, term: localTerm };
    }
    return { index: 0, term: 0 };
  }

  commitTo(index: number): void {
    if (index <= this.committed) return;
    const last = this.lastIndex();
    if (index > last)
      throw new EntriesLost(`commit ${index} is beyond the end of the log, ${last}: acknowledged entries were lost`);
    this.committed = index;
  }

  restore(snapshot: Snapshot): void {
    this.unstable.restore(snapshot);
    this.committed = snapshot.index;
    this.applying = snapshot.index;
    this.applyingBatches = [];
    this.applyingSize = 0;
  }

  /** Only entries that are durable here are applied, even if the commit index is beyond them. */
  hasNextCommitted(maxApplyingSize: number): boolean {
    return this.applying < Math.min(this.committed, this.stableIndex()) && this.applyingSize < maxApplyingSize;
  }

  nextCommitted(maxApplyingSize: number): readonly Entry[] {
    if (!this.hasNextCommitted(maxApplyingSize)) return [];
    const hi = Math.min(this.committed, this.stableIndex()) + 1;
    const entries = this.slice(this.applying + 1, hi, maxApplyingSize - this.applyingSize);
    const size = entries.reduce((sum, entry) => sum + entrySize(entry), 0);
    this.applying += entries.length;
    this.applyingSize += size;
    this.applyingBatches.push({ index: this.applying, size });
    return entries;
  }

  appliedTo(index: number): void {
    invariant(index <= this.committed, `${index} cannot be applied: only ${this.committed} is committed`);
    this.applied = Math.max(this.applied, index);
    this.applying = Math.max(this.applying, this.applied);
    while (this.applyingBatches.length > 0 && this.applyingBatches[0]!.index <= this.applied) {
      this.applyingSize -= this.applyingBatches.shift()!.size;
    }
  }

  snapshotToSend(): Snapshot | null {
    return this.unstable.snapshot ?? this.storage.snapshot();
  }
}

function limitSize(entries: Entry[], maxSize: number): Entry[] {
  const end = endOfFittingEntries(entries, 0, entries.length, maxSize);
  if (end < entries.length) entries.length = end;
  return entries;
}
