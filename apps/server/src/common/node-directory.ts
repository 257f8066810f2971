import { logExists } from '@config-guardian/raft-node';
import { existsSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Settings } from './settings/settings';
import { InvalidSettingError } from './settings/setting';

const expectedDirectory = "an existing node's data directory (default: ./data)";

/** For commands that need an existing node in DATA_DIR. Creates nothing, and returns the absolute path. */
export function requireNodeDirectory(dataDir: string): string {
  const directory = resolve(dataDir);
  const problem = findProblem(directory);
  if (problem !== undefined)
    throw new InvalidSettingError('DATA_DIR', `${JSON.stringify(dataDir)}, but ${problem}`, expectedDirectory);
  return directory;
}

/** After an interrupted restore or recovery, the log is still under its temporary name. */
export const containsNode = (dataDir: string): boolean =>
  ['log', 'log.next'].some((name) => logExists(join(dataDir, name)));

/** Whether the directory is missing, empty or a node's. Advise `chown -R` only then, and never for one such as /var/lib. */
export function isDedicatedToNode(dataDir: string): boolean {
  try {
    return readdirSync(dataDir).every((name) => name === 'lost+found') || containsNode(dataDir);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/** Rejects a data directory, such as /var, that has an unrelated `log` subdirectory, which a new node would replace. */
export function requireUsableForNode(dataDir: string): void {
  if (containsNode(dataDir)) return;
  const log = resolve(dataDir, 'log');
  const [foreignFile] = existsSync(log)
    ? readdirSync(log).filter((name) => !/^lock|\.wal|^lost\+found$/.test(name))
    : [];
  if (foreignFile === undefined) return;
  const expected = "a directory for a new node, or an existing node's data directory";
  throw new InvalidSettingError('DATA_DIR', `${JSON.stringify(dataDir)}, but ${log} contains ${foreignFile}`, expected);
}

/**
 * Rejects a missing DATABASE_URL if the node has no embedded database. An operator's shell usually lacks the service's
 * variables, and without this check the command would create a second database (48 MB).
 */
export function requireExistingDatabase({ dataDir, databaseUrl }: Pick<Settings, 'dataDir' | 'databaseUrl'>): void {
  const embedded = resolve(dataDir, 'postgres');
  if (databaseUrl !== null || existsSync(embedded) || !containsNode(dataDir)) return;
  const expected =
    `this node's database URL, because there is no embedded database in ${embedded}; if it was lost, create that ` +
    'directory empty';
  throw new InvalidSettingError('DATABASE_URL', 'no value', expected);
}

function findProblem(directory: string): string | undefined {
  try {
    readdirSync(directory);
    return containsNode(directory) ? undefined : `${directory} contains no node log`;
  } catch (error) {
    const { code = '', path = directory } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') return `${directory} does not exist`;
    if (code === 'ENOTDIR') return `${directory} is not a directory`;
    if (code === 'EACCES')
      throw new InvalidSettingError(
        'DATA_DIR',
        `${path}, which this user cannot read`,
        "to run as the node's user or as root",
      );
    throw error;
  }
}
