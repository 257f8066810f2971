// Keeps the counters' files in a directory that every process of the service can read, and no other user can change.
//
// Node exits if a `--require` file is missing, and a process may inherit NODE_OPTIONS and outlive the agent. So the
// files are never removed. All agents of one user and one version share them.
import { createHash, randomUUID } from 'node:crypto';
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { systemErrorReason } from '../../files/system-error';

/** The text of each file, by its relative path. */
export type CounterFiles = Readonly<Record<string, string>>;

/** An older file is written again, so that programs that clean temporary directories spare it. */
const maxAgeMs = 3_600_000;
/** NODE_OPTIONS and PYTHONPATH cannot quote a path in every version. The length leaves room for a socket's name. */
const plainPath = /^[\w./@+-]{1,80}$/;
const [writableByOthers, sticky, enterableByOthers] = [0o022, 0o1000, 0o001];

/** A container with a read-only root still has /dev/shm. */
export const defaultParents = (): readonly string[] => [...new Set([tmpdir(), '/tmp', '/dev/shm'])];

/** Writes the files below the first suitable parent, and returns their directory. Throws if there is none. */
export function provideDirectory(files: CounterFiles, parents: readonly string[]): string {
  if (!process.geteuid) throw new Error('this operating system is not supported');
  const version = createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 8);
  const problems: string[] = [];
  for (const parent of parents)
    try {
      const directory = join(realpathSync(parent), `cg-counter-${process.geteuid()}-${version}`);
      if (!plainPath.test(directory)) throw new Error('its path is too long or has special characters');
      writeFiles(files, directory);
      return directory;
    } catch (error) {
      problems.push(`${parent}: ${systemErrorReason(error as Error)}`);
    }
  throw new Error(`no directory can hold its files (${problems.join('; ')}). Set TMPDIR to another one`);
}

/** Writes the files that are missing, damaged or old. */
export function writeFiles(files: CounterFiles, directory: string): void {
  checkAncestors(dirname(directory));
  for (const [name, text] of Object.entries(files)) {
    const path = join(directory, name);
    makeDirectory(dirname(path), directory);
    // Python would create this directory with the service's umask, which may let everyone write to it.
    if (name.endsWith('.py')) makeDirectory(join(dirname(path), '__pycache__'), directory);
    if (!isFresh(path, text)) writeAtomically(path, text);
  }
}

function checkAncestors(path: string): void {
  const { uid, mode } = lstatSync(path);
  const ownId = process.geteuid?.();
  const hasTrustedOwner = uid === 0 || uid === ownId;
  if (!hasTrustedOwner || (mode & writableByOthers && !(mode & sticky)))
    throw new Error('other users could replace files in it');
  // Only root's service can switch to another user.
  if (ownId === 0 && !(mode & enterableByOthers)) throw new Error('a worker of another user could not enter it');
  if (path !== dirname(path)) checkAncestors(dirname(path));
}

/** Creates and checks each directory from `top` down to `path`. */
function makeDirectory(path: string, top: string): void {
  if (path !== top) makeDirectory(dirname(path), top);
  // Another agent may create it at the same time, which only the recursive mode tolerates.
  mkdirSync(path, { recursive: true, mode: 0o755 });
  const stats = lstatSync(path);
  if (!stats.isDirectory() || stats.uid !== process.geteuid?.() || stats.mode & writableByOthers)
    throw new Error(`other users could replace files in ${path}`);
  // The umask may have removed permissions.
  chmodSync(path, 0o755);
}

function isFresh(path: string, text: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats !== undefined && Date.now() - stats.mtimeMs < maxAgeMs && readFileSync(path, 'utf8') === text;
}

function writeAtomically(path: string, text: string): void {
  const temporaryPath = `${path}.${randomUUID()}`;
  try {
    writeFileSync(temporaryPath, text, { mode: 0o644 });
    chmodSync(temporaryPath, 0o644);
    renameSync(temporaryPath, path);
  } finally {
    rmSync(temporaryPath, { force: true });
  }
}
