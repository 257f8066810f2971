import type { Ready, Snapshot, StorageReceipt } from '@config-guardian/raft';
import type { DurableLog, LogWrite } from '../durable-log';
import { encodeConfiguration, toLogEntry } from '../entry-codec';
import type { HardState, LogEntry } from '../wal/record';
import { type LogCache, totalSize } from './log-cache';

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
  private queue: Ready[] = [];
  private running: Promise<void> | undefined;
  private isEnded = false;

  constructor(
    private readonly options: LogWriterOptions,
    private persistedState: HardState,
  ) {}

  add(ready: Ready): void {
    this.queue.push(ready);
    this.running ??= this.run().finally(() => (this.running = undefined));
  }

  /** Resolves when there are no writes in progress. */
  async waitUntilIdle(): Promise<void> {
    while (this.running !== undefined) await this.running;
  }

  end(): void {
    this.isEnded = true;
  }

  private async run(): Promise<void> {
    try {
      while (this.queue.length > 0 && !this.isEnded) await this.writeNextBatch();
    } catch (error) {
      this.isEnded = true;
      this.options.fail(error);
    }
  }

  private async writeNextBatch(): Promise<void> {
    const { cache, onPersisted } = this.options;
    const readies = this.takeNextWrites();
    const [first] = readies;
    if (first!.snapshot !== null) await this.install(first!, first!.snapshot);
    else await this.write(this.toLogWrites(readies));
    if (this.isEnded) return;
    for (const ready of readies) cache.onWritten(ready);
    onPersisted(readies.at(-1)!.receipt!);
  }

  private async write(steps: readonly LogWrite[]): Promise<void> {
    const { log, observe } = this.options;
    const onDurable = observe?.(steps.length === 1 ? steps[0]!.entries : steps.flatMap(({ entries }) => entries));
    await log.write(steps);
    onDurable?.();
  }

  /**
   * Takes as many writes as one sync should cover. A snapshot is processed on its own, because installing it takes
   * several steps.
   */
  private takeNextWrites(): Ready[] {
    let [count, bytes] = [0, 0];
    for (const { snapshot, entries } of this.queue) {
      bytes += totalSize(entries);
      if (count > 0 && (snapshot !== null || bytes > this.options.maxWriteBytes)) break;
      count += 1;
      if (snapshot !== null) break;
    }
    return this.queue.splice(0, count);
  }

  /**
   * Installs a snapshot. The log records the installation before the database is changed. Otherwise, after a crash,
   * the database would be ahead of the log, which would look as if the log had been lost.
   */
  private async install({ hardState, entries }: Ready, snapshot: Snapshot): Promise<void> {
    const { log, cache, install } = this.options;
    const { index, term, configuration } = snapshot;
    const newHardState = hardState === null ? null : this.changedHardState(hardState);
    if (newHardState !== null) await log.write([{ hardState: newHardState, entries: [] }]);
    await log.beginInstall({ index, term, configuration: encodeConfiguration(configuration) });
    await install(snapshot);
    await log.endInstall(index, term);
    cache.onInstalled(snapshot);
    if (entries.length > 0) await log.write([{ hardState: null, entries: entries.map(toLogEntry) }]);
  }

  /** Merges consecutive entries into one write, unless a term or vote must be written between them. */
  private toLogWrites(readies: readonly Ready[]): LogWrite[] {
    const steps: { readonly hardState: LogWrite['hardState']; readonly entries: LogEntry[] }[] = [];
    for (const { hardState, entries } of readies) {
      const newHardState = hardState === null ? null : this.changedHardState(hardState);
      const last = steps.at(-1);
      const isContiguous = entries.length === 0 || last?.entries.at(-1)?.index === entries[0]!.index - 1;
      if (last === undefined || newHardState !== null || !isContiguous) {
        steps.push({ hardState: newHardState, entries: entries.map(toLogEntry) });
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
