// `cg import spring` replaces each {cipher} value with a secret reference. An import into a new folder reuses the secret
// names, so a rotated value changes no config file, and only the import's records can reveal it.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Api } from '../../../api/api';
import { listSecrets } from '../../shared/secrets';
import type { Comparison } from '../comparison/compare-directory';
import { importFolderName } from '../plan/proposed-schemas';
import { type Finding, createRisk } from '../../shared/risky-changes';

/** The file in which the import records the secret name that it gave to each `{cipher}` value. */
export const ciphersName = 'ciphers';

/** The file that lists the secrets, one per line, that `--put-secrets` may still have to set. */
export const pendingName = '.cg/pending-secrets';

/** A line of the ciphers file. `path` and `item` distinguish copies of one ciphertext, which may be rotated separately. */
export interface CipherEntry {
  /** The checksum of the ciphertext. */
  readonly cipher: string;
  readonly secretName: string;
  /** The config and the property, as a valid secret name. */
  readonly path: string;
  /** The checksum of the path and the enclosing list item, without list indexes. */
  readonly item: string;
}

export const parseCiphers = (text: string): readonly CipherEntry[] =>
  text.split(/\r?\n/).flatMap((line) => {
    const [cipher = '', secretName, path = '', item = ''] = line.split('  ');
    return secretName === undefined ? [] : { cipher, secretName, path, item };
  });

/** Finds secrets that existed before the import gave their names to {cipher} values. */
export async function findOlderSecrets(api: Api, comparison: Comparison): Promise<readonly Finding[]> {
  const path = join(comparison.directory, pendingName);
  if (!existsSync(path)) return [];
  const importedAt = statSync(path).mtimeMs;
  const pendingNames = readFileSync(path, 'utf8').split(/\r?\n/);
  return (await listSecrets(api, comparison.project))
    .filter(({ name, updatedAt }) => pendingNames.includes(name) && Date.parse(updatedAt) < importedAt)
    .map(({ name }) =>
      createRisk(
        'cipher-secret-outdated',
        `The secret ${name} is older than the import, and did not get its {cipher} value.`,
        `If that has changed, run: cg secret set ${name}${comparison.targetFlags}`,
        `To accept the existing secrets, delete ${path}.`,
      ),
    );
}

/** Finds secret names that stood for another {cipher} value in the base commit. */
export async function findReusedNames({ directory, commitRange }: Comparison): Promise<readonly Finding[]> {
  const name = `${importFolderName}/${ciphersName}`;
  const path = join(directory, name);
  if (!commitRange || !existsSync(path)) return [];
  const baseFile = await commitRange.git.readAt(commitRange.base, name);
  const earlier = parseCiphers(baseFile?.toString() ?? '');
  return parseCiphers(readFileSync(path, 'utf8'))
    .filter(({ secretName, cipher }) => earlier.some((old) => old.secretName === secretName && old.cipher !== cipher))
    .map(({ secretName }) =>
      createRisk(
        'cipher-secret-outdated',
        `The {cipher} value of ${secretName} has changed, but it reuses the secret's name.`,
        `Restore ${directory} from the base commit, and import into it again with --put-secrets.`,
      ),
    );
}
