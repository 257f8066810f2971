import 'reflect-metadata';
import { fetchBackup } from '../backup/fetch-backup';
import { parseSettings } from '../common/settings/settings';
import { createRegistry } from '../features';
import { runCommand, printLines, UsageError } from './operator-command';

export interface BackupOptions {
  readonly out: string;
  readonly url?: string;
  readonly force?: boolean;
}

/** Downloads a backup from any node of a running cluster, and verifies it before giving the file its final name. */
export const backUp = (options: BackupOptions): Promise<void> => runCommand(() => downloadAndReport(options));

async function downloadAndReport({ url, out, force = false }: BackupOptions): Promise<void> {
  const { adminEmail: email, adminPassword: password, port, host } = parseSettings(process.env);
  if (password === null)
    throw new UsageError(
      "Set ADMIN_EMAIL and ADMIN_PASSWORD (or ADMIN_PASSWORD_FILE) to a system administrator's credentials.",
    );
  const { backup, rows, bytes } = await fetchBackup({
    url: url ?? `http://${host}:${port}`,
    credentials: { email, password, from: process.env['ADMIN_PASSWORD_FILE'] || 'ADMIN_PASSWORD' },
    file: out,
    overwrite: force,
    tables: createRegistry().tables,
  });
  printLines(
    `Saved and verified ${out}: ${rows} rows in ${bytes} bytes.`,
    `  cluster     ${backup.clusterId}, from ${backup.nodeId} at ${backup.takenAt}`,
    `  index       ${backup.index}`,
    `  state hash  ${backup.stateHash}`,
  );
}
