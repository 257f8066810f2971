import { setTimeout as delay } from 'node:timers/promises';
import { type CommittedEntry, startIndexOf } from '@config-guardian/raft-node';
import { HashCheckpoints } from '../../../apps/server/src/storage/consensus/hashes/hash-checkpoints';
import { NodeObservation } from '../../../apps/server/src/storage/consensus/observation/node-observation';
import { SharedState } from '../../../apps/server/src/storage/consensus/shared-database/shared-state';
import { runMigrations } from '../../../apps/server/src/storage/database/run-migrations';
import { eventually, waitTimeoutMs } from '../../support/common/eventually';
import { openedDataSource } from '../../support/storage/persisted-node';
import { queryOnce } from '../../support/postgres/postgres-directory';
import type { PostgresPair } from '../../support/postgres/postgres-pair';
import { aProjectRow } from '../../support/storage/rows';
import { aRowRegistry, changeEntry } from '../../support/storage/state-rows';
import { TestReplica } from '../../../libs/database-log/test/test-replicas';

/** Injects a failure into a primary/standby pair. Returns the violated guarantee, or undefined. */
export type Scenario = (pair: PostgresPair) => Promise<string | undefined>;

async function withReplicas(
  pair: PostgresPair,
  count: number,
  work: (replicas: readonly TestReplica[]) => Promise<string | undefined>,
): Promise<string | undefined> {
  await queryOnce(pair.urlOf(), 'DROP SCHEMA public CASCADE; CREATE SCHEMA public');
  const replicas: TestReplica[] = [];
  try {
    for (let n = 1; n <= count; n += 1) {
      const replica = new TestReplica(`replica-${n}`, pair.urlOf(await pair.link()));
      replicas.push(replica);
      await replica.start();
    }
    return await work(replicas);
  } finally {
    await Promise.all(replicas.map(({ log }) => log?.stop()));
  }
}

/** A replica that is still connected to the old primary must not serve stale reads from it. */
export const readsOfDeposedPrimary: Scenario = (pair) =>
  withReplicas(pair, 2, async ([one, two]) => {
    if (!one || !two) return 'there are no replicas';
    await one.propose('before');
    await pair.failOver('lives');
    pair.routeSomeToOldPrimary();
    const { index } = await two.propose('after');
    const read = await one.log.readIndex({ deadlineMs: performance.now() + 10_000 }).catch(() => Infinity);
    return read < index ? `a read was confirmed at ${read}, after ${index} was acknowledged` : undefined;
  });

/**
 * An entry that only the primary has must not be applied or acknowledged, even if the wait for the standby is
 * cancelled.
 */
export const waitForStandbyCancelled: Scenario = (pair) =>
  withReplicas(pair, 1, async ([one]) => {
    if (!one) return 'there is no replica';
    await one.propose('before');
    await pair.standby.follow(undefined);
    const proposed = one.propose('alone');
    const cancelWaits = (): Promise<number> => pair.primary.releaseWaitingCommits('pg_cancel_backend');
    await eventually('a commit waits', async () => (await cancelWaits()) || undefined);
    // The lease commit may be waiting too, so cancel repeatedly.
    const isDone = Promise.race([proposed.then(Boolean, Boolean), delay(10_000, true)]);
    while (!(await Promise.race([isDone, delay(100, false)]))) await cancelWaits();
    const applied = one.consumer.commands.length;
    await pair.failOver();
    await one.log.readIndex({ deadlineMs: performance.now() + waitTimeoutMs }).catch(() => undefined);
    await proposed.catch(() => undefined);
    return applied > 1 || one.reloadReasons.length > 0
      ? 'an entry was applied that the new primary does not have'
      : undefined;
  });

/** An index that clients have seen must not be reused after a failover that lost its entry. */
export const indexesAfterLoss: Scenario = (pair) =>
  withReplicas(pair, 1, async ([one]) => {
    if (!one) return 'there is no replica';
    const { index: keptIndex } = await one.propose('kept');
    await pair.standby.follow(undefined);
    await pair.primary.setSynchronousReplication(false);
    let lastLostIndex = keptIndex;
    for (let n = 1; n <= 5; n += 1) lastLostIndex = (await one.propose(`lost ${n}`)).index;
    await one.log.stop();
    await pair.failOver();
    await one.start(keptIndex);
    const { index } = await one.propose('new');
    return index <= lastLostIndex ? `index ${index} was reused` : undefined;
  });

/** Needs many rounds, because two writers rarely overlap on a busy machine. */
const maxRounds = 500;

/** Two replicas writing the tables concurrently must produce the same result as one. */
export const twoWriters: Scenario = async (pair) => {
  await queryOnce(pair.urlOf(), 'DROP SCHEMA public CASCADE; CREATE SCHEMA public');
  const dataSource = await openedDataSource(pair.urlOf());
  await runMigrations(dataSource);
  const clusterId = 'cluster';
  const failures: string[] = [];
  let fail: () => void = () => undefined;
  const failed = new Promise<void>((resolve) => (fail = resolve));
  const recordFailure = (failure: string): void => {
    failures.push(failure);
    fail();
  };
  const aState = (): Promise<SharedState> =>
    SharedState.restore(
      dataSource,
      aRowRegistry(),
      { clusterId },
      {
        onFatal: (error) => recordFailure(error.message),
        onBehind: recordFailure,
        onDurable: () => undefined,
        log: { warn: () => undefined, error: () => undefined },
        hashCheckpoints: new HashCheckpoints(),
        observation: new NodeObservation(),
        hasLostEntries: async () => false,
        holdsLease: () => true,
      },
    );
  const states = [await aState(), await aState()];
  try {
    let index = startIndexOf(clusterId);
    const entry = (): CommittedEntry => {
      index += 1;
      return changeEntry(index, { put: [['projects', aProjectRow(`project-${index}`)]] });
    };
    for (let round = 0; round < maxRounds && failures.length === 0; round += 1) {
      const batch = [entry(), entry()];
      for (const state of states) state.apply(batch);
      await Promise.race([states[round % 2]?.waitForFlush(index), failed]);
    }
    return failures[0];
  } finally {
    await Promise.all(states.map(({ persister }) => persister.stop()));
    await dataSource.destroy();
  }
};
