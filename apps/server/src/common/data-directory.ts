import { randomUUID } from 'node:crypto';
import { closeSync, existsSync, mkdirSync, openSync, unlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { isDedicatedToNode } from './node-directory';
import { InvalidSettingError } from './settings/setting';

/** Creates the data directory if it is missing and checks that it is writable. Runs before anything else starts. */
export function prepareDataDirectory(path: string): void {
  const directory = resolve(path);
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    const probe = join(directory, `.probe-${randomUUID()}`);
    closeSync(openSync(probe, 'wx', 0o600));
    unlinkSync(probe);
  } catch (error) {
    const [reason] = (error as Error).message.split(', ');
    const isDenied = (error as NodeJS.ErrnoException).code === 'EACCES';
    throw new InvalidSettingError(
      'DATA_DIR',
      `${JSON.stringify(path)} (${reason})`,
      `a directory that this user can create and write to${isDenied ? `. ${ownershipAdvice(directory)}` : ''}`,
    );
  }
}

/** Names the user by number, because a container's user names mean nothing on its host. */
function ownershipAdvice(directory: string): string {
  const uid = process.geteuid?.();
  if (!isDedicatedToNode(directory))
    return `The node runs as UID ${uid}. Choose a directory that only the node uses, and make that UID its owner`;
  const command = existsSync(directory) ? `chown -R ${uid}` : `install -d -m 0700 -o ${uid}`;
  return (
    `The node runs as UID ${uid}. Choose another directory, or run as root: ${command} ${directory} ` +
    "(for a container's bind mount, use the path on the host)"
  );
}
