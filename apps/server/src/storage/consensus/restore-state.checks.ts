import type { DatabaseSession } from '../database/database-session';
import { DatabaseError } from '../database/open-database';
import { quote } from '../database/table-layout';
import { insertMetaRow, type NodeIdentity } from './persister/meta';
import type { RaftMetaEntity } from './tables/raft-meta.entity';
import type { StateMachine } from './state-machine';
import type { TableDefinition } from './state/table-definition';

/** The range of entries in the log. In an empty log, the last index is below the first. */
export interface LogRange {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /**
   * The index of a snapshot that was being installed when the node stopped. The database may already have it while the
   * log does not.
   */
  readonly installingIndex?: number | null;
}

/** Makes this node the owner of an empty database. Throws a DatabaseError if it is not empty. */
export async function claimEmptyDatabase(
  session: DatabaseSession,
  identity: NodeIdentity,
  machine: StateMachine,
  tables: readonly TableDefinition<object, string>[],
): Promise<void> {
  await session.query('BEGIN; SET LOCAL synchronous_commit = on');
  for (const { name } of tables) {
    const { rowCount } = await session.query(`SELECT 1 FROM ${quote(name)} LIMIT 1`);
    if (rowCount === 0) continue;
    throw new DatabaseError(
      `The database has rows in ${name} but no record of which node owns them (table raft_meta). Restore the ` +
        'whole database from a backup, or give this node an empty database.',
    );
  }
  const inserted = await insertMetaRow(session, identity, machine.position, machine.membership);
  await session.query('COMMIT');
  if (inserted) return;
  throw new DatabaseError('Another node claimed this database at the same time. Give every node its own database.');
}

export function requireSameOwner(stored: NodeIdentity & RaftMetaEntity, identity: NodeIdentity): void {
  const matches = (name: keyof NodeIdentity): boolean => stored[name] === identity[name];
  if (matches('clusterId') && matches('nodeId') && matches('incarnation')) return;
  const describeOwner = (owner: NodeIdentity): string =>
    `node ${owner.nodeId} (${owner.incarnation}) of cluster ${owner.clusterId}`;
  const remedy =
    matches('clusterId') && matches('nodeId')
      ? 'The data directory was emptied or replaced, but the database was not. Put the old data directory back, or ' +
        'empty both and rejoin the cluster.'
      : 'Correct DATABASE_URL or DATA_DIR: each node needs its own matching pair. If DATA_DIR/log was missing, a ' +
        'new one has been created: replace it with the old one, or restore a backup.';
  throw new DatabaseError(
    `The database belongs to ${describeOwner(stored)}, but the data directory belongs to ${describeOwner(identity)}. ${remedy}`,
  );
}

export function requireLogReaches(appliedIndex: number, { lastIndex, installingIndex }: LogRange): void {
  if (appliedIndex === installingIndex) return;
  if (appliedIndex > lastIndex) {
    throw new DatabaseError(
      `The database is at index ${appliedIndex}, ahead of the log, which ends at ${lastIndex}: the data ` +
        'directory is older than the database. Put the latest data directory back. In a cluster, you can instead ' +
        'remove this node, and add one with a new NODE_ID and empty storage.',
    );
  }
}

export function requireNoGapBeforeLog(appliedIndex: number, { firstIndex }: LogRange): void {
  if (appliedIndex + 1 < firstIndex) {
    throw new DatabaseError(
      `The database is at index ${appliedIndex}, but the log starts at ${firstIndex}: the database is empty or ` +
        'an old copy. Put the latest database back, or restore a backup into an empty DATA_DIR. In a cluster, start ' +
        'the node with CLUSTER_SECRET, and it fetches a snapshot from the other nodes.',
    );
  }
}
