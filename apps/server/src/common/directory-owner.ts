import { execFileSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

/** Returns the directory's non-root owner if starting a new node as root would lock that user out. */
export function findNonRootOwner(dataDir: string, isRoot = process.geteuid?.() === 0): string | undefined {
  const directory = resolve(dataDir);
  if (!isRoot || existsSync(join(directory, 'log'))) return undefined;
  const { uid } = statSync(nearestExisting(directory));
  return uid === 0 ? undefined : userNameOf(uid);
}

/** Turns an EACCES error into advice that names the file's owner. Returns undefined for any other error. */
export function explainPermissionError(error: unknown): string | undefined {
  const { code, path } = (error ?? {}) as NodeJS.ErrnoException;
  if (code !== 'EACCES' || path === undefined) return undefined;
  const existingPath = nearestExisting(resolve(path));
  const owner = userNameOf(statSync(existingPath).uid);
  return (
    `${existingPath} belongs to ${owner}. If ${owner} ran this node before, run it as ${owner}, or make this user ` +
    "the owner of the node's files."
  );
}

/** Returns the path, or its nearest existing ancestor. */
const nearestExisting = (path: string): string => (existsSync(path) ? path : nearestExisting(dirname(path)));

function userNameOf(uid: number): string {
  try {
    return execFileSync('id', ['-nu', String(uid)], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim();
  } catch {
    return `user ${uid}`;
  }
}
