import { type InitialLog, type LogContinuation, singleNodeLog } from '@config-guardian/raft-node';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { DataSource } from 'typeorm';
import { changeRequests, changeRequestTimers } from '../../content/pending-changes/change-request.table';
import { newestClusterVersion } from '../../common/release';
import type { NamedSecret } from '../../common/settings/login-settings';
import type { CommandRegistry } from '../../storage/consensus/command.registry';
import { describeLogTimeLead } from '../../storage/consensus/log/log-time-lead';
import type { NodeIdentity } from '../../storage/consensus/persister/meta';
import { sharedOwner } from '../../storage/consensus/shared-database/shared-state';
import { installSnapshot, InvalidSnapshotError } from '../../storage/consensus/snapshots/install-snapshot';
import { reject } from '../../common/problems/rejected';
import { formatMebibytes, restoreLimitOf } from '../../storage/consensus/state-budget';
import type { StateView } from '../../storage/consensus/state/state';
import type { ReplacementFiles } from '../../storage/consensus/succession/replacement-files';
import type { Keyring } from '../../storage/encryption/keyring';
import { activeRolloutOf } from '../../content/write-gate/rollout.rules';
import { missingPepperOf } from '../../access/users/password';
import { users } from '../../access/users/users.table';
import { type BackupHeader, InvalidBackupError } from './backup-format';
import { checkKeys } from './backup-keys';
import { firstEntry } from './first-entry';
import { unpackBackup, type UnpackedBackup } from './unpack-backup';
import type { RestoredDto } from './backup.dto';

/** A fully verified backup that is ready to be installed. */
export interface VerifiedBackup {
  readonly header: BackupHeader;
  readonly rows: number;
  /** The initial contents of the new log. */
  readonly newLog: LogContinuation;
  /** Fills the database. Nothing else may write to the database while this runs. */
  install(dataSource: DataSource, registry: CommandRegistry): Promise<RestoredDto>;
}

/** The node that a backup is restored into. */
export interface RestoringNode {
  /** The directory for temporary files. */
  readonly spool: string;
  readonly nodeId: string;
  readonly registry: CommandRegistry;
  readonly keyring: Keyring;
  readonly peppers: readonly NamedSecret[];
  /** The node's memory budget for its state. */
  readonly budgetBytes: number;
  /** Whether to restore even if `keyring` cannot decrypt all values. */
  readonly withoutSecrets: boolean;
  /** The index that this process has applied. Requests that are waiting for an index must never see a lower one. */
  readonly appliedIndex?: number;
  /** True if the tables belong to all replicas rather than to one node. */
  readonly sharesDatabase?: boolean;
}

/** The inputs, besides the backup itself, that `VerifiedBackup.install` needs. */
interface InstallPlan {
  /** The log of the new single-node cluster. */
  readonly initialLog: InitialLog;
  /** The identity that the database records as its owner. */
  readonly newOwner: NodeIdentity;
  /** The directory that holds the unpacked snapshot. */
  readonly directory: string;
  /** The warning from `checkKeys`, which is reported with the result. */
  readonly keyWarning: string | undefined;
  readonly peppers: readonly NamedSecret[];
}

/**
 * Verifies the backup and unpacks it into the `spool` directory, where it stays until `use` finishes. Throws
 * InvalidBackupError, or rejects if the node lacks keys.
 */
