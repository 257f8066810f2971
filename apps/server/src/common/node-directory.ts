import { logExists } from '@config-guardian/raft-node';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Environment } from './settings/env';
import { WrongSetting } from './settings/setting';

const takes = "an existing node's data directory (default: ./data)";

/** For commands that need an existing node in DATA_DIR. Creates nothing, and returns the absolute path. */
export function requireNodeDirectory(dataDir: string): string {
  const directory = resolve(dataDir);
  const lack = lackOf(directory);
  if (lack !== undefined) throw new WrongSetting('DATA_DIR', `${JSON.stringify(dataDir)}, but ${lack}`, takes);
  return directory;
}

/** After an interrupted restore or recovery, the log is still under its temporary name. */
export const holdsNode = (dataDir: string): boolean =>
  ['log', 'log.next'].some((name) => logExists(join(dataDir, name)));

/** Rejects a directory such as /var whose unrelated `log` would be replaced by a new node's log. */
export function requireRoomForNode(dataDir: string): void {
  if (holdsNode(dataDir)) return;
  const log = resolve(dataDir, 'log');
  const [other] = existsSync(log) ? readdirSync(log).filter((name) => !/^lock|\.wal|^lost\+found$/.test(name)) : [];
  if (other === undefined) return;
  const takes = "a directory for a new node, or an existing node's data directory";
  throw new WrongSetting('DATA_DIR', `${JSON.stringify(dataDir)}, but ${log} contains ${other}`, takes);
}

/**
 * An operator's shell usually lacks the service's variables. Without DATABASE_URL, the node would create a second, 48
 * MB database.
 */
export function requireItsDatabase({ dataDir, databaseUrl }: Pick<Environment, 'dataDir' | 'databaseUrl'>): void {
  const embedded = resolve(dataDir, 'postgres');
  if (databaseUrl !== null || existsSync(embedded) || !holdsNode(dataDir)) return;
  const takes =
    `this node's database URL, because there is no embedded database in ${embedded}; if it was lost, create that ` +
    'directory empty';
  throw new WrongSetting('DATABASE_URL', 'no value', takes);
}

function lackOf(directory: string): string | undefined {
  try {
    readdirSync(directory);
    return holdsNode(directory) ? undefined : `${directory} contains no node log`;
  } catch (error) {
    const { code = '', path = directory } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return `${directory} does not exist`;
    if (code === 'ENOTDIR') return `${directory} is not a directory`;
    if (code === 'EACCES')
      throw new WrongSetting(
        'DATA_DIR',
        `${path}, which this user cannot read`,
        "to run as the node's user or as root",
      );
    throw error;
  }
}
