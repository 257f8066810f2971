import { configuration } from '@config-guardian/raft';
import type { Configuration, Entry, Snapshot } from '@config-guardian/raft';
import { SimulatedDisk } from '../../libs/raft-node/src/disk/simulated-disk';
import { fromLogEntry, toLogEntry } from '../../libs/raft-node/src/entry-codec';
import { WriteAheadLog } from '../../libs/raft-node/src/wal/write-ahead-log';
import { DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS } from '../../libs/raft-node/test/wal-fixtures';
import { logStorageContract } from '../../libs/raft/test/log-storage.contract';
import { MemberStorage } from './member-storage';
import type { AppliedState } from './member-storage';

/** A fake state machine whose position is set by the test. */
class FakeState implements AppliedState {
  syncs = 0;

  constructor(private at: Snapshot) {}

  position(): Snapshot {
    return this.at;
  }

  snapshot(): Snapshot {
    return this.at;
  }

  install(snapshot: Snapshot): void {
    this.at = snapshot;
  }

  sync(): void {
    this.syncs += 1;
  }
}

const data = new Uint8Array(0);
const initialConfiguration = configuration(['n1#a', 'n2#a']);

function aStorage(from: Configuration = initialConfiguration) {
  const disk = new SimulatedDisk({ seed: 1 });
  const state = new FakeState({ index: 0, term: 0, configuration: from, data });
  const storage = MemberStorage.open(WriteAheadLog.create(disk, DIRECTORY, IDENTITY, SMALL_WAL_OPTIONS), state);
  const reopen = () => {
    disk.losePower();
    return MemberStorage.open(WriteAheadLog.open(disk, DIRECTORY, SMALL_WAL_OPTIONS), state);
  };
  return { disk, state, storage, reopen };
}

logStorageContract('the write-ahead log', (from) => {
  const { storage, state } = aStorage(from);
  return {
    initialState: () => storage.initialState(),
    firstIndex: () => storage.firstIndex(),
    lastIndex: () => storage.lastIndex(),
    term: (index) => storage.term(index),
    entries: (lo, hi, maxSize) => storage.entries(lo, hi, maxSize),
    snapshot: () => storage.snapshot(),
    write: (work) => storage.write([work]),
    compactAt: (index) => {
      state.install({ index, term: storage.term(index)!, configuration: from, data });
      storage.release(index);
    },
  };
});

describe('MemberStorage', () => {
  const entries: Entry[] = [
    { type: 'no-op', index: 1, term: 1 },
    { type: 'command', index: 2, term: 1, data: Buffer.from('set x') },
    { type: 'configuration', index: 3, term: 1, configuration: configuration(['n1#a'], ['n2#a']) },
  ];
  const hardState = { term: 1, vote: 'n1#a', commit: 2 };

  it('round-trips every entry type', () => {
    expect(entries.map(toLogEntry).map(fromLogEntry)).toEqual(entries);
  });

  it('recovers everything written before a power loss', () => {
    const { storage, reopen } = aStorage();
    storage.write([{ hardState, snapshot: null, entries }]);
    const reopened = reopen();
    expect(reopened.entries(1, 4, Infinity)).toEqual(entries);
    expect(reopened.initialState()).toEqual({
      hardState: { term: 1, vote: 'n1#a', commit: 0 },
      configuration: initialConfiguration,
      configurationIndex: 0,
    });
  });

  it('finishes a snapshot install that was interrupted after the state machine was updated', () => {
    const snapshot = { index: 9, term: 4, configuration: configuration(['n1#a']), data };
    const work = { hardState: { term: 4, vote: null, commit: 9 }, snapshot, entries: [] };
    const outcomes = Array.from({ length: 4 }, (_, operations) => {
      const { disk, storage, reopen, state } = aStorage();
      storage.write([{ hardState, snapshot: null, entries }]);
      disk.dieAfter(operations);
      expect(() => storage.write([work])).toThrow();
      const reopened = reopen();
      expect(reopened.lastIndex()).toBe(state.position().index === 9 ? 9 : 3);
      return reopened.lastIndex();
    });
    expect(new Set(outcomes)).toEqual(new Set([3, 9]));
  });

  it('discards entries for a pending install only after the state at its index is durable', () => {
    const snapshot = { index: 3, term: 1, configuration: configuration(['n1#a']), data };
    const work = { hardState: null, snapshot, entries: [] };
    const { disk, storage, reopen, state } = aStorage();
    storage.write([{ hardState, snapshot: null, entries }]);
    disk.dieAfter(1);
    expect(() => storage.write([work])).toThrow();
    expect(reopen().firstIndex()).toBe(1);
    expect(state.syncs).toBe(0);
    // The install is abandoned, and applying the entries reaches the index of its marker.
    state.install(snapshot);
    expect(reopen().firstIndex()).toBe(4);
    expect(state.syncs).toBe(1);
  });

  it('rejects a state machine that does not match the log', () => {
    const { storage, state, reopen } = aStorage();
    storage.write([{ hardState, snapshot: null, entries }]);
    state.install({ index: 4, term: 1, configuration: initialConfiguration, data });
    expect(reopen).toThrow('has applied 4');
  });
});
