import { cases } from '../../../../test/support/runner/cases';
import { crashRun } from '../../test/crash-run';
import { seededRandom } from '../disk/seeded-random';
import { SimulatedDisk } from '../disk/simulated-disk';
import { anEntry, DIRECTORY, entriesFrom, IDENTITY, toComparable, SMALL_WAL_OPTIONS } from '../../test/wal-fixtures';
import { LogDamaged } from './log-damage';
import type { LogEntry } from './record';
import { segmentPath, segmentSequences } from './segment';
import { WriteAheadLog } from './write-ahead-log';

const SEEDS = cases(15);

describe('WriteAheadLog under random crashes', () => {
  it('recovers everything that was synced, plus a prefix of the unsynced writes', () => {
    const runs = Array.from({ length: SEEDS }, (_, seed) => crashRun(seed, 200));
    expect(runs.flatMap(({ violation }) => violation ?? [])).toEqual([]);
    // The runs prove nothing unless the disk actually lost writes and left torn ones.
    expect(runs.reduce((sum, { crashes }) => sum + crashes, 0)).toBeGreaterThan(SEEDS * 5);
    expect(runs.reduce((sum, { tornTails }) => sum + tornTails, 0)).toBeGreaterThan(SEEDS / 5);
  });

  it('detects lost acknowledged entries when syncs are disabled', () => {
    const runs = Array.from({ length: 60 }, (_, seed) => crashRun(seed, 200, true));
    const violations = runs.flatMap(({ violation }) => violation ?? []);
    expect(violations).toHaveLength(60);
    // If later writes survive a lost one, the log refuses to open. If only the last writes are lost, it opens without
    // them.
    expect(
      violations.filter((text) => /the last entry is \d+, not \d+|term or vote differ/.test(text)).length,
    ).toBeGreaterThan(3);
  });

  it('never opens with altered entries after a bit flip', () => {
    const outcomeCounts = { refused: 0, cutAtEnd: 0, unused: 0 };
    for (let seed = 0; seed < 300; seed += 1) {
      const random = seededRandom(seed);
      const disk = new SimulatedDisk({ seed });
      const log = WriteAheadLog.create(disk, DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS);
      const entries = Array.from({ length: 60 }, (_, i) =>
        anEntry(i + 1, 1, `${i} `.repeat(Math.floor(random() * 60))),
      );
      for (const entry of entries) {
        log.append([entry]);
        if (random() < 0.5) log.sync();
      }
      log.sync();
      disk.losePower();
      const sequences = segmentSequences(disk, DIRECTORY);
      const path = segmentPath(DIRECTORY, sequences[Math.floor(random() * sequences.length)]!);
      disk.flipBit(path, Math.floor(random() * SMALL_WAL_OPTIONS.segmentBytes * 8));
      try {
        const reopened = WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS);
        expect(toComparable(reopened.entries(1, reopened.lastIndex))).toEqual(
          toComparable(entries.slice(0, reopened.lastIndex)),
        );
        outcomeCounts[reopened.lastIndex === entries.length ? 'unused' : 'cutAtEnd'] += 1;
      } catch (error) {
        expect(error).toBeInstanceOf(LogDamaged);
        outcomeCounts.refused += 1;
      }
    }
    expect(outcomeCounts.refused).toBeGreaterThan(200);
    expect(outcomeCounts.cutAtEnd).toBeLessThanOrEqual(3);
  });

  it('opens after a crash during compaction, when an overwrite had truncated the log below older segments', () => {
    for (let operations = 0; operations < 4; operations += 1) {
      const disk = new SimulatedDisk({ seed: operations });
      const log = WriteAheadLog.create(disk, DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS);
      const write = (entries: LogEntry[]): void => {
        for (const entry of entries) {
          log.append([entry]);
          log.sync();
        }
      };
      write(entriesFrom(1, 60));
      write(entriesFrom(10, 115, 2));
      disk.dieAfter(operations);
      expect(() => log.compact(60)).toThrow('ESHUTDOWN');
      disk.losePower();
      const reopened = WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS);
      expect(reopened.firstIndex).toBeLessThanOrEqual(61);
      expect(toComparable(reopened.entries(61, 200))).toEqual(toComparable(entriesFrom(61, 64, 2)));
      expect(reopened.termAt(reopened.firstIndex - 1)).toBe(reopened.firstIndex === 1 ? 0 : 2);
      reopened.compact(60);
      expect(toComparable(reopened.entries(61, 200))).toEqual(toComparable(entriesFrom(61, 64, 2)));
    }
  });

  it('opens after a crash during compaction, when a snapshot had emptied the log below older segments', () => {
    for (let operations = 0; operations < 4; operations += 1) {
      const disk = new SimulatedDisk({ seed: operations });
      const log = WriteAheadLog.create(disk, DIRECTORY, IDENTITY, { ...SMALL_WAL_OPTIONS, segmentBytes: 1024 });
      for (let from = 1; from <= 28; from += 7) {
        log.append(entriesFrom(from, 7));
        log.sync();
      }
      log.endInstall(3, 2);
      for (let from = 4; from < 60; from += 7) {
        log.append(entriesFrom(from, 7, 2));
        log.sync();
      }
      disk.dieAfter(operations);
      expect(() => log.compact(40)).toThrow('ESHUTDOWN');
      disk.losePower();
      const reopened = WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS);
      expect(reopened.firstIndex).toBeLessThanOrEqual(41);
      expect(toComparable(reopened.entries(41, 100))).toEqual(toComparable(entriesFrom(41, 19, 2)));
    }
  });

  it("makes a new segment's directory entry durable on open if the process was killed first", () => {
    for (let seed = 0; seed < 60; seed += 1) {
      const disk = new SimulatedDisk({ seed });
      const log = WriteAheadLog.create(disk, DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS);
      log.append([anEntry(1, 1, 'x'.repeat(3900))]);
      log.sync();
      log.append([anEntry(2)]);
      disk.dieAfter(seed % 6);
      expect(() => log.sync()).toThrow('ESHUTDOWN');
      disk.kill();
      const reopened = WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS);
      reopened.append([anEntry(2)]);
      reopened.sync();
      disk.losePower();
      expect(WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS).lastIndex).toBe(2);
    }
  });

  it('leaves no stray files after a crash while the log was being created', () => {
    for (let operations = 0; operations < 7; operations += 1) {
      for (let seed = 0; seed < 10; seed += 1) {
        const disk = new SimulatedDisk({ seed });
        disk.dieAfter(operations);
        try {
          WriteAheadLog.create(disk, DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS);
        } catch {
          // The simulated crash.
        }
        disk.losePower();
        const exists = WriteAheadLog.exists(disk, DIRECTORY);
        const log = exists
          ? WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS)
          : WriteAheadLog.create(disk, DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS);
        log.append(entriesFrom(1, 2));
        log.sync();
        expect(disk.list(DIRECTORY)).toHaveLength(1);
      }
    }
  });
});
