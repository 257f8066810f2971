import { eventually } from '../../support/common/eventually';
import { ResumingWatcher } from '../clients/resuming-watcher';
import { RetryingReader } from '../clients/retrying-reader';
import { type RetryingWriter, startWriters, stopAndVerify } from '../clients/retrying-writer';
import { createProject } from '../clients/workload';
import type { ClusterOfProcesses } from '../processes/cluster-of-processes';
import { Availability } from './availability';

const keys = Array.from({ length: 4 }, (_, n) => `config-${n + 1}`);
const watchersPerNode = 1;
/** An operation counts as failed if it takes longer than this, including retries. */
const availabilityTimeoutMs = 5_000;
/** An operation that is still pending after this long indicates a bug rather than unavailability. */
const giveUpMs = 60_000;
const writeOptions = { everyMs: 250, requestMs: 1_000, timeoutMs: giveUpMs };
const reads = { everyMs: 200, requestMs: 1_000, timeoutMs: giveUpMs };

/**
 * The chaos workload: writers, readers that must never see data older than the last acknowledged write, and watchers
 * that must not miss a change.
 */
export class ChaosClients {
  readonly availabilities = {
    writes: new Availability('writes', availabilityTimeoutMs),
    reads: new Availability('linearizable reads', availabilityTimeoutMs),
    localReads: new Availability('read-your-writes local reads', availabilityTimeoutMs),
  };

  readonly #startedAt = performance.now();

  private constructor(
    private readonly writers: readonly RetryingWriter[],
    private readonly readers: readonly RetryingReader[],
    private readonly localReaders: readonly RetryingReader[],
    private readonly watchers: readonly ResumingWatcher[],
  ) {}

  static async start(cluster: ClusterOfProcesses): Promise<ChaosClients> {
    const project = await createProject(cluster.admin, 'chaos', keys);
    const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
    const watchers = urls().flatMap((_, n) =>
      Array.from({ length: watchersPerNode }, () => new ResumingWatcher(project, urls, n)),
    );
    for (const watcher of watchers) watcher.start();
    const writers = await startWriters(cluster.admin, project, urls, writeOptions);
    const readers = writers.map((writer) => new RetryingReader('linearizable', project, writer, urls, reads));
    const localReaders = writers.map((writer) => new RetryingReader('own index', project, writer, urls, reads));
    for (const reader of [...readers, ...localReaders]) reader.start();
    return new ChaosClients(writers, readers, localReaders, watchers);
  }

  /** Collects new measurements and events. Call this regularly. */
  collect(): void {
    for (const writer of this.writers) this.availabilities.writes.add(writer.drainLatencies());
    for (const reader of this.readers) this.availabilities.reads.add(reader.drainLatencies());
    for (const reader of this.localReaders) this.availabilities.localReads.add(reader.drainLatencies());
    for (const watcher of this.watchers) watcher.readEvents();
  }

  get watcherSummary(): string {
    const sum = (countOf: (watcher: ResumingWatcher) => number): number =>
      this.watchers.reduce((total, watcher) => total + countOf(watcher), 0);
    const [changes, reconnects, resyncs] = [
      sum((watcher) => watcher.changes),
      sum((watcher) => watcher.reconnects),
      sum((watcher) => watcher.resyncs),
    ];
    return `${this.watchers.length} watchers: ${changes} changes received, ${reconnects} reconnects, ${resyncs} resyncs`;
  }

  /** Stops the clients and returns all failures. */
  async stop(): Promise<readonly string[]> {
    this.#countDue();
    await Promise.all([...this.readers, ...this.localReaders].map((reader) => reader.stop()));
    const lost = await stopAndVerify(this.writers);
    const missed = await this.#findMissedChanges();
    await Promise.all(this.watchers.map((watcher) => watcher.stop()));
    this.collect();
    const clientFailures = [...this.readers, ...this.localReaders, ...this.watchers].flatMap(
      ({ failures }) => failures,
    );
    return [...clientFailures, ...lost, ...missed];
  }

  /** Counts the operations whose deadline has passed. */
  #countDue(): void {
    const ms = performance.now() - this.#startedAt - availabilityTimeoutMs;
    const due = ({ everyMs }: { everyMs: number }): number => Math.floor(Math.max(0, ms) / everyMs) * keys.length;
    this.availabilities.writes.expect(due(writeOptions));
    this.availabilities.reads.expect(due(reads));
    this.availabilities.localReads.expect(due(reads));
  }

  /** Waits until every watcher has the latest version of every config, and returns what is still missing. */
  async #findMissedChanges(): Promise<readonly string[]> {
    const findMissing = (): string[] =>
      this.watchers.flatMap((watcher, n) => {
        watcher.readEvents();
        return this.writers
          .filter((writer) => watcher.versions.get(writer.key) !== writer.acknowledged + 1)
          .map(
            (writer) =>
              `watcher ${n + 1} has version ${watcher.versions.get(writer.key)} of ${writer.key}, expected ` +
              `${writer.acknowledged + 1}`,
          );
      });
    await eventually('every watcher is up to date', () => findMissing().length === 0).catch(() => undefined);
    return findMissing();
  }
}
