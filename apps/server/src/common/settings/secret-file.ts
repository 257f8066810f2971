import {
  chmodSync,
  closeSync,
  fsyncSync,
  linkSync,
  mkdirSync,
  openSync,
  readFileSync,
  statSync,
  unlinkSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { InvalidSettingError } from './setting';

/**
 * Reads the secret from a file with mode 0600, creating it atomically and durably on the first call. A secret shorter
 * than `minCharacters` was emptied or truncated, and is rejected because generating a new one would hide the damage.
 */
export function readOrCreateSecret(path: string, minCharacters: number, generate: () => string): string {
  const existing = readSecret(path, minCharacters);
  if (existing !== undefined) return existing;
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  const temporaryPath = `${path}.${process.pid}`;
  const file = openSync(temporaryPath, 'w', 0o600);
  try {
    writeSync(file, `${generate()}\n`);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  try {
    linkSync(temporaryPath, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  } finally {
    unlinkSync(temporaryPath);
  }
  const directory = openSync(dirname(path), 'r');
  fsyncSync(directory);
  closeSync(directory);
  return readFileSync(path, 'utf8').trim();
}

/** Returns the secret in the file, or undefined if the file does not exist. */
export function readSecret(path: string, minCharacters: number): string | undefined {
  let secret: string;
  try {
    secret = readFileSync(path, 'utf8').trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
  if (secret.length < minCharacters) {
    const expected = `a secret of at least ${minCharacters} characters; restore the file, or delete it to generate a new secret`;
    throw new InvalidSettingError(path, `${secret.length} characters`, expected);
  }
  restrictFileMode(path);
  return secret;
}

/** Restores mode 0600, which copies and restored backups often lose. */
function restrictFileMode(path: string): void {
  const mode = statSync(path).mode & 0o777;
  if ((mode & 0o077) === 0) return;
  try {
    chmodSync(path, 0o600);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    process.emitWarning(
      `${path} is accessible to other users (mode 0${mode.toString(8)}), and changing its mode failed: ${code}`,
    );
  }
}
