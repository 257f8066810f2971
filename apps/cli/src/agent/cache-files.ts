// Names and prepares the files in `--cache-dir`. The SDK clients read and write them, one file for each project.
import { createHash } from 'node:crypto';
import { copyFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { ignoreInGit } from '../../../../libs/client/src/connect';

/** Matches the file names of `cacheFilePath`, and those of their temporary files. */
const cacheFilePattern = /-[0-9a-f]{8}\.json(?:\.|$)/;

/**
 * Returns a path that is stable across restarts and does not depend on the order of the projects. Without `keys`, it is
 * the cache of the whole project.
 */
export function cacheFilePath(cacheDir: string, apiKeyFile: string, keys: readonly string[] = []): string {
  const digest = createHash('sha256')
    .update([apiKeyFile, ...keys].join('\n'))
    .digest('hex')
    .slice(0, 8);
  return join(cacheDir, `${basename(apiKeyFile).slice(0, 100)}-${digest}.json`);
}

/** The SDK makes git ignore a directory only if it holds a single cache file. */
export const ignoreCacheFilesInGit = (cacheDir: string): Promise<void> =>
  ignoreInGit(cacheDir, (name) => cacheFilePattern.test(name));

/** Ignores errors, because the SDK reports a cache that it cannot write. */
export async function copyIfNewer(source: string, target: string): Promise<void> {
  const [from, to] = await Promise.all([source, target].map((path) => stat(path).catch(() => undefined)));
  if (from && from.mtimeMs > (to?.mtimeMs ?? 0)) await copyFile(source, target).catch(() => undefined);
}
