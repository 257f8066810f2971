import { chmodSync, closeSync, existsSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

/**
 * The directory of the Unix socket through which an operator's commands reach a running node. Each connection carries
 * one request string and one response string. The directory's mode controls access, because a socket's own mode can
 * only be set after it is already accepting connections.
 */
const socketDirectory = (dataDir: string): string => join(dataDir, 'operator');

/** Whether a node has ever listened on the local socket in this data directory. */
export const hasLocalSocket = (dataDir: string): boolean => existsSync(socketDirectory(dataDir));

/** Serves the local socket until the returned function is called. */
export async function serveLocalSocket(
  dataDir: string,
  handler: (request: string) => Promise<string>,
): Promise<() => void> {
  const directory = socketDirectory(dataDir);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  // Copies and restored backups often lose the mode.
  chmodSync(directory, 0o700);
  const { path, close } = openShortSocketPath(directory);
  try {
    await removeStaleSocket(path);
    const server = createServer({ allowHalfOpen: true }, (connection) => void handleConnection(connection, handler));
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
export async function callLocalSocket(dataDir: string, request: string): Promise<string> {
  const { path, close } = openShortSocketPath(socketDirectory(dataDir));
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
function openShortSocketPath(directory: string): { readonly path: string; close(): void } {
  const fd = openSync(directory, 'r');
  const procPath = `/proc/self/fd/${fd}`;
  return { path: join(existsSync(procPath) ? procPath : directory, 'socket'), close: () => closeSync(fd) };
}

/** A killed node leaves its socket behind. If the socket accepts a connection, its node is still running. */
async function removeStaleSocket(path: string): Promise<void> {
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

async function handleConnection(connection: Socket, handler: (request: string) => Promise<string>): Promise<void> {
  try {
    // By default a stream is destroyed once it is fully read, before the response could be sent.
    const request = await text(connection.iterator({ destroyOnReturn: false }));
    connection.end(await handler(request));
  } catch {
    // The client disconnected.
    connection.destroy();
  }
}
