import 'reflect-metadata';
import { isApiToken } from '../../access/auth/api-token';
import { fetchBackup } from '../backup/fetch-backup';
import type { BackupRequest } from '../backup/fetch-backup';
import { printText } from '../../common/print';
import { optional, readSetting } from '../../common/settings/setting';
import type { Settings } from '../../common/settings/settings';
import { parseSettings } from '../../common/settings/settings';
import { createRegistry } from '../app/features';
import { runCommand, printLines, UsageError } from './operator-command';

export interface BackupOptions {
  readonly out: string;
  readonly url?: readonly string[];
  readonly force?: boolean;
  readonly allowStale?: boolean;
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

async function downloadAndReport({ url, out, force = false, allowStale = false }: BackupOptions): Promise<void> {
  const settings = parseSettings(process.env);
  const { backup, rows, bytes, isStale, failures } = await fetchBackup({
    urls: url ?? [`http://${settings.host}:${settings.port}`],
    credentials: readCredentials(settings),
    allowStale,
    file: out,
    overwrite: force,
    tables: createRegistry().tables,
  });
  if (failures.length > 0) {
    const warning = isStale ? 'this backup may lack the latest writes' : 'not every node could provide a backup';
    printText(process.stderr, `Warning: ${warning}. ${failures.join('\n')}\n`);
  }
  printLines(
    `Saved and verified ${out}: ${rows} rows in ${bytes} bytes.`,
    `  cluster     ${backup.clusterId}, from ${backup.nodeId} at ${backup.takenAt}`,
    `  index       ${backup.index}`,
    `  state hash  ${backup.stateHash}`,
  );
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
