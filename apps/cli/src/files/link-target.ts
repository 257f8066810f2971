import { readlinkSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Resolves the file that a write to `path` would reach. Unlike `realpath`, this also follows dangling symlinks. */
export function resolveLinkTarget(path: string): string {
  try {
    return realpathSync.native(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return path;
  }
  try {
    // A symlink cycle fails above with ELOOP, so this recursion terminates.
    return resolveLinkTarget(resolve(realpathSync.native(dirname(path)), readlinkSync(path)));
  } catch {
    return path;
  }
}
