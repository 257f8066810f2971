import 'reflect-metadata';
import { fetchBackup } from '../backup/fetch-backup';
import { parseEnvironment } from '../common/settings/env';
import { createRegistry } from '../every-feature';
import { runCommand, say, WrongUsage } from './operator-command';

export interface BackupOptions {
  readonly out: string;
  readonly url?: string;
  readonly force?: boolean;
}

/** Downloads a backup from any node of a running cluster, and verifies it before giving the file its final name. */
export const backUp = (options: BackupOptions): Promise<void> => runCommand(() => fetchAndTell(options));

async function fetchAndTell({ url, out, force = false }: BackupOptions): Promise<void> {
  const { adminEmail: email, adminPassword: password, port, host } = parseEnvironment(process.env);
  if (password === null)
    throw new WrongUsage(
      "Set ADMIN_EMAIL and ADMIN_PASSWORD (or ADMIN_PASSWORD_FILE) to a system administrator's credentials.",
    );
  const { backup, rows, bytes } = await fetchBackup({
    url: url ?? `http://${host}:${port}`,
    credentials: { email, password, from: process.env['ADMIN_PASSWORD_FILE'] || 'ADMIN_PASSWORD' },
    file: out,
    mayReplace: force,
    tables: createRegistry().tables,
  });
  say(
    `Saved and verified ${out}: ${rows} rows in ${bytes} bytes.`,
    `  cluster     ${backup.clusterId}, from ${backup.nodeId} at ${backup.takenAt}`,
    `  index       ${backup.index}`,
    `  state hash  ${backup.stateHash}`,
  );
}
