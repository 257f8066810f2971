import { startIndexOf } from '@config-guardian/raft-node';
import type { DataSource } from 'typeorm';
import { DatabaseSession } from '../database/database-session';
import { DatabaseError } from '../database/open-database';
import type { CommandRegistry } from './command.registry';
import { forceDurable } from './persister/batch';
import type { CommandOutcomeEntity } from './tables/command-outcome.entity';
import { type NodeIdentity, readAppliedIndex } from './persister/meta';
import type { RaftMetaEntity } from './tables/raft-meta.entity';
import {
  claimEmptyDatabase,
  type LogRange,
  requireLogReaches,
  requireNoGapBeforeLog,
  requireSameOwner,
} from './restore-state.checks';
import { StateMachine } from './state-machine';
import { outcomesInWindow } from './outcome-window';
import { forEachChunk, positionOf, readMeta } from './stored-rows';
import type { TableDefinition, VersionedRow } from './state/table-definition';

export interface RestoreStateOptions {
  readonly windowLength?: number;
  /** If true, a database that is behind the log's first entry is accepted, because the log will fetch a snapshot. */
  readonly mayHavePeers?: boolean;
}

/**
 * Loads the state machine from the database. The log continues at the next index. Throws a DatabaseError that says what
 * to do if the database does not match this node's log.
 */
export async function restoreState(
  dataSource: DataSource,
  registry: CommandRegistry,
  identity: NodeIdentity,
  log: LogRange,
  options: RestoreStateOptions = {},
): Promise<StateMachine> {
  const machine = new StateMachine(registry, options);
  const session = await DatabaseSession.open(dataSource, 'config-guardian boot');
  try {
    // The previous process may have died during a commit. Wait for that commit, so that it is not mistaken for another
    // writer's.
    await readAppliedIndex(session);
    const meta = await readMeta(session, dataSource);
    if (meta) requireSameOwner(meta, identity);
    const startIndex = startIndexOf(identity.clusterId);
    if (!meta && log.firstIndex === startIndex + 1) machine.restore({ ...machine.position, index: startIndex }, '');
    const appliedIndex = meta?.appliedIndex ?? machine.position.index;
    requireLogReaches(appliedIndex, log);
    if (!options.mayHavePeers) requireNoGapBeforeLog(appliedIndex, log);
    // This connection may be seeing an asynchronous commit. The log relies on this position from now on, so it must
    // survive a PostgreSQL crash.
    if (meta) await forceDurable(session, meta.appliedIndex);
    if (meta) await loadState(session, dataSource, machine, registry.tables);
    else await claimEmptyDatabase(session, identity, machine, registry.tables);
    return machine;
  } finally {
    session.close();
  }
}

/** Loads all tables in one transaction, so that the rows form a consistent snapshot. */
async function loadState(
  session: DatabaseSession,
  dataSource: DataSource,
  machine: StateMachine,
  tables: readonly TableDefinition<object, string>[],
): Promise<void> {
  await session.query('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY');
  const meta = await readMeta(session, dataSource);
  if (!meta) throw new DatabaseError('The raft_meta row disappeared while this node was starting. Restart the node.');
  for (const table of tables) {
    if (table.kind === 'history') continue;
    await forEachChunk(session, dataSource, table, '', (rows) => {
      for (const row of rows) machine.state.load(table.name, row as VersionedRow);
    });
  }
  const outcomes = tables.find(({ name }) => name === 'command_outcomes');
  const windowCondition = outcomesInWindow(meta.appliedIndex, machine.window.length);
  if (outcomes) {
    await forEachChunk(session, dataSource, outcomes, windowCondition, (rows) => {
      for (const row of rows) {
        const { index, commandId, fingerprint, outcome } = row as CommandOutcomeEntity;
        machine.window.add(commandId, index, fingerprint, outcome);
      }
    });
  }
  await session.query('COMMIT');
  machine.restore(positionOf(meta), meta.membership);
  verifyRowHash(machine, meta);
}

function verifyRowHash(machine: StateMachine, meta: RaftMetaEntity): void {
  const { rowHash } = machine.position;
  if (rowHash === meta.rowHash) return;
  throw new DatabaseError(
    `The database's rows do not match the hash stored at index ${meta.appliedIndex} (${rowHash} instead of ` +
      `${meta.rowHash}): they were changed outside this service, or storage is corrupted. Restore this node from a ` +
      'backup. In a cluster, remove it and add a new node instead.',
  );
}
