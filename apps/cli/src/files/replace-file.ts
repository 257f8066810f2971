import { chmodSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { linkTarget } from './link-target';
import { reasonOf } from './system-error';

/**
 * Replaces a file atomically, preserving symlinks and permissions. A thrown error keeps the file system's error code.
 */
export function replaceFile(path: string, text: string | Buffer, mode?: number): void {
  const target = linkTarget(path);
  const held = statSync(target, { throwIfNoEntry: false })?.mode;
  const own = join(dirname(target), `.${basename(target).slice(0, 200)}.${process.pid}.new`);
  try {
    writeFileSync(own, text, { mode: mode ?? (held === undefined ? 0o666 : held & 0o777) });
    // The umask restricts the mode at creation, so it is set again.
    if (mode === undefined && held !== undefined) chmodSync(own, held & 0o777);
    renameSync(own, target);
  } catch (error) {
    rmSync(own, { force: true });
    throw unwritten(path, error as NodeJS.ErrnoException);
  }
}

/** Node's message names the temporary file or no file at all, so name the user's file instead. */
function unwritten(path: string, error: NodeJS.ErrnoException): Error {
  return Object.assign(new Error(`Cannot write ${path}: ${reasonOf(error)}.`), { code: error.code });
}
