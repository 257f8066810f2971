import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { holdsNode } from './node-directory';

/** The marker file, which holds the backup's path while a restore is creating a new node. */
const markIn = (dataDir: string): string => resolve(join(dataDir, 'restoring'));

export function beginRestore(dataDir: string, backup: string): void {
  writeFileSync(markIn(dataDir), `${resolve(backup)}\n`, { mode: 0o600, flush: true });
}

export const endRestore = (dataDir: string): void => rmSync(markIn(dataDir), { force: true });

/**
 * Aborts startup if a restore was interrupted before it created the node. Starting would create an empty cluster
 * instead.
 */
export function requireWholeRestore(dataDir: string): void {
  const mark = markIn(dataDir);
  if (!existsSync(mark) || holdsNode(dataDir)) return;
  const backup = readFileSync(mark, 'utf8').trim();
  throw new Error(
    `a restore into ${resolve(dataDir)} was interrupted or is still running, so there is no node yet. Run it ` +
      `again with the same variables: config-guardian restore ${backup}\nTo start a new, empty cluster instead, ` +
      `remove ${mark}.`,
  );
}
