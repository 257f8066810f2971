import { parseHistory } from './history-notation';
import { checkLocalReads, type IndexedChange, type LocalRead } from './local-reads';

const changes: readonly IndexedChange[] = parseHistory(`
  p 0-1 create a -> done 1
  p 100-110 write b @1 -> done 2
  p 200-210 write c @2 -> done 3`).map((operation, n) => ({ operation, index: 10 * (n + 1) }));

function read(line: string, index: number, overrides: Partial<LocalRead> = {}): LocalRead {
  const [operation] = parseHistory(line);
  return { ...operation, index, maxStalenessMs: null, minIndex: null, isOfOwnWrite: false, ...overrides } as LocalRead;
}

const failuresOf = (...reads: LocalRead[]) => checkLocalReads(reads, changes, []);

describe('checkLocalReads', () => {
  it('accepts stale responses from a lagging node, and newer ones from another', () => {
    const reads = [
      read('q@node-1 300-301 read -> found 3 c', 30),
      read('q@node-2 302-303 read -> found 1 a', 10),
      read('q@node-2 304-305 read -> found 2 b', 20),
    ];
    expect(failuresOf(...reads)).toEqual([]);
  });

  it('rejects going back in time on one node', () => {
    const reads = [read('q@node-2 300-301 read -> found 2 b', 20), read('r@node-2 302-303 read -> found 1 a', 10)];
    expect(failuresOf(...reads)).toEqual([expect.stringContaining('back in time from index 20 to 10')]);
  });

  it('imposes no order on overlapping reads', () => {
    const reads = [read('q@node-2 300-305 read -> found 2 b', 20), read('r@node-2 301-302 read -> found 1 a', 10)];
    expect(failuresOf(...reads)).toEqual([]);
  });

  it('accepts staleness within maxStaleness, and nothing older', () => {
    const within = read('q 250-251 read -> found 2 b', 20, { maxStalenessMs: 100 });
    expect(failuresOf(within)).toEqual([]);
    const beyond = read('q 320-321 read -> found 2 b', 20, { maxStalenessMs: 100 });
    expect(failuresOf(beyond)).toEqual([expect.stringContaining('older than 100 ms: index 20, but 30')]);
  });

  it('rejects a response from before minIndex', () => {
    expect(failuresOf(read('q 300-301 read -> found 2 b', 20, { minIndex: 20 }))).toEqual([]);
    expect(failuresOf(read('q 300-301 read -> found 1 a', 19, { minIndex: 20 }))).toEqual([
      expect.stringContaining('index 19 instead of 20'),
    ]);
  });

  it('rejects a response that contradicts its own index', () => {
    expect(failuresOf(read('q 300-301 read -> found 2 b', 30))).toEqual([expect.stringContaining('index 30 without')]);
    expect(failuresOf(read('q 300-301 read -> found 2 z', 20))).toEqual([expect.stringContaining('index 20 without')]);
  });

  it('rejects a missing config unless it may have been deleted', () => {
    const missing = read('q 300-301 read -> missing', 30);
    expect(failuresOf(missing)).toEqual([expect.stringContaining('index 30 without')]);
    // This read's index precedes the config's creation.
    expect(failuresOf(read('q 300-301 read -> missing', 9))).toEqual([]);
    const withDeletion = (deleted: string) => checkLocalReads([missing], changes, parseHistory(deleted));
    expect(withDeletion('r 210-220 delete @3 -> done 4')).toEqual([]);
    expect(withDeletion('r 210-? delete @3 -> unknown')).toEqual([]);
    for (const irrelevant of [
      'r 210-220 delete @2 -> conflict 3',
      'r 302-310 delete @3 -> done 4',
      'r 150-160 delete @2 -> done 3',
    ])
      expect(withDeletion(irrelevant)).toHaveLength(1);
  });
});
