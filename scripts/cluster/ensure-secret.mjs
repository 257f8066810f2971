import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const isSet = (name) => Boolean(process.env[name] || process.env[`${name}_FILE`]);

/** Returns the variables that give all nodes the same encryption key, unless the shell sets SECRETS_KEYS. */
export const encryptionKeyVariables = (directory) =>
  isSet('SECRETS_KEYS') ? {} : { SECRETS_KEYS_FILE: ensureSecret(directory, 'secrets-keys', 'local:') };

/** Returns the path of a secret file, generating it on the first run. */
export function ensureSecret(directory, name, prefix = '') {
  const file = join(directory, name);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  if (!existsSync(file)) writeFileSync(file, `${prefix}${randomBytes(32).toString('base64url')}\n`, { mode: 0o600 });
  return file;
}
