import type { DatabaseSession } from '../../database/database-session';
import type { StatePosition } from '../state-machine';

/** The owner of the database. A node never writes to another node's database. */
export interface NodeIdentity {
  readonly clusterId: string;
  readonly nodeId: string;
  /** The random part of the member ID, generated with the log. A new log means a new incarnation. */
  readonly incarnation: string;
}

/** Advances the single `raft_meta` row, provided it is at the expected index. The row lock excludes a second writer. */
export const advanceMeta = `UPDATE raft_meta SET applied_index = $2, applied_term = $3, last_at = $4, row_hash = $5,
  audit_head_index = $6, audit_head_hash = $7, cluster_version = $8, membership = $9
  WHERE id = 1 AND applied_index = $1`;

export const metaValues = (expectedIndex: number, position: StatePosition, membership: string): readonly unknown[] => [
  expectedIndex,
  position.index,
  position.term,
  new Date(position.lastAtMs).toISOString(),
  position.rowHash,
  position.auditHead.index,
  position.auditHead.hash,
  position.clusterVersion,
  membership,
];

/** Changes nothing but counts as a write, because only transactions that write wait for the disk on commit. */
export const touchMeta = 'UPDATE raft_meta SET applied_index = applied_index WHERE id = 1 AND applied_index = $1';

/**
 * Returns the database's applied index. Uses a transaction, because outside one the session may default to read-only.
 */
export async function readAppliedIndex(session: DatabaseSession): Promise<number | undefined> {
  await session.query('BEGIN');
  const index = await lockAppliedIndex(session);
  await session.query('COMMIT');
  return index;
}

/**
 * Returns the database's applied index and locks the row. The lock waits for any transaction on a connection that this
 * node has lost but the server still considers open.
 */
export async function lockAppliedIndex(session: DatabaseSession): Promise<number | undefined> {
  const result = await session.query<{ applied_index: string }>(
    'SELECT applied_index FROM raft_meta WHERE id = 1 FOR UPDATE',
  );
  return result.rows[0] && Number(result.rows[0].applied_index);
}

/** Makes this node the owner of the database. Returns false if it already has an owner. */
export async function insertMetaRow(
  session: DatabaseSession,
  { clusterId, nodeId, incarnation }: NodeIdentity,
  position: StatePosition,
  membership: string,
): Promise<boolean> {
  const result = await session.query(
    `INSERT INTO raft_meta (id, cluster_id, node_id, incarnation, applied_index, applied_term, last_at, row_hash,
      audit_head_index, audit_head_hash, cluster_version, membership)
      VALUES (1, $10, $11, $12, $1::bigint + $2, $3, $4, $5, $6, $7, $8, $9) ON CONFLICT DO NOTHING`,
    [...metaValues(0, position, membership), clusterId, nodeId, incarnation],
  );
  return result.rowCount === 1;
}
