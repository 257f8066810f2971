import type { Stats } from 'node:fs';
import { lstatSync, unlinkSync } from 'node:fs';
import type { Server } from 'node:net';
import { connect } from 'node:net';
import { once } from 'node:events';
import { stop } from '../../command-line/stopped';
import { reasonOf } from '../../files/system-error';

/**
 * Listens on a Unix socket that only this user can open. Replaces a stale socket left by a killed agent, but not one
 * that is in use.
 */
export async function listenAtSocket(server: Server, path: string): Promise<void> {
  try {
    if (await listenPrivately(server, path)) return;
    await removeDead(path);
    if (await listenPrivately(server, path)) return;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    stop('failed', `Cannot listen on ${path}: ${reasonOf(error as NodeJS.ErrnoException)}.`);
  }
  refuseSecond(path);
}

/** Returns false if the path already exists. */
async function listenPrivately(server: Server, path: string): Promise<boolean> {
  // `listen` creates the socket synchronously, so the umask ensures that it never has wider permissions.
  const before = process.umask(0o177);
  try {
    server.listen(path);
  } finally {
    process.umask(before);
  }
  try {
    await once(server, 'listening');
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
    throw error;
  }
}

async function removeDead(path: string): Promise<void> {
  const found = statOf(path);
  if (found && !found.isSocket()) stop('failed', `${path} already exists and is not a socket. Choose another path.`);
  if (await answers(path)) refuseSecond(path);
  // Another agent may have replaced the socket in the meantime. Do not remove that one.
  if (found && isSame(found, statOf(path))) unlinkSync(path);
}

const refuseSecond = (path: string): never => stop('failed', `Another agent is already listening on ${path}.`);

const statOf = (path: string): Stats | undefined => lstatSync(path, { throwIfNoEntry: false });

/** Compares ctime too, because inode numbers are reused. */
const isSame = (one: Stats, other: Stats | undefined): boolean =>
  one.ino === other?.ino && one.ctimeMs === other.ctimeMs;

async function answers(path: string): Promise<boolean> {
  const socket = connect(path);
  try {
    await once(socket, 'connect');
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (['ECONNREFUSED', 'ENOENT'].includes(code)) return false;
    throw error;
  } finally {
    socket.destroy();
  }
}