export async function withBackup<Result>(
  source: Readable,
  {
    spool,
    nodeId,
    registry,
    keyring,
    peppers,
    budgetBytes,
    withoutSecrets,
    appliedIndex = 0,
    sharesDatabase = false,
  }: RestoringNode,
  use: (verifiedBackup: VerifiedBackup) => Promise<Result>,
): Promise<Result> {
  await mkdir(spool, { recursive: true, mode: 0o700 });
  const directory = await mkdtemp(join(spool, 'restore-'));
  try {
    const initialLog = singleNodeLog(nodeId);
    const { clusterId } = initialLog.identity;
    const unpacked = await unpackBackup(source, registry, { directory, clusterId, minIndex: appliedIndex });
    requireSupportedVersion(unpacked.header);
    requireFitsInMemory(unpacked, budgetBytes);
    const keyWarning = await checkKeys(unpacked, keyring, withoutSecrets);
    const newOwner = sharesDatabase ? sharedOwner(clusterId) : initialLog.identity;
    // oxlint-disable-next-line react/rules-of-hooks -- `use` is the caller's callback, not a React hook.
    return await use(toVerifiedBackup(unpacked, { initialLog, newOwner, directory, keyWarning, peppers }));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

/**
 * Makes the new cluster stop the nodes of the backup's cluster, and the nodes of every cluster that the backup's cluster
 * had replaced. Call this before `install`.
 */
export function replaceClusterOf({ header, newLog }: VerifiedBackup, files: ReplacementFiles): void {
  files.recordReplacedClusters(newLog.identity.clusterId, [header.clusterId, ...(header.replacedClusterIds ?? [])]);
}

function requireSupportedVersion({ clusterVersion }: BackupHeader): void {
  if (clusterVersion > newestClusterVersion) {
    const supported = `but this build supports up to ${newestClusterVersion}`;
    throw new InvalidBackupError(
      `the backup requires cluster version ${clusterVersion}, ${supported}: restore it with a newer build`,
    );
  }
}

function requireFitsInMemory({ stateBytes }: UnpackedBackup, budgetBytes: number): void {
  if (stateBytes <= restoreLimitOf(budgetBytes)) return;
  reject(
    'state-too-large',
    `The backup needs ${formatMebibytes(stateBytes)} of memory, which is over twice this node's budget of ` +
      `${formatMebibytes(budgetBytes)}. Nothing was restored. Give the node more memory (see MAX_STATE_BYTES).`,
  );
}

function missingPepperWarnings(state: StateView, peppers: readonly NamedSecret[]): readonly string[] {
  const keyNames = [...state.of(users).all()].flatMap(
    ({ passwordHash }) => missingPepperOf(passwordHash, peppers) ?? [],
  );
  return [...new Set(keyNames)].map(
    (keyName) =>
      `PASSWORD_PEPPERS lacks the key "${keyName}". Users whose passwords need it cannot log in until the node starts with it.`,
  );
}

/** Returns one warning for each rollout that was running or scheduled when the backup was taken. */
const rolloutWarnings = (state: StateView): readonly string[] =>
  [...state.of(changeRequests).all()].flatMap(({ id, title, stages, publishAt }) => {
    const rollout = `The rollout ${JSON.stringify(title)}`;
    if (activeRolloutOf(state, id))
      return `${rollout} was in progress at the time of the backup, and the restore halts it. If you still want the change, run: cg rollout start ${id}`;
    // A change request with stages is a rollout. It has a timer from when it is scheduled until it starts.
    const [timer] = state.of(changeRequestTimers).list('byRequest', [id]);
    const isScheduledRollout = Boolean(stages) && timer !== undefined;
    return isScheduledRollout
      ? `${rollout} is scheduled for ${publishAt}, and can start even if it was halted after the backup. To cancel it, run: cg withdraw ${id}`
      : [];
  });

function toVerifiedBackup(
  { header, snapshot, rows }: UnpackedBackup,
  { initialLog, newOwner, directory, keyWarning, peppers }: InstallPlan,
): VerifiedBackup {
  const { identity, configuration } = initialLog;
  const { index, term } = snapshot;
  const succession = { clusterId: header.clusterId, succession: 'restored', lastIndex: header.index } as const;
  return {
    header,
    rows,
    newLog: { identity, configuration, after: { index, term }, entries: [firstEntry(snapshot, succession)] },
    install: async (dataSource, registry) => {
      const membership = JSON.stringify(configuration);
      const target = { index, membership };
      const installation = installSnapshot(dataSource, registry, directory, target, { newOwner });
      const { machine } = await installation.catch((error: unknown) => {
        throw error instanceof InvalidSnapshotError ? new InvalidBackupError(error.message) : error;
      });
      const warnings = [
        keyWarning,
        describeLogTimeLead(header.lastAtMs - Date.now()),
        ...missingPepperWarnings(machine.state, peppers),
        ...rolloutWarnings(machine.state),
      ].filter((warning) => warning !== undefined);
      return { index, stateHash: machine.hash, rows, clusterId: identity.clusterId, warnings };
    },
  };
}
