import { chmodSync, closeSync, existsSync, mkdirSync, openSync, rmSync } from 'node:fs';
import type { Socket } from 'node:net';
import { connect, createServer } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

/**
 * The directory of the Unix socket for local operator requests, which carries one string in each direction. The
 * directory's mode controls access, because a socket's own mode can only be set after it is already accepting
 * connections.
 */
const folderOf = (dataDir: string): string => join(dataDir, 'operator');

/** Whether a node has ever listened on the local socket in this data directory. */
export const hasAnswered = (dataDir: string): boolean => existsSync(folderOf(dataDir));

/** Serves the local socket until the returned function is called. */
export async function answerLocally(
  dataDir: string,
  answer: (request: string) => Promise<string>,
): Promise<() => void> {
  const folder = folderOf(dataDir);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  // Copies and restored backups often lose the mode.
  chmodSync(folder, 0o700);
  const { path, close } = shortPath(folder);
  try {
    await removeAbandoned(path);
    const server = createServer({ allowHalfOpen: true }, (connection) => void converse(connection, answer));
    await once(server.listen(path), 'listening');
    server.unref();
    // Closing the server also removes the socket.
    return () => void server.close(close);
  } catch (error) {
    close();
    throw error;
  }
}

/** Rejects with ENOENT or ECONNREFUSED if no node is listening, and with EACCES if this user lacks permission. */
export async function askLocally(dataDir: string, request: string): Promise<string> {
  const { path, close } = shortPath(folderOf(dataDir));
  try {
    const connection = connect({ path, allowHalfOpen: true });
    await once(connection, 'connect');
    connection.end(request);
    return await text(connection);
  } finally {
    close();
  }
}

/** Socket paths are limited to about 100 bytes. Going through the directory's file descriptor keeps the path short. */
function shortPath(folder: string): { readonly path: string; close(): void } {
  const opened = openSync(folder, 'r');
  const short = `/proc/self/fd/${opened}`;
  return { path: join(existsSync(short) ? short : folder, 'socket'), close: () => closeSync(opened) };
}

/** A killed node leaves its socket behind. If the socket accepts a connection, its node is still running. */
async function removeAbandoned(path: string): Promise<void> {
  const connection = connect(path);
  try {
    await once(connection, 'connect');
  } catch {
    return rmSync(path, { force: true });
  } finally {
    connection.destroy();
  }
  throw new Error('another node is listening on this socket');
}

async function converse(connection: Socket, answer: (request: string) => Promise<string>): Promise<void> {
  try {
    // By default a stream is destroyed once it is fully read, before the response could be sent.
    const request = await text(connection.iterator({ destroyOnReturn: false }));
    connection.end(await answer(request));
  } catch {
    // The client disconnected.
    connection.destroy();
  }
}
