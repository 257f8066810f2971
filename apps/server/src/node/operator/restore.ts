import 'reflect-metadata';
import { createReadStream } from 'node:fs';
import { access, constants, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { checkKeys } from '../backup/backup-keys';
import { requireEmptyCluster } from '../backup/empty-cluster.rules';
import { replaceClusterOf, type VerifiedBackup, withBackup } from '../backup/restore-backup';
import type { StoppedNode } from '../backup/stopped-node';
import { verifyBackup } from '../backup/unpack-backup';
import { prepareDataDirectory } from '../../common/data-directory';
import { containsNode, requireUsableForNode } from '../../common/node-directory';
import type { Settings } from '../../common/settings/settings';
import { beginRestore, removeRestoreMarker } from '../../common/unfinished-restore';
import { stateBudgetOf } from '../../storage/consensus/state-budget';
import { Keyring } from '../../storage/encryption/keyring';
import { createRegistry } from '../app/features';
import type { RestoredDto } from '../backup/backup.dto';
import { withStoppedNode, runCommand, printLines, UsageError } from './operator-command';

export interface RestoreOptions {
  readonly withoutSecrets?: boolean;
  readonly replacesCluster?: boolean;
}

/** Restores a backup into this node, which must be empty and stopped. */
export const restore = (file: string, options: RestoreOptions): Promise<void> =>
  runCommand(() => restoreFrom(file, options));

async function restoreFrom(
  file: string,
  { withoutSecrets = false, replacesCluster = false }: RestoreOptions,
): Promise<void> {
  await access(file, constants.R_OK).catch(({ code }: NodeJS.ErrnoException) => {
    throw new UsageError(
      code === 'EACCES' ? `Cannot read ${file}: permission denied.` : `The file ${file} does not exist.`,
    );
  });
  if ((await stat(file)).isDirectory()) throw new UsageError(`${file} is a directory. Specify a backup file.`);
  const prepare = (settings: Settings): Promise<void> => prepareNewNode(settings, file, withoutSecrets);
  await withStoppedNode(prepare, async (node, settings) => {
    const { nodeId, registry } = node;
    const { dataDir } = settings;
    const spool = join(dataDir, 'spool');
    const keyring = new Keyring(settings);
    const peppers = settings.passwordPeppers ?? [];
    const budgetBytes = stateBudgetOf(settings.maxStateBytes);
    const restoringNode = { spool, nodeId, registry, keyring, peppers, budgetBytes, withoutSecrets };
    await withBackup(createReadStream(file), restoringNode, async (verifiedBackup) => {
      const { machine } = await node.state();
      requireEmptyCluster(machine.state, node.membersOf(machine).length);
      printBackup(verifiedBackup);
      if (replacesCluster) replaceClusterOf(verifiedBackup, node.replacementFiles);
      const restored = await installBackup(node, verifiedBackup);
      removeRestoreMarker(dataDir);
      printResult(restored, verifiedBackup, nodeId, replacesCluster);
    });
  });
}

/**
 * Prepares a new node if there is none, but only after checking that the file is a backup whose keys it has. Prints
 * the path, in case DATA_DIR is mistyped.
 */
async function prepareNewNode(settings: Settings, file: string, withoutSecrets: boolean): Promise<void> {
  const { dataDir, nodeId } = settings;
  if (containsNode(dataDir)) return;
  requireUsableForNode(dataDir);
  const backup = await verifyBackup(createReadStream(file), createRegistry());
  await checkKeys(backup, new Keyring(settings), withoutSecrets);
  printLines(`There is no node in ${resolve(dataDir)} (DATA_DIR) yet; creating ${nodeId} there.`, '');
  prepareDataDirectory(dataDir);
  beginRestore(dataDir, file);
}

function installBackup(node: StoppedNode, { newLog, install }: VerifiedBackup): Promise<RestoredDto> {
  return node.replace(newLog, () => install(node.dataSource, node.registry));
}

function printBackup({ header, rows }: VerifiedBackup): void {
  const { nodeId, clusterId, takenAt, release, index, stateHash } = header;
  printLines(
    `Verified the backup: ${rows} rows at index ${index}, taken at ${takenAt}`,
    `by ${nodeId} of cluster ${clusterId} (release ${release}), state hash ${stateHash}.`,
    '',
  );
}

function printResult(
  { index, stateHash, clusterId, warnings }: RestoredDto,
  { header }: VerifiedBackup,
  nodeId: string,
  replacesCluster: boolean,
): void {
  if (stateHash !== header.stateHash)
    throw new Error(`the restored state has the hash ${stateHash}, which does not match the backup`);
  printLines(
    'Restored.',
    `  cluster     ${clusterId} (new; ${nodeId} is its only voter)`,
    `  index       ${index}`,
    `  state hash  ${stateHash} (matches the backup)`,
    '',
    replacesCluster
      ? `It replaces cluster ${header.clusterId}, whose nodes stop serving when they reach it.`
      : `It is a copy: without --replaces-cluster, any nodes of cluster ${header.clusterId} keep serving.`,
    '',
    ...warnings.flatMap((warning) => [`Warning: ${warning}`, '']),
    'Next: start this node with the same variables. All users and passwords come from the backup.',
    'Add other nodes with CLUSTER_JOIN, each with an empty DATA_DIR and an empty database.',
  );
}
