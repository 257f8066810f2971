import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { containsNode } from './node-directory';

/** The marker file, which holds the backup's path while a restore is creating a new node. */
const markerPath = (dataDir: string): string => resolve(join(dataDir, 'restoring'));

export function beginRestore(dataDir: string, backup: string): void {
  writeFileSync(markerPath(dataDir), `${resolve(backup)}\n`, { mode: 0o600, flush: true });
}

export const removeRestoreMarker = (dataDir: string): void => rmSync(markerPath(dataDir), { force: true });

/**
 * Aborts startup if a restore was interrupted before it created the node. Starting would create an empty cluster
 * instead.
 */
export function requireNoUnfinishedRestore(dataDir: string): void {
  const marker = markerPath(dataDir);
  if (!existsSync(marker) || containsNode(dataDir)) return;
  const backup = readFileSync(marker, 'utf8').trim();
  throw new Error(
    `a restore into ${resolve(dataDir)} was interrupted or is still running, so there is no node yet. Run it ` +
      `again with the same variables: config-guardian restore ${backup}\nTo start a new, empty cluster instead, ` +
      `remove ${marker}.`,
  );
}
