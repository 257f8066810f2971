import { seededRandom } from '../src/disk/seeded-random';
import { SimulatedDisk } from '../src/disk/simulated-disk';
import type { HardState, LogEntry } from '../src/wal/record';
import { WriteAheadLog } from '../src/wal/write-ahead-log';
import { anEntry, DIRECTORY, IDENTITY } from './wal-fixtures';

const OPTIONS = { segmentBytes: 4096, frameBytes: 900 };

type Step = LogEntry | HardState | { readonly installed: number; readonly term: number };

/**
 * A model of the log's expected contents, advanced record by record. A recovered log must match it at or after the last
 * acknowledged record.
 */
class Model {
  /** Entries up to this index have been replaced by an installed snapshot. */
  snapshotIndex = 0;
  entries: LogEntry[] = [];
  hardState: HardState = { term: 0, vote: null };

  apply(record: Step): void {
    if ('installed' in record) {
      const { installed, term } = record;
      if (this.entries[installed - 1]?.term !== term) this.entries = [];
      this.entries.length = Math.max(this.entries.length, installed);
      this.snapshotIndex = Math.max(this.snapshotIndex, installed);
    } else if ('index' in record) this.entries = [...this.entries.slice(0, record.index - 1), record];
    else this.hardState = record;
  }

  /** Describes how the log differs from the model, ignoring compacted entries. Returns undefined if they match. */
  difference(log: WriteAheadLog, compactedIndex: number): string | undefined {
    if (log.firstIndex > Math.max(compactedIndex, this.snapshotIndex) + 1)
      return `entries up to ${log.firstIndex - 1} are gone, only those to ${compactedIndex} were released`;
    if (log.hardState.term !== this.hardState.term || log.hardState.vote !== this.hardState.vote)
      return 'term or vote differ';
    if (log.lastIndex !== this.entries.length) return `the last entry is ${log.lastIndex}, not ${this.entries.length}`;
    const previous = this.entries[log.firstIndex - 2];
    if (previous !== undefined && log.termAt(previous.index) !== previous.term)
      return 'the term before the first entry differs';
    const stored = [...log.entries(log.firstIndex, log.lastIndex)];
    if (stored.length !== log.lastIndex - log.firstIndex + 1) return 'entries are missing in the middle';
    const wrong = stored.find(({ index, term, data }) => {
      const expected = this.entries[index - 1];
      return (
        expected === undefined ||
        expected.term !== term ||
        Buffer.compare(expected.data, data) !== 0 ||
        log.termAt(index) !== term
      );
    });
    return wrong === undefined ? undefined : `entry ${wrong.index} differs`;
  }
}

export interface CrashRun {
  readonly violation: string | undefined;
  readonly crashes: number;
  readonly tornTails: number;
}

/**
 * Runs a random workload on a log with a simulated disk: appends, overwrites, votes, syncs, seals and compactions,
 * with crashes (power loss, kill or failed sync) at any operation. After each restart, checks that everything acknowledged
 * is present and that the rest is a prefix of the unsynced writes.
 */
export function crashRun(seed: number, steps: number, ignoreSyncs = false): CrashRun {
  const random = seededRandom(seed * 7919 + 1);
  const randomBelow = (limit: number): number => Math.floor(random() * limit);
  const disk = new SimulatedDisk({ seed });
  const options = ignoreSyncs ? { ...OPTIONS, segmentBytes: 256 << 10 } : OPTIONS;
  let log = WriteAheadLog.create(disk, DIRECTORY, IDENTITY, options);
  disk.ignoreSyncs = ignoreSyncs;
  const model = new Model();
  let unsynced: Step[] = [];
  let [compactedIndex, crashes, tornTails, writes] = [0, 0, 0, 0];

  const append = (): void => {
    const tail = unsynced.reduce((last, record) => ('index' in record ? record.index : last), model.entries.length);
    const first = random() < 0.2 ? Math.max(compactedIndex + 1, tail - randomBelow(6)) : tail + 1;
    const entries = Array.from({ length: 1 + randomBelow(8) }, (_, i) =>
      anEntry(first + i, 1 + randomBelow(3), `${(writes += 1)} ${'x'.repeat(randomBelow(300))}`),
    );
    const hardState =
      random() < 0.3 ? { term: randomBelow(1000), vote: random() < 0.5 ? null : `node-${randomBelow(5)}` } : undefined;
    log.append(entries, hardState);
    unsynced.push(...(hardState === undefined ? [] : [hardState]), ...entries);
  };
  const sync = (): void => {
    log.sync();
    for (const record of unsynced) model.apply(record);
    unsynced = [];
  };
  const release = (): void => {
    // As in Raft, only committed entries are compacted, and committed entries are never overwritten.
    const firstUnsynced = unsynced.reduce(
      (lowest, record) => ('index' in record ? Math.min(lowest, record.index) : lowest),
      Infinity,
    );
    compactedIndex = Math.max(
      compactedIndex,
      Math.min(model.entries.length, firstUnsynced - 1, compactedIndex + randomBelow(60)),
    );
    log.compact(compactedIndex);
  };
  const purge = (): void => {
    sync();
    const compactTo = log.seal(compactedIndex);
    if (compactTo === null || compactTo > model.entries.length || random() < 0.5) return;
    compactedIndex = Math.max(compactedIndex, compactTo);
    log.compact(compactTo);
  };
  const install = (): void => {
    sync();
    const installed = compactedIndex + 1 + randomBelow(model.entries.length - compactedIndex + 20);
    const term = model.entries[installed - 1]?.term ?? 1 + randomBelow(3);
    unsynced.push({ installed, term: random() < 0.5 ? term : term + 1 });
    log.endInstall(installed, (unsynced[0] as { term: number }).term);
    sync();
    compactedIndex = Math.max(compactedIndex, installed);
  };
  const restart = (): string | undefined => {
    crashes += 1;
    if (random() < 0.7) disk.losePower();
    else disk.kill();
    try {
      // Recovery can crash too, and the next recovery must cope with what it left behind.
      if (random() < 0.2) {
        disk.dieAfter(randomBelow(4));
        try {
          WriteAheadLog.open(disk, DIRECTORY, options);
        } catch (error) {
          if (!String(error).includes('ESHUTDOWN')) throw error;
        }
        if (random() < 0.5) disk.losePower();
        else disk.kill();
      }
      log = WriteAheadLog.open(disk, DIRECTORY, options);
    } catch (error) {
      return `the log does not open: ${String(error)}`;
    }
    tornTails += log.tornBytes > 0 ? 1 : 0;
    let difference = model.difference(log, compactedIndex);
    for (let next = unsynced.shift(); difference !== undefined && next !== undefined; next = unsynced.shift()) {
      model.apply(next);
      difference = model.difference(log, compactedIndex) === undefined ? undefined : difference;
    }
    unsynced = [];
    compactedIndex = Math.max(compactedIndex, model.snapshotIndex);
    return difference;
  };

  for (let step = 0; step < steps; step += 1) {
    const choice = random();
    let failed = false;
    try {
      if (choice < 0.06) disk.dieAfter(randomBelow(4));
      else if (choice < 0.08) disk.failNext('sync');
      if (choice < 0.55) append();
      else if (choice < 0.9) sync();
      else if (choice < 0.93) purge();
      else if (choice < 0.98) release();
      else install();
    } catch {
      failed = true;
    }
    if (!failed && random() > 0.05) continue;
    const violation = restart();
    if (violation !== undefined) return { violation: `seed ${seed}, step ${step}: ${violation}`, crashes, tornTails };
  }
  return { violation: undefined, crashes, tornTails };
}
