import type { Entry, Ready, Snapshot, StorageReceipt } from '@config-guardian/raft';
import { entrySize } from '@config-guardian/raft';
import type { DurableLog, LogWrite } from '../durable-log';
import { encodeConfiguration, toLogEntry } from '../entry-codec';
import type { HardState, LogEntry } from '../wal/record';
import type { LogCache } from './log-cache';

/** Replaces the state with a snapshot from the core. Resolves when that is durable. */
export type InstallState = (snapshot: Snapshot) => Promise<void>;

export type ObserveWrite = (entries: readonly LogEntry[]) => () => void;

export interface LogWriterOptions {
  readonly log: DurableLog;
  readonly cache: LogCache;
  readonly maxWriteBytes: number;
  readonly install: InstallState;
  /** Called before these entries are written. The returned function is called when they are durable. */
  readonly observe?: ObserveWrite;
  /** Called when all writes up to this receipt are durable and visible in the cache. */
  onPersisted(receipt: StorageReceipt): void;
  fail(error: unknown): void;
}

/**
 * Persists the core's output in order, one sync at a time. Everything that arrives during a sync shares the next one.
 */
export class LogWriter {
  private waiting: Ready[] = [];
  private running: Promise<void> | undefined;
  private ended = false;

  constructor(
    private readonly parts: LogWriterOptions,
    private persistedState: HardState,
  ) {}

  add(ready: Ready): void {
    this.waiting.push(ready);
    this.running ??= this.run().finally(() => (this.running = undefined));
  }

  /** Resolves when there are no writes in progress. */
  async idle(): Promise<void> {
    while (this.running !== undefined) await this.running;
  }

  end(): void {
    this.ended = true;
  }

  private async run(): Promise<void> {
    try {
      while (this.waiting.length > 0 && !this.ended) await this.next();
    } catch (error) {
      this.ended = true;
      this.parts.fail(error);
    }
  }

  private async next(): Promise<void> {
    const { cache, onPersisted } = this.parts;
    const work = this.nextWrites();
    const [first] = work;
    if (first!.snapshot !== null) await this.install(first!, first!.snapshot);
    else await this.write(this.stepsOf(work));
    if (this.ended) return;
    for (const ready of work) cache.onWritten(ready);
    onPersisted(work.at(-1)!.receipt!);
  }

  private async write(steps: readonly LogWrite[]): Promise<void> {
    const { log, observe } = this.parts;
    const written = observe?.(steps.length === 1 ? steps[0]!.entries : steps.flatMap(({ entries }) => entries));
    await log.write(steps);
    written?.();
  }

  /**
   * Takes as many writes as one sync should cover. A snapshot is processed on its own, because installing it takes
   * several steps.
   */
  private nextWrites(): Ready[] {
    let [count, bytes] = [0, 0];
    for (const { snapshot, entries } of this.waiting) {
      bytes += totalSize(entries);
      if (count > 0 && (snapshot !== null || bytes > this.parts.maxWriteBytes)) break;
      count += 1;
      if (snapshot !== null) break;
    }
    return this.waiting.splice(0, count);
  }

  /**
   * Records the installation in the log first. Otherwise, after a crash, a state that is ahead of its log would look
   * like a lost log.
   */
  private async install({ hardState, entries }: Ready, snapshot: Snapshot): Promise<void> {
    const { log, cache, install } = this.parts;
    const { index, term, configuration } = snapshot;
    const changed = hardState === null ? null : this.changedHardState(hardState);
    if (changed !== null) await log.write([{ hardState: changed, entries: [] }]);
    await log.beginInstall({ index, term, configuration: encodeConfiguration(configuration) });
    await install(snapshot);
    await log.endInstall(index, term);
    cache.onInstalled(snapshot);
    if (entries.length > 0) await log.write([{ hardState: null, entries: entries.map(toLogEntry) }]);
  }

  /** Merges consecutive entries into one write, unless a term or vote must be written between them. */
  private stepsOf(work: readonly Ready[]): LogWrite[] {
    const steps: { readonly hardState: LogWrite['hardState']; readonly entries: LogEntry[] }[] = [];
    for (const { hardState, entries } of work) {
      const changed = hardState === null ? null : this.changedHardState(hardState);
      const last = steps.at(-1);
      const follows = entries.length === 0 || last?.entries.at(-1)?.index === entries[0]!.index - 1;
      if (last === undefined || changed !== null || !follows) {
        steps.push({ hardState: changed, entries: entries.map(toLogEntry) });
      } else for (const entry of entries) last.entries.push(toLogEntry(entry));
    }
    return steps;
  }

  /**
   * Returns the hard state only if the term or vote changed. The commit index changes constantly and need not be
   * durable.
   */
  private changedHardState({ term, vote }: HardState): HardState | null {
    if (term === this.persistedState.term && vote === this.persistedState.vote) return null;
    return (this.persistedState = { term, vote });
  }
}

function totalSize(entries: readonly Entry[]): number {
  return entries.reduce((sum, entry) => sum + entrySize(entry), 0);
}
