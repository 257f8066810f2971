import 'reflect-metadata';
import * as fc from 'fast-check';
import type { CommittedEntry } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { Persister } from '../../apps/server/src/storage/consensus/persister/persister';
import { PendingRows } from '../../apps/server/src/storage/consensus/persister/pending';
import { restoreState } from '../../apps/server/src/storage/consensus/restore-state';
import { type AppliedEntry, StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { cases } from '../support/runner/cases';
import { createRegistry } from '../support/node/every-feature';
import { aMigratedDatabase, identity, openedDataSource } from '../support/storage/persisted-node';
import { ProposingNode } from '../support/storage/proposing-node';
import { databaseRows, normalizeRows, stateRows } from '../support/storage/state-rows';
import { historyOf } from './invariants';
import { Pick } from './pick';
import { bursts, emptyTally, RandomRun } from './random-run';
import { redactedRow } from '../support/changes/redactions';
import type { ContentRemovalEntity, CopyErasureEntity } from '../../apps/server/src/changes/retention/retention.entity';

const numRuns = cases(3);
const registry = createRegistry();

/** Short enough that outcomes expire, so that a restart must load exactly the remaining ones. */
const windowLength = 60;

interface RunningNode {
  readonly machine: StateMachine;
  readonly persister: Persister;
  readonly fatal: readonly Error[];
}

/** Boots from the database's current contents, as a node does. */
async function boot(dataSource: DataSource, lastIndex: number, pick: Pick): Promise<RunningNode> {
  const machine = await restoreState(dataSource, registry, identity, { firstIndex: 1, lastIndex }, { windowLength });
  const fatal: Error[] = [];
  const persister = new Persister(dataSource, registry.tables, {
    windowLength,
    maxBatchRows: pick.of([1, 7, 50, 4_000]),
    syncIntervalMs: pick.of([0, 5, 200]),
    stopTimeoutMs: pick.of([0, 10_000]),
    onFatal: (error) => fatal.push(error),
    onDurable: () => undefined,
    log: { warn: () => undefined, error: () => undefined },
  });
  persister.start(machine.position);
  return { machine, persister, fatal };
}

/** Applies the entries in batches of random size, sometimes waiting for the database in between. */
async function feed(
  { machine, persister }: RunningNode,
  entries: readonly CommittedEntry[],
  pick: Pick,
): Promise<void> {
  for (let at = 0; at < entries.length;) {
    const group = entries.slice(at, (at += 1 + pick.below(12)));
    const applied = group.map((entry) => machine.apply(entry));
    persister.enqueue(applied, machine.position, '{"voters":["node-1"]}');
    // oxlint-disable-next-line no-dupe-else-if -- Each call draws a new random number.
    if (pick.chance(0.3)) await persister.waitForFlush(machine.position.index);
    else if (pick.chance(0.3)) await new Promise((resolve) => setImmediate(resolve));
  }
}

const storedOutcomes = (machine: StateMachine, applied: readonly AppliedEntry[]) =>
  applied.map(({ commandId }) => (commandId === null ? null : (machine.window.find(commandId) ?? null)));

/** Rows of these tables may lack a note, as in the first release, although the column exists. */
const tablesWithNotes: ReadonlySet<string> = new Set(['config_revisions', 'schema_versions']);

function historyRows(node: ProposingNode): Readonly<Record<string, readonly string[]>> {
  const tables = registry.tables.filter(({ kind }) => kind === 'history').map(({ name }) => name);
  const oldest = node.machine.position.index - windowLength;
  const isKept = (table: string, row: { readonly index: number }) => table !== 'command_outcomes' || row.index > oldest;
  const copyRemovals = historyOf<CopyErasureEntity>(node, 'copy_erasures').map((erasure): ContentRemovalEntity => ({
    ...erasure,
    reason: 'erased',
    itemIndexes: '[]',
    environmentIds: '[]',
  }));
  const removals = [...historyOf<ContentRemovalEntity>(node, 'content_removals'), ...copyRemovals];
  const deletedComments = new Set(
    historyOf<{ commentIndex: number }>(node, 'comment_removals').map(({ commentIndex }) => commentIndex),
  );
  const revisions = historyOf<Record<string, unknown>>(node, 'config_revisions');
  return Object.fromEntries(
    tables.map((table) => [
      table,
      normalizeRows(
        historyOf<{ index: number }>(node, table)
          .filter((row) => isKept(table, row))
          .map((row) => (table === 'request_comments' && deletedComments.has(row.index) ? { ...row, text: null } : row))
          .map((row) => redactedRow(table, row, removals, revisions))
          .map((row) => (tablesWithNotes.has(table) ? { note: null, ...row } : row)),
      ),
    ]),
  );
}

describe('random runs against PostgreSQL', () => {
  const tally = emptyTally();
  let restarts = 0;
  let replayed = 0;

  async function check(seed: number, node: ProposingNode, dataSource: DataSource): Promise<void> {
    const pick = new Pick(seed);
    const lastIndex = node.log.length;
    const stops = [...new Set([pick.below(lastIndex), pick.below(lastIndex), lastIndex])].sort((a, b) => a - b);
    let running = await boot(dataSource, lastIndex, pick);
    for (const stop of stops) {
      await feed(running, node.log.slice(running.machine.position.index, stop), pick);
      if (pick.chance(0.5)) await running.persister.waitForFlush(running.machine.position.index);
      await running.persister.stop();
      expect(running.fatal).toEqual([]);
      running = await boot(dataSource, lastIndex, pick);
      restarts += 1;
      replayed += stop - running.machine.position.index;
      const fresh = new StateMachine(createRegistry(), { windowLength });
      for (const entry of node.log.slice(0, running.machine.position.index)) fresh.apply(entry);
      expect(running.machine.hash).toBe(fresh.hash);
      expect(storedOutcomes(running.machine, node.applied)).toEqual(storedOutcomes(fresh, node.applied));
    }
    await feed(running, node.log.slice(running.machine.position.index), pick);
    await running.persister.waitForFlush(lastIndex);
    expect(running.machine.hash).toBe(node.machine.hash);
    expect(await databaseRows(dataSource)).toEqual(stateRows(node.machine));
    expect(await databaseRows(dataSource, 'history')).toEqual(historyRows(node));
    await running.persister.stop();
    expect(running.fatal).toEqual([]);
  }

  it('persist the state exactly for any batch boundaries, and recover it after a restart at any point', async () => {
    const database = await aMigratedDatabase();
    const dataSource = await openedDataSource(database.url);
    const rows = new PendingRows(dataSource, registry.tables);
    const tables = dataSource.entityMetadatas.map(({ tableName }) => tableName).join(', ');
    const run = fc.property(fc.integer(), bursts(80), async (seed, list) => {
      await dataSource.query(`TRUNCATE ${tables}`);
      const node = new ProposingNode(new StateMachine(createRegistry(), { windowLength }), (changes) =>
        rows.findUnstorable(changes),
      );
      await new RandomRun(node, tally).play(list);
      if (node.log.length > 0) await check(seed, node, dataSource);
    });
    try {
      await fc.assert(run, { numRuns });
    } finally {
      await dataSource.destroy();
      await database.drop();
    }
    const { applied, rejected, unstorable, repeated } = tally;
    console.log(
      `${applied} applied, ${rejected} rejected, ${repeated} repeated, ${unstorable} refused before the log; ${restarts} restarts, ${replayed} entries replayed after them`,
    );
    expect(restarts).toBeGreaterThanOrEqual(numRuns);
    // Only some restarts find the database behind the log.
    if (numRuns >= 12) expect(replayed).toBeGreaterThan(0);
  });
});
