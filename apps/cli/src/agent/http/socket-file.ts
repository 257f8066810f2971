import { lstatSync, type Stats, unlinkSync } from 'node:fs';
import { connect, type Server } from 'node:net';
import { once } from 'node:events';
import { abortCommand } from '../../terminal/command-error';
import { systemErrorReason } from '../../files/system-error';

/**
 * Listens on a Unix socket that only this user can open. Replaces a stale socket left by a killed agent, but not one
 * that is in use.
 */
export async function listenOnSocket(server: Server, path: string): Promise<void> {
  try {
    if (await listenPrivately(server, path)) return;
    await removeStaleSocket(path);
    if (await listenPrivately(server, path)) return;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    abortCommand('failed', `Cannot listen on ${path}: ${systemErrorReason(error as NodeJS.ErrnoException)}.`);
  }
  failAlreadyListening(path);
}

/** Returns false if the path already exists. */
async function listenPrivately(server: Server, path: string): Promise<boolean> {
  // `listen` creates the socket synchronously, so the umask ensures that it never has wider permissions.
  const previousUmask = process.umask(0o177);
  try {
    server.listen(path);
  } finally {
    process.umask(previousUmask);
  }
  try {
    await once(server, 'listening');
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
    throw error;
  }
}

async function removeStaleSocket(path: string): Promise<void> {
  const stats = statOf(path);
  if (stats && !stats.isSocket())
    abortCommand('failed', `${path} already exists and is not a socket. Choose another path.`);
  if (await isListening(path)) failAlreadyListening(path);
  // Another agent may have replaced the socket in the meantime, so remove the file only if it is unchanged.
  if (stats && isSameFile(stats, statOf(path))) unlinkSync(path);
}

const failAlreadyListening = (path: string): never =>
  abortCommand('failed', `Another agent is already listening on ${path}.`);

const statOf = (path: string): Stats | undefined => lstatSync(path, { throwIfNoEntry: false });

/** Compares ctime too, because inode numbers are reused. */
const isSameFile = (a: Stats, b: Stats | undefined): boolean => a.ino === b?.ino && a.ctimeMs === b.ctimeMs;

async function isListening(path: string): Promise<boolean> {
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
