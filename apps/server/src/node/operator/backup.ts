import 'reflect-metadata';
import { isApiToken } from '../../access/auth/api-token';
import { neededKeysOf, saveGeneratedKeys } from '../backup/backup-keys';
import { type BackupRequest, fetchBackup } from '../backup/fetch-backup';
import type { UnpackedBackup } from '../backup/unpack-backup';
import { printText } from '../../common/print';
import { optional, readSetting } from '../../common/settings/setting';
import { parseSettings, type Settings } from '../../common/settings/settings';
import { isGeneratedKey } from '../../storage/encryption/node-keys';
import { createRegistry } from '../app/features';
import { runCommand, printLines, UsageError } from './operator-command';

export interface BackupOptions {
  readonly out: string;
  readonly url?: readonly string[];
  readonly force?: boolean;
  readonly allowStale?: boolean;
  /** The file to save generated keys in, or false if they are already saved. */
  readonly keysOut?: string | false;
}

/** Not one of the node's settings, because only this command reads it. */
const backupToken = optional({
  name: 'BACKUP_TOKEN',
  expected: 'a token from `cg token create NAME --backup`',
  parse: (text: string) => (isApiToken(text.trim()) ? text.trim() : undefined),
  secret: true,
  description: 'The API token with which the backup is taken.',
});

/** Downloads a backup from any node of a running cluster, and verifies it before giving the file its final name. */
export const backUp = (options: BackupOptions): Promise<void> => runCommand(() => downloadAndReport(options));

async function downloadAndReport(options: BackupOptions): Promise<void> {
  const { url, out, force = false, allowStale = false } = options;
  const settings = parseSettings(process.env);
  const saved = await fetchBackup({
    urls: url ?? [`http://${settings.host}:${settings.port}`],
    credentials: readCredentials(settings),
    allowStale,
    file: out,
    overwrite: force,
    registry: createRegistry(),
  });
  const { header, rows, bytes, isStale, failures } = saved;
  if (failures.length > 0) {
    const warning = isStale ? 'this backup may lack the latest writes' : 'not every node could provide a backup';
    printText(process.stderr, `Warning: ${warning}. ${failures.join('\n')}\n`);
  }
  const keys = await secureKeys(saved, settings.dataDir, options);
  printLines(
    `Saved and verified ${out}: ${rows} rows in ${bytes} bytes.`,
    `  cluster     ${header.clusterId}, from ${header.nodeId} at ${header.takenAt}`,
    `  index       ${header.index}`,
    `  state hash  ${header.stateHash}`,
    `  needs keys  ${keys}`,
  );
}

/** Throws if a key that the backup needs may exist only on the node's disk. Returns a description of the keys. */
async function secureKeys(backup: UnpackedBackup, dataDir: string, { out, keysOut }: BackupOptions): Promise<string> {
  const keys = neededKeysOf(backup);
  const generated = keys.filter(isGeneratedKey).join(', ');
  if (generated === '' || keysOut === false) return keys.join(', ') || 'none';

  const failure = `${out} was written, but its secrets need the key ${generated}, which the node generated in its DATA_DIR.`;
  if (keysOut === undefined)
    throw new Error(
      `${failure} If that disk is lost, so are the secrets.\nRepeat the command with --force, and either with ` +
        '--keys-out FILE to save the key, or with --no-keys-out if you already have a copy.',
    );
  await saveGeneratedKeys(backup, dataDir, keysOut).catch((error: Error) => {
    throw new Error(`${failure}\nCannot save the key: ${error.message}`);
  });
  return `${keys.join(', ')} (the generated key is saved in ${keysOut})`;
}

function readCredentials({ adminEmail: email, adminPassword: password }: Settings): BackupRequest['credentials'] {
  const token = readSetting(backupToken, process.env, () => undefined);
  if (token !== null) return { token };
  if (password !== null) return { email, password, from: process.env['ADMIN_PASSWORD_FILE'] || 'ADMIN_PASSWORD' };
  throw new UsageError(
    'Set BACKUP_TOKEN (or BACKUP_TOKEN_FILE) to a backup token, or ADMIN_EMAIL and ADMIN_PASSWORD (or ' +
      "ADMIN_PASSWORD_FILE) to a system administrator's credentials.",
  );
}
