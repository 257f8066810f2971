import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Keeps a cache directory, which holds secrets, out of git. A directory that also holds other files is left alone,
 * because they may belong in the repository. A failure is ignored, so that it never prevents caching.
 */
export async function ignoreInGit(folder: string, isCacheFile: (name: string) => boolean): Promise<void> {
  try {
    const names = await readdir(folder);
    if (names.every(isCacheFile)) await writeFile(join(folder, '.gitignore'), '*\n', { flag: 'wx' });
  } catch {
    // The write of the cache file reports a directory that cannot be used.
  }
}
