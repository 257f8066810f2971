import { randomBytes } from 'node:crypto';
import { open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { resolveLinkTarget } from '../../files/link-target';
import { makeFolder } from '../../files/make-folder';
import { describeReplaceError } from '../../files/system-error';

/** A temporary file older than this is abandoned: no write takes that long. */
const abandonedAfterMs = 60_000;

export const randomName = (): string => randomBytes(6).toString('hex');

/**
 * Replaces a file atomically and resolves once it is on disk. Readers see either the old or the new content, even after
 * a power loss. Rejects with a user-facing message.
 */
export async function replaceDurably(path: string, text: string | Buffer, mode: number): Promise<void> {
  // Keep a symlink and replace its target.
  const target = resolveLinkTarget(path);
  makeFolder(dirname(target));
  const tempPath = join(dirname(target), `${tempPrefix(target)}${randomName()}.new`);
  try {
    await writeDurably(tempPath, text, mode, (await ownerFor(target)) ?? (await groupOwnerFor(target)));
    await rename(tempPath, target);
    await syncFolder(dirname(target));
  } catch (error) {
    await rm(tempPath, { force: true }).catch(() => undefined);
    throw toWriteError(path, error as NodeJS.ErrnoException);
  }
}

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** Creates a file and resolves once it is on disk. */
export async function writeDurably(
  path: string,
  text: string | Buffer,
  mode: number,
  owner: Owner | undefined,
): Promise<void> {
  const file = await open(path, 'wx', mode);
  try {
    await file.writeFile(text);
    // The umask restricts the mode at creation.
    if (((await file.stat()).mode & 0o777) !== mode) await file.chmod(mode);
    if (owner) await file.chown(owner.uid, owner.gid);
    await file.sync();
  } finally {
    await file.close();
  }
}

/**
 * Returns the owner that a new file should inherit when the agent runs as root: the owner of the existing file, or
 * else of its directory.
 */
export async function ownerFor(path: string): Promise<Owner | undefined> {
  if (process.geteuid?.() !== 0) return undefined;
  const { uid, gid } = await stat(path).catch(() => stat(dirname(path)));
  return { uid, gid };
}

/** Returns an owner that keeps the group of the existing file, through which a service may read it, if the agent may. */
async function groupOwnerFor(path: string): Promise<Owner | undefined> {
  const stats = await stat(path).catch(() => undefined);
  const uid = process.geteuid?.();
  if (!stats || uid === undefined || stats.gid === process.getegid?.()) return undefined;
  return process.getgroups?.().includes(stats.gid) ? { uid, gid: stats.gid } : undefined;
}

/** Makes file creations and renames durable. Some file systems neither support nor need this. */
export async function syncFolder(path: string): Promise<void> {
  const folder = await open(path, 'r').catch(() => undefined);
  try {
    await folder?.sync();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EIO') throw error;
  } finally {
    await folder?.close();
  }
}

/** Removes temporary files left by killed processes. Skips recent ones, which another process may still be writing. */
export async function removeAbandonedTempFiles(path: string): Promise<void> {
  const target = resolveLinkTarget(path);
  const names = await readdir(dirname(target)).catch(() => []);
  const prefix = tempPrefix(target);
  for (const name of names.filter(
    (entry) => entry.startsWith(prefix) && /^[0-9a-f]{12}\.new$/.test(entry.slice(prefix.length)),
  )) {
    const leftover = join(dirname(target), name);
    const stats = await stat(leftover).catch(() => undefined);
    if (stats && stats.mtimeMs < Date.now() - abandonedAfterMs)
      await rm(leftover, { force: true }).catch(() => undefined);
  }
}

/** Where the content of a file is kept while its replacement is being validated. */
export function backupPathOf(path: string): string {
  const target = resolveLinkTarget(path);
  return join(dirname(target), `${tempPrefix(target)}previous`);
}

const tempPrefix = (target: string): string => `.${basename(target).slice(0, 200)}.`;

export function toWriteError(path: string, error: NodeJS.ErrnoException): Error {
  // Kubernetes and Docker can bind-mount a single file, and a mount point cannot be renamed over.
  if (error.code === 'EBUSY')
    return new Error(
      `Cannot replace ${path} atomically because it is a mount point. Mount its directory instead, or use ` +
        '--write-dir with a shared directory.',
    );
  return new Error(describeReplaceError(path, error));
}
