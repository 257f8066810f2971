import { chmodSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { copyOwner } from './file-owner';
import { resolveLinkTarget } from './link-target';
import { describeReplaceError } from './system-error';

/**
 * Replaces a file atomically, preserving symlinks, permissions and the owner. A new file gets the owner of its directory,
 * unless it has a `mode`, as private files do. A thrown error keeps the file system's error code.
 */
export function replaceFile(path: string, text: string | Buffer, mode?: number): void {
  const target = resolveLinkTarget(path);
  const existingMode = statSync(target, { throwIfNoEntry: false })?.mode;
  const tempPath = join(dirname(target), `.${basename(target).slice(0, 200)}.${process.pid}.new`);
  try {
    writeFileSync(tempPath, text, { mode: mode ?? (existingMode === undefined ? 0o666 : existingMode & 0o777) });
    // The umask restricts the mode at creation, so it is set again.
    if (mode === undefined && existingMode !== undefined) chmodSync(tempPath, existingMode & 0o777);
    if (existingMode !== undefined) copyOwner(target, tempPath);
    else if (mode === undefined) copyOwner(dirname(target), tempPath);
    renameSync(tempPath, target);
  } catch (error) {
    rmSync(tempPath, { force: true });
    throw toWriteError(path, error as NodeJS.ErrnoException);
  }
}

/** Node's message names the temporary file or no file at all, so name the user's file instead. */
function toWriteError(path: string, error: NodeJS.ErrnoException): Error {
  return Object.assign(new Error(describeReplaceError(path, error)), { code: error.code });
}
