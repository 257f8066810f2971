import type { FirstLog, LogContinuation } from '@config-guardian/raft-node';
import { loneMember } from '@config-guardian/raft-node';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { DataSource } from 'typeorm';
import { newestClusterVersion } from '../common/release';
import type { CommandRegistry } from '../consensus/command.registry';
import type { NodeIdentity } from '../consensus/persister/meta';
import { sharedOwner } from '../consensus/shared/shared-state';
import { installSnapshot, SnapshotRefused } from '../consensus/snapshots/install-snapshot';
import { firstEntry } from '../consensus/succession/first-entry';
import type { BackupHeader } from './backup-format';
import { describeUndecryptable, KeyInventory } from '../encryption/key-inventory';
import type { Keyring } from '../encryption/keyring';
import { BackupRefused } from './backup-format';
import type { Unpacked } from './unpack-backup';
import { unpackBackup } from './unpack-backup';

export interface Restored {
  /** The log index of the restored state. It is far above the backup's index; see `startIndexOf`. */
  readonly index: number;
  readonly stateHash: string;
  readonly rows: number;
  /** The ID of the new cluster. */
  readonly clusterId: string;
  /** Problems that the restore cannot fix, such as secrets whose key this node lacks. */
  readonly warnings: readonly string[];
}

/** A fully verified backup that is ready to be installed. */
export interface CheckedBackup {
  readonly backup: BackupHeader;
  readonly rows: number;
  /** The start of the new log. `install` fills the database and must run while nothing else writes to it. */
  readonly begin: LogContinuation;
  install(dataSource: DataSource, registry: CommandRegistry): Promise<Restored>;
}

export interface RestoringNode {
  readonly spool: string;
  readonly nodeId: string;
  readonly registry: CommandRegistry;
  readonly keyring: Keyring;
  /** The index that this process has applied. Requests that are waiting for an index must never see a lower one. */
  readonly appliedIndex?: number;
  /** True if the tables belong to all replicas rather than to one node. */
  readonly sharesDatabase?: boolean;
}

/** Verifies the backup and unpacks it under `spool`, where it stays until `use` finishes. Throws InvalidBackupError. */
export async function withBackup<Result>(
  source: Readable,
  { spool, nodeId, registry, keyring, appliedIndex = 0, sharesDatabase = false }: RestoringNode,
  use: (checked: CheckedBackup) => Promise<Result>,
): Promise<Result> {
  await mkdir(spool, { recursive: true, mode: 0o700 });
  const directory = await mkdtemp(join(spool, 'restore-'));
  try {
    const first = loneMember(nodeId);
    const { clusterId } = first.identity;
    const unpacked = await unpackBackup(source, registry.tables, { directory, clusterId, beyond: appliedIndex });
    const { clusterVersion } = unpacked.backup;
    if (clusterVersion > newestClusterVersion) {
      const mine = `but this build supports up to ${newestClusterVersion}`;
      throw new BackupRefused(
        `the backup requires cluster version ${clusterVersion}, ${mine}: restore it with a newer build`,
      );
    }
    const owner = sharesDatabase ? sharedOwner(clusterId) : first.identity;
    return await use(toCheckedBackup(unpacked, first, owner, directory, keyring));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

function toCheckedBackup(
  { backup, snapshot, rows }: Unpacked,
  { identity, configuration }: FirstLog,
  newOwner: NodeIdentity,
  directory: string,
  keyring: Keyring,
): CheckedBackup {
  const { index, term } = snapshot;
  const whose = { clusterId: backup.clusterId, succession: 'restored', lastIndex: backup.index } as const;
  return {
    backup,
    rows,
    begin: { identity, configuration, after: { index, term }, entries: [firstEntry(snapshot, whose)] },
    install: async (dataSource, registry) => {
      const membership = JSON.stringify(configuration);
      const at = { index, membership };
      const installing = installSnapshot(dataSource, registry, directory, at, { newOwner });
      const { machine } = await installing.catch((error: unknown) => {
        throw error instanceof SnapshotRefused ? new BackupRefused(error.message) : error;
      });
      const { undecryptable } = await new KeyInventory(registry.encryptedColumns, keyring).take(machine.state);
      const warning = describeUndecryptable(undecryptable, keyring.keyIds);
      const warnings = warning === undefined ? [] : [warning];
      return { index, stateHash: machine.hash, rows, clusterId: identity.clusterId, warnings };
    },
  };
}
