import type { CommandEntry, Configuration, LogStorage, Ready } from '@config-guardian/raft';

type Write = Pick<Ready, 'snapshot' | 'hardState' | 'entries'>;

/** The operations that the suite needs in addition to LogStorage: writing and compacting. */
export interface WritableStorage extends LogStorage {
  write(ready: Write): void;
  /** Stores a snapshot at `index` and compacts the log up to it. */
  compactAt(index: number): void;
}

const command = (index: number, term: number): CommandEntry => ({
  type: 'command',
  index,
  term,
  data: Uint8Array.of(index, term),
});
const writeOf = (entries: Write['entries']): Write => ({ snapshot: null, hardState: null, entries });

/** The contract that every LogStorage implementation must meet. */
export function logStorageContract(
  name: string,
  createStorage: (initialConfiguration: Configuration) => WritableStorage,
): void {
  const initialConfiguration = { voters: ['1', '2'], outgoing: [], learners: [], learnersNext: [], autoLeave: false };
  const aStorage = (...terms: number[]) => {
    const storage = createStorage(initialConfiguration);
    storage.write(writeOf(terms.map((term, at) => command(at + 1, term))));
    return storage;
  };

  describe(`LogStorage contract: ${name}`, () => {
    it('starts empty at index 1 with its initial configuration', () => {
      const storage = createStorage(initialConfiguration);
      expect([storage.firstIndex(), storage.lastIndex(), storage.term(0), storage.term(1)]).toEqual([
        1,
        0,
        0,
        undefined,
      ]);
      expect(storage.initialState()).toEqual({
        hardState: { term: 0, vote: null, commit: 0 },
        configuration: initialConfiguration,
        configurationIndex: 0,
      });
    });

    it('returns written entries up to a size limit, but always at least one', () => {
      const storage = aStorage(1, 1, 2);
      expect(storage.entries(1, 4, Infinity)).toEqual([command(1, 1), command(2, 1), command(3, 2)]);
      expect(storage.entries(2, 4, 1)).toEqual([command(2, 1)]);
      expect(storage.entries(1, 4, 60)).toEqual([command(1, 1), command(2, 1)]);
      expect(storage.term(3)).toBe(2);
    });

    it('discards everything from the first written index onward', () => {
      const storage = aStorage(1, 1, 1, 1);
      storage.write(writeOf([command(2, 3)]));
      expect(storage.lastIndex()).toBe(2);
      expect(storage.entries(1, 3, Infinity)).toEqual([command(1, 1), command(2, 3)]);
    });

    it('stores the term and vote', () => {
      const storage = aStorage(1);
      storage.write({ snapshot: null, hardState: { term: 4, vote: '2', commit: 1 }, entries: [] });
      expect(storage.initialState().hardState).toEqual({ term: 4, vote: '2', commit: 1 });
    });

    it('compacts a prefix but keeps the term of the last compacted entry', () => {
      const storage = aStorage(1, 2, 3);
      storage.compactAt(2);
      expect([storage.firstIndex(), storage.lastIndex()]).toEqual([3, 3]);
      expect([storage.term(1), storage.term(2), storage.term(3)]).toEqual([undefined, 2, 3]);
      expect(storage.snapshot()).toMatchObject({ index: 2, term: 2 });
    });

    it.each([
      ["replaces the log if the snapshot's position is not in it", 4, 4],
      ["keeps later entries if the snapshot's position is in the log", 1, 3],
    ])('installs a snapshot and %s', (_, term, lastIndex) => {
      const storage = aStorage(1, 1, 1);
      const index = term === 4 ? 4 : 2;
      const snapshot = { index, term, configuration: initialConfiguration, data: new Uint8Array(0) };
      storage.write({ snapshot, hardState: { term, vote: null, commit: index }, entries: [] });
      expect([storage.firstIndex(), storage.lastIndex(), storage.term(index)]).toEqual([index + 1, lastIndex, term]);
      expect(storage.initialState()).toMatchObject({ configuration: initialConfiguration, configurationIndex: index });
    });
  });
}
