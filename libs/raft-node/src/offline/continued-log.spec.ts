import { configuration } from '@config-guardian/raft';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DirectoryInUse } from '../disk/file-system';
import { RealFileSystem } from '../disk/real-file-system';
import { WriteAheadLog } from '../wal/write-ahead-log';
import type { LogEntry } from '../wal/record';
import { writeContinuedLog } from './continued-log';
import { StoppedLog } from './stopped-log';

const identity = { clusterId: 'cluster-2', nodeId: 'node-1', incarnation: 'second' };
const singleVoter = configuration(['node-1#second']);
const command = (index: number, term = 7): LogEntry => ({
  index,
  term,
  kind: 'command',
  data: Buffer.from(`${index}`),
});

describe('writeContinuedLog', () => {
  let directory: string;
  beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'config-guardian-log-'))));
  afterEach(() => rmSync(directory, { recursive: true }));

  it("starts after the state's position, in the state's term", () => {
    writeContinuedLog(directory, { identity, configuration: singleVoter, after: { index: 1_000_000_041, term: 6 } });
    const log = WriteAheadLog.open(new RealFileSystem(), directory);
    expect(log.identity).toEqual(identity);
    expect([log.firstIndex, log.lastIndex, log.termAt(1_000_000_041)]).toEqual([1_000_000_042, 1_000_000_041, 6]);
    expect(log.hardState).toEqual({ term: 6, vote: null });
    expect(log.installing).toBeNull();
    log.close();
  });

  it('stores any number of entries and records their highest term', async () => {
    const entries = Array.from({ length: 2_500 }, (_, n) => command(42 + n, n < 2_000 ? 7 : 8));
    writeContinuedLog(directory, { identity, configuration: singleVoter, after: { index: 41, term: 6 }, entries });
    const stopped = await StoppedLog.open(directory);
    expect([...stopped.entriesAfter({ index: 41, term: 6 })]).toMatchObject(entries);
    expect([...stopped.entriesAfter({ index: 2_040, term: 7 })]).toMatchObject(entries.slice(1_999));
    stopped.close();
    const log = WriteAheadLog.open(new RealFileSystem(), directory);
    expect(log.hardState).toEqual({ term: 8, vote: null });
    log.close();
  });

  it('can start at index 0', () => {
    writeContinuedLog(directory, { identity, configuration: singleVoter, after: { index: 0, term: 0 } });
    const log = WriteAheadLog.open(new RealFileSystem(), directory);
    expect([log.firstIndex, log.lastIndex]).toEqual([1, 0]);
    log.close();
  });

  it('yields no entries after a position that is not in the log', async () => {
    writeContinuedLog(directory, {
      identity,
      configuration: singleVoter,
      after: { index: 41, term: 6 },
      entries: [command(42), command(43)],
    });
    const stopped = await StoppedLog.open(directory);
    expect([...stopped.entriesAfter({ index: 42, term: 8 })]).toEqual([]);
    expect([...stopped.entriesAfter({ index: 50, term: 7 })]).toEqual([]);
    stopped.close();
  });

  it('cannot be read while a node has it open', async () => {
    writeContinuedLog(directory, { identity, configuration: singleVoter, after: { index: 1, term: 1 } });
    const unlock = await new RealFileSystem().lock(directory);
    await expect(StoppedLog.open(directory)).rejects.toThrow(DirectoryInUse);
    unlock();
    const stopped = await StoppedLog.open(directory);
    expect(stopped.lastIndex).toBe(1);
    await expect(StoppedLog.open(directory)).rejects.toThrow(DirectoryInUse);
    stopped.close();
  });
});
