// A backup holds encrypted values, but never their keys. Each ciphertext names its key, so all of this works with the
// backups of every release.
import { open, readFile, realpath } from 'node:fs/promises';
import { dirname, resolve, sep } from 'node:path';
import { listNames } from '../../common/problems/list-names';
import { reject } from '../../common/problems/rejected';
import type { NamedSecret } from '../../common/settings/login-settings';
import { kidOf, StringCipher } from '../../common/string-cipher';
import type { Ciphertext } from '../../storage/consensus/encrypted-column';
import { describeUndecryptable, KeyInventory } from '../../storage/encryption/key-inventory';
import type { Keyring } from '../../storage/encryption/keyring';
import { generatedKeyPath, isGeneratedKey, readGeneratedKeys } from '../../storage/encryption/node-keys';
import type { UnpackedBackup } from './unpack-backup';

type EncryptedRows = Pick<UnpackedBackup, 'encryptedRows'>;

const ciphertextsOf = ({ encryptedRows }: EncryptedRows): readonly Ciphertext[] =>
  [...encryptedRows].flatMap(([column, rows]) => rows.flatMap((row) => column.ciphertextOf(row) ?? []));

/** Returns the names of the keys that the backup needs. */
export const neededKeysOf = (backup: EncryptedRows): readonly string[] =>
  [...new Set(ciphertextsOf(backup).map(({ sealed }) => kidOf(sealed)))].sort();

/**
 * Rejects with `backup-keys-missing` if the node cannot decrypt a value of the backup. With `withoutSecrets`, it
 * returns a warning instead.
 */
export async function checkKeys(
  { encryptedRows }: EncryptedRows,
  keyring: Keyring,
  withoutSecrets: boolean,
): Promise<string | undefined> {
  const inventory = new KeyInventory([...encryptedRows.keys()], keyring);
  const { undecryptable } = await inventory.scanRows((column) => encryptedRows.get(column) ?? []);
  if (withoutSecrets || undecryptable.length === 0) return describeUndecryptable(undecryptable, keyring.keyIds);
  return reject(
    'backup-keys-missing',
    `Nothing was changed. ${describeUndecryptable(undecryptable, keyring.keyIds, 'restore again')} ` +
      'To restore without the keys, pass --without-secrets, or withoutSecrets=true ' +
      'in the API. The values then stay encrypted, and work again once the node has their keys.',
  );
}

/**
 * Copies the generated keys that the backup needs from `dataDir` to `file`, in the format of SECRETS_KEYS. It never
 * overwrites a file, because older backups may need the keys in it.
 */
export async function saveGeneratedKeys(backup: EncryptedRows, dataDir: string, file: string): Promise<void> {
  const text = findGeneratedKeys(backup, dataDir)
    .map(({ kid, secret }) => `${kid}:${secret}`)
    .join(',');
  const directory = await realpath(dirname(resolve(file)));
  if (`${directory}${sep}`.startsWith(`${await realpath(dataDir)}${sep}`))
    throw new Error(`${file} is in DATA_DIR, and would be lost with it. Choose a file on another disk.`);

  try {
    await createDurably(file, `${text}\n`);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    if ((await readFile(file, 'utf8')).trim() !== text)
      throw new Error(`${file} already exists, with other content. Choose another file.`, { cause: error });
  }
}

/** Decrypts the backup's values with the keys, because a matching name does not prove a matching key. */
function findGeneratedKeys(backup: EncryptedRows, dataDir: string): readonly NamedSecret[] {
  const keys = readGeneratedKeys(dataDir);
  const cipher = new StringCipher(keys);
  const missing = ciphertextsOf(backup)
    .filter(({ sealed, purpose }) => isGeneratedKey(kidOf(sealed)) && cipher.decrypt(sealed, purpose) === undefined)
    .map(({ sealed }) => kidOf(sealed));
  if (missing.length === 0) return keys;
  throw new Error(
    `${generatedKeyPath(dataDir)} does not have ${listNames([...new Set(missing)])}. Run this command on the ` +
      "node's machine with its DATA_DIR, or copy the node's file yourself and pass --no-keys-out.",
  );
}

async function createDurably(path: string, text: string): Promise<void> {
  const file = await open(path, 'wx', 0o600);
  try {
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  const directory = await open(dirname(path), 'r');
  await directory.sync().finally(() => directory.close());
}
