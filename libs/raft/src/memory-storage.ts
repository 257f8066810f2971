import { configuration, type Configuration } from './configuration';
import { endOfFittingEntries, type Entry, type Position } from './entry';
import { invariant } from './errors';
import type { Ready } from './ready';
import type { HardState, InitialState, LogStorage, Snapshot } from './storage';

const noData = new Uint8Array(0);

/** Keeps the whole log in memory. Used in tests and simulations, and as the cache for a storage that writes to disk. */
export class MemoryStorage implements LogStorage {
  private hardState: HardState = { term: 0, vote: null, commit: 0 };
  private entryList: Entry[] = [];
  /** The position just before the first entry. */
  private base: Position = { index: 0, term: 0 };
  private latestSnapshot: Snapshot;

  /** `initialConfiguration` is the configuration at index 0. It must be the same on all founding members. */
  constructor(initialConfiguration: Configuration = configuration([])) {
    this.latestSnapshot = { index: 0, term: 0, configuration: initialConfiguration, data: noData };
  }

  initialState(): InitialState {
    const { configuration, index } = this.latestSnapshot;
    return { hardState: this.hardState, configuration, configurationIndex: index };
  }

  firstIndex(): number {
    return this.base.index + 1;
  }

  lastIndex(): number {
    return this.base.index + this.entryList.length;
  }

  term(index: number): number | undefined {
    if (index === this.base.index) return this.base.term;
    return index < this.base.index ? undefined : this.entryList[index - this.firstIndex()]?.term;
  }

  entries(lo: number, hi: number, maxSize: number): readonly Entry[] {
    const from = lo - this.firstIndex();
    const to = hi - this.firstIndex();
    invariant(from >= 0 && to <= this.entryList.length, `entries ${lo} to ${hi} are not all in the log`);
    return this.entryList.slice(from, endOfFittingEntries(this.entryList, from, to, maxSize));
  }

  snapshot(): Snapshot {
    return this.latestSnapshot;
  }

  /**
   * Writes one Ready in the order that a durable storage must use: term and vote, then the snapshot, then the entries.
   */
  write(ready: Pick<Ready, 'snapshot' | 'hardState' | 'entries'>): void {
    if (ready.hardState !== null) this.hardState = ready.hardState;
    if (ready.snapshot !== null) this.install(ready.snapshot);
    this.append(ready.entries);
  }

  setHardState(hardState: HardState): void {
    this.hardState = hardState;
  }

  /** Discards everything from the first new entry's index onward, then appends. */
  append(entries: readonly Entry[]): void {
    const first = entries[0];
    if (first === undefined) return;
    const keep = first.index - this.firstIndex();
    invariant(keep >= 0 && keep <= this.entryList.length, `entry ${first.index} would leave a gap in the log`);
    if (keep < this.entryList.length) this.entryList.length = keep;
    for (const entry of entries) this.entryList.push(entry);
  }

  /** Replaces the log with the snapshot, keeping later entries if the log contains the snapshot's position. */
  install(snapshot: Snapshot): void {
    const suffix = this.term(snapshot.index) === snapshot.term ? this.suffixAfter(snapshot.index) : [];
    this.entryList = suffix;
    this.base = { index: snapshot.index, term: snapshot.term };
    this.latestSnapshot = snapshot;
  }

  /** Stores a snapshot of the state machine without changing the log. Call `compact` afterwards to discard entries. */
  keepSnapshot(snapshot: Snapshot): void {
    this.latestSnapshot = snapshot;
  }

  /** Discards all entries up to `index`, which the latest stored snapshot must cover. */
  compact(index: number): void {
    const term = this.term(index);
    invariant(term !== undefined && index <= this.latestSnapshot.index, `no snapshot covers ${index}`);
    this.entryList = this.suffixAfter(index);
    this.base = { index, term };
  }

  private suffixAfter(index: number): Entry[] {
    return this.entryList.slice(index - this.base.index);
  }
}
