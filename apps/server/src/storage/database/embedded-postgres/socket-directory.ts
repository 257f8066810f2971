import { createHash } from 'node:crypto';
import { lstat, mkdir, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { errorCode } from './embedded-postgres.error';
import { claimDirectory, type ServerAccount } from './server-account';

export const socketPort = 5432; // Used only in the socket's file name.

/** sockaddr_un holds 108 bytes on Linux and 104 on macOS, including the terminating NUL. */
const maxSocketPathBytes = process.platform === 'darwin' ? 103 : 107;

function fitsSocketPath(directory: string): boolean {
  return Buffer.byteLength(join(directory, `.s.PGSQL.${socketPort}`)) <= maxSocketPathBytes;
}

/**
 * Returns a directory that only the server's account can enter: next to the cluster, or in /tmp if that path is too
 * long.
 */
export async function socketDirectory(directory: string, account: ServerAccount): Promise<string> {
  const preferred = join(directory, 'socket');
  const path = fitsSocketPath(preferred)
    ? await makeDirectory(preferred)
    : await makeTemporaryDirectory(directory, account);
  await claimDirectory(path, account);
  return path;
}

async function makeDirectory(path: string): Promise<string> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  return path;
}

async function makeTemporaryDirectory(directory: string, account: ServerAccount): Promise<string> {
  const name = `config-guardian-${createHash('sha256').update(directory).digest('hex').slice(0, 16)}`;
  const path = [tmpdir(), '/tmp'].map((parent) => join(parent, name)).find(fitsSocketPath) ?? join('/tmp', name);
  try {
    await mkdir(path, { mode: 0o700 });
    return path;
  } catch (error) {
    if (errorCode(error) !== 'EEXIST') throw error;
  }
  // The name is predictable and /tmp is world-writable, so never use a directory owned by another user.
  const stats = await lstat(path);
  const isTrustedOwner = [process.geteuid?.(), account.uid].includes(stats.uid);
  return stats.isDirectory() && isTrustedOwner ? path : mkdtemp(`${path}-`);
}
