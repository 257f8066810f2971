import { randomBytes } from 'node:crypto';
import { open, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { linkTarget } from '../../files/link-target';
import { makeFolder } from '../../files/make-folder';
import { reasonOf } from '../../files/system-error';

/** Longer than any write takes. */
const leftOverMs = 60_000;

export const randomName = (): string => randomBytes(6).toString('hex');

/**
 * Replaces the file in one step, and resolves when it is on disk: readers get the old text or the new one, also after a
 * power loss. Rejects with a reason for people.
 */
export async function replaceDurably(path: string, text: string, mode: number): Promise<void> {
  // A link stays, and the file behind it is replaced.
  const target = linkTarget(path);
  makeFolder(dirname(target));
  const own = join(dirname(target), `${temporaryStart(target)}${randomName()}.new`);
  try {
    await writeDurably(own, text, mode, await ownerFor(target));
    await rename(own, target);
    await syncFolder(dirname(target));
  } catch (error) {
    await rm(own, { force: true }).catch(() => undefined);
    throw writeFailure(path, error as NodeJS.ErrnoException);
  }
}

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/** Makes a new file, and resolves when it is on disk. */
export async function writeDurably(path: string, text: string, mode: number, owner: Owner | undefined): Promise<void> {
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

/** For root, who writes files for others: they belong to whoever had the file, or has the folder. */
export async function ownerFor(path: string): Promise<Owner | undefined> {
  if (process.geteuid?.() !== 0) return undefined;
  const { uid, gid } = await stat(path).catch(() => stat(dirname(path)));
  return { uid, gid };
}

/** Makes new names and renamed files last. Some file systems cannot do this, and need it not. */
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

/** Removes what killed processes were writing, but nothing recent: another process may be writing it. */
export async function removeLeftovers(path: string): Promise<void> {
  const target = linkTarget(path);
  const names = await readdir(dirname(target)).catch(() => []);
  const start = temporaryStart(target);
  for (const name of names.filter(
    (one) => one.startsWith(start) && /^[0-9a-f]{12}\.new$/.test(one.slice(start.length)),
  )) {
    const left = join(dirname(target), name);
    const found = await stat(left).catch(() => undefined);
    if (found && found.mtimeMs < Date.now() - leftOverMs) await rm(left, { force: true }).catch(() => undefined);
  }
}

const temporaryStart = (target: string): string => `.${basename(target).slice(0, 200)}.`;

export function writeFailure(path: string, error: NodeJS.ErrnoException): Error {
  // Kubernetes and Docker can mount a single file, and then its name belongs to the mount.
  if (error.code === 'EBUSY')
    return new Error(
      `${path} is a mount of its own, so it cannot be replaced in one step. Mount its folder instead, or let --write-dir write into a folder that both see.`,
    );
  return new Error(`${path} cannot be written: ${reasonOf(error)}.`);
}
