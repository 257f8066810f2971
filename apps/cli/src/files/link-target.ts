import { readlinkSync, realpathSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/** The file that a write to `path` reaches. Unlike `realpath`, this also follows a link whose target does not exist yet. */
export function linkTarget(path: string): string {
  try {
    return realpathSync.native(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') return path;
  }
  try {
    // A cycle of links fails above with ELOOP, so this recursion ends.
    return linkTarget(resolve(realpathSync.native(dirname(path)), readlinkSync(path)));
  } catch {
    return path;
  }
}
