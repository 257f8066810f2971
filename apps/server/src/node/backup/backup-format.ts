import type { SnapshotHeader } from '../../storage/consensus/snapshots/snapshot-lines';
import type { TableDefinition } from '../../storage/consensus/state/table-definition';

/**
 * A backup is gzipped JSON Lines: this header, the current rows, the full history, and the footer. Rows are `{table,
 * row}`, as in a snapshot. Cluster-specific data is excluded: members, stored command outcomes and node secrets.
 */
export interface BackupHeader extends SnapshotHeader {
  readonly kind: 'config-guardian-backup';
  /** RFC 3339, UTC. */
  readonly takenAt: string;
  readonly clusterId: string;
  /** The clusters that this cluster replaced, if any. Only a restore that replaces this cluster takes them over. */
  readonly replacedClusterIds?: readonly string[] | undefined;
  readonly nodeId: string;
  /** The release that wrote the backup. */
  readonly release: string;
  readonly stateHash: string;
}

export interface BackupFooter {
  readonly end: true;
  readonly rows: number;
  /** Hex SHA-256 of all preceding lines, including line feeds. */
  readonly sha256: string;
}

/** The tables included in a backup. History tables are included in full. */
export const tablesInBackup = (
  tables: readonly TableDefinition<object, string>[],
): readonly TableDefinition<object, string>[] =>
  tables.filter(({ kind, isHashed, name }) => (kind === 'current' ? isHashed : name !== 'command_outcomes'));

/** The file is not a backup, or is incomplete. */
export class InvalidBackupError extends Error {
  override readonly name = 'InvalidBackupError';
}
