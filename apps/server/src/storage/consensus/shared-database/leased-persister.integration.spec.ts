import 'reflect-metadata';
import { type CommittedEntry, startIndexOf } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { eventually } from '../../../../../../test/support/common/eventually';
import { aMigratedDatabase, openedDataSource } from '../../../../../../test/support/storage/persisted-node';
import type { TestDatabase } from '../../../../../../test/support/postgres/postgres';
import { aProjectRow } from '../../../../../../test/support/storage/rows';
import { aRowRegistry, changeEntry, databaseRows, stateRows } from '../../../../../../test/support/storage/state-rows';
import { HashCheckpoints } from '../hashes/hash-checkpoints';
import { NodeObservation } from '../observation/node-observation';
import { SharedState } from './shared-state';

const clusterId = 'cluster';

/** A replica whose log never fails. */
class Replica {
  readonly fatalErrors: Error[] = [];
  readonly reloadReasons: string[] = [];
  readonly warnings: string[] = [];
  /** The log is trimmed only up to this index. */
  releasedIndex = 0;
  holdsLease = false;
  hasLostEntries = false;
  state!: SharedState;

  constructor(private readonly dataSource: DataSource) {}

  async start(): Promise<this> {
    const recordWarning = (message: string): void => void this.warnings.push(message);
    this.state = await SharedState.restore(
      this.dataSource,
      aRowRegistry(),
      { clusterId },
      {
        onFatal: (error) => this.fatalErrors.push(error),
        onBehind: (reason) => this.reloadReasons.push(reason),
        onDurable: (index) => (this.releasedIndex = index),
        log: { warn: recordWarning, error: recordWarning },
        hashCheckpoints: new HashCheckpoints(),
        observation: new NodeObservation(),
        hasLostEntries: async () => this.hasLostEntries,
        holdsLease: () => this.holdsLease,
      },
    );
    return this;
  }

  setLease(holdsLease: boolean): void {
    this.holdsLease = holdsLease;
    this.state.persister.wake();
  }
}

describe('LeasedPersister', () => {
  let database: TestDatabase;
  let sources: DataSource[];
  let replicas: Replica[];
  let index: number;

  beforeEach(async () => {
    database = await aMigratedDatabase();
    sources = [await openedDataSource(database.url), await openedDataSource(database.url)];
    replicas = await Promise.all(sources.map((source) => new Replica(source).start()));
    index = startIndexOf(clusterId);
  });
  afterEach(async () => {
    await Promise.all(replicas.map(({ state }) => state.persister.stop()));
    for (const source of sources) await source.destroy();
    await database.drop();
  });

  const both = (): [Replica, Replica] => replicas as [Replica, Replica];
  const entries = (count: number): readonly CommittedEntry[] =>
    Array.from({ length: count }, () => {
      index += 1;
      return changeEntry(index, { put: [['projects', aProjectRow(`project-${index}`)]] });
    });
  const expectConsistent = async (): Promise<void> => {
    const [one, two] = both();
    await Promise.all(replicas.map(({ state }) => state.waitForFlush(index)));
    expect(await databaseRows(sources[0] as DataSource)).toEqual(stateRows(one.state.machine));
    const restarted = await new Replica(sources[1] as DataSource).start();
    expect(restarted.state.machine.hash).toBe(one.state.machine.hash);
    await restarted.state.persister.stop();
    expect([one.fatalErrors, two.fatalErrors, one.reloadReasons, two.reloadReasons]).toEqual([[], [], [], []]);
  };

  it('writes from the lease holder, and other replicas see the progress', async () => {
    const [one, two] = both();
    one.setLease(true);
    const batch = entries(3);
    for (const { state } of replicas) state.apply(batch);
    await two.state.waitForFlush(index);
    expect(two.state.persister.status()).toMatchObject({ flushedIndex: index, connected: true });
    await expectConsistent();
  });

  it('writes nothing to a server whose log lacks the applied entries', async () => {
    const [one] = both();
    const before = stateRows(one.state.machine);
    const batch = entries(3);
    for (const { state } of replicas) state.apply(batch);
    one.hasLostEntries = true;
    one.setLease(true);
    await eventually(() => one.warnings.some((warning) => warning.includes('lacks entries')));
    expect(await databaseRows(sources[0] as DataSource)).toEqual(before);
    one.hasLostEntries = false;
    await expectConsistent();
  });

  it('resumes where the previous writer stopped, even in the middle of a group', async () => {
    const [one, two] = both();
    one.setLease(true);
    const [first, second, third] = entries(3) as [CommittedEntry, CommittedEntry, CommittedEntry];
    one.state.apply([first]);
    one.state.apply([second]);
    await one.state.waitForFlush(second.index);
    one.setLease(false);
    two.state.apply([first, second, third]);
    two.setLease(true);
    one.state.apply([third]);
    await expectConsistent();
  });

  it.each([
    ['was running', false],
    ['has restarted', true],
  ])('releases the log after a failover without a further write, if the new writer %s', async (_, hasRestarted) => {
    const [one, two] = both();
    one.setLease(true);
    const batch = entries(2);
    for (const { state } of replicas) state.apply(batch);
    await one.state.waitForFlush(index);
    await one.state.persister.stop();
    if (hasRestarted) {
      await two.state.persister.stop();
      two.releasedIndex = 0;
      await two.start();
    }
    two.setLease(true);
    await eventually('the log is released', (seen) => seen(two.releasedIndex) === index);
  });

  it('writes everything exactly once when two replicas believe that they hold the lease', async () => {
    for (const replica of replicas) replica.setLease(true);
    for (let round = 0; round < 40; round += 1) {
      const batch = entries(1 + (round % 5));
      for (const { state } of replicas) state.apply(batch);
      if (round % 10 === 0) await both()[round % 2]?.state.waitForFlush(index);
    }
    await expectConsistent();
  });

  it('reconnects and continues after the primary changes', async () => {
    const [one, two] = both();
    one.setLease(true);
    for (let round = 0; round < 5; round += 1) {
      const batch = entries(2);
      for (const { state } of replicas) state.apply(batch);
      one.state.persister.reconnect();
    }
    await two.state.waitForFlush(index);
    await expectConsistent();
  });

  it('rejects waiters with a retryable error when it stops for a state reload', async () => {
    const [one] = both();
    one.state.apply(entries(1));
    const flush = one.state.waitForFlush(index);
    const rejection = expect(flush).rejects.toMatchObject({ code: 'not-ready', detail: { retryAfterSeconds: 1 } });
    await one.state.persister.stop();
    await rejection;
    await expect(one.state.waitForFlush(index)).rejects.toMatchObject({ code: 'not-ready' });
  });

  it('reloads the state if the tables lack rows that the writer no longer has', async () => {
    const [one] = both();
    one.setLease(true);
    const batch = entries(2);
    for (const { state } of replicas) state.apply(batch);
    await one.state.waitForFlush(index);
    await eventually('durable entries are released', () => one.state.persister.status().pendingEntries === 0);
    one.setLease(false);
    await sources[1]?.query('UPDATE raft_meta SET applied_index = applied_index - 1');
    one.setLease(true);
    await eventually('the replica notices', () => one.reloadReasons[0]);
    expect(one.reloadReasons).toEqual([expect.stringMatching(/^the tables have rolled back to index \d+, below \d+$/)]);
  });
});
