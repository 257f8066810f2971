// An import never overwrites a secret, so a name must stand for the same {cipher} value in every import.
import { existsSync } from 'node:fs';
import { findSecretReferences, jsonText, type JsonValue, tokensOf } from '@config-guardian/values';
import { type CipherEntry, parseCiphers } from '../../gitops/checks/cipher-secrets';
import { readFiles } from '../../gitops/directory/local-configs';
import { checksumOf } from '../write-folder';
import type { SourcedProperty } from './documents';
import type { MergedConfig } from './merge-documents';
import { childName } from './properties';

/** A `{cipher}` value, which the config `key` references as a secret. */
export interface EncryptedValue {
  readonly key: string;
  readonly secretName: string;
  readonly propertyName: string;
  readonly property: SourcedProperty;
}

type Fingerprint = Omit<CipherEntry, 'secretName'>;
type Usage = Fingerprint & Omit<EncryptedValue, 'secretName'>;

/** Returns the secrets that the user has referenced in a folder, and the names that the paths of these references imply. */
export function readReservedNames(directory: string, earlierCiphers: string): readonly string[] {
  const importedNames = new Set(parseCiphers(earlierCiphers).map(({ secretName }) => secretName));
  return [...(existsSync(directory) ? readFiles(directory, []).configs.values() : [])].flatMap(({ key, value }) =>
    [...findSecretReferences(value)].flatMap(({ name, pointer }) =>
      importedNames.has(name) ? [] : [name, toSecretName(key, tokensOf(pointer)?.reduce(childName, '') ?? '')],
    ),
  );
}

/** `earlierCiphers` is the `ciphers` of the last import. It includes unused names, because their secrets may still exist. */
export function nameSecrets(
  configs: readonly MergedConfig[],
  earlierCiphers: string,
  reservedNames: readonly string[],
): { readonly values: readonly EncryptedValue[]; readonly ciphers: string } {
  const earlier = parseCiphers(earlierCiphers);
  const usages = configs.flatMap(findUsages);
  const keptNames = matchEntries(usages, earlier);
  const namesByProperty = new Map([...keptNames].map(([{ property }, name]) => [property, name]));
  const usedNames = new Set(keptNames.values());
  const earlierNames = new Set(earlier.map(({ secretName }) => secretName));
  const isUnused = ({ secretName }: CipherEntry): boolean => !usedNames.has(secretName);
  const firstFree = (stem: string): string => {
    let name = stem;
    for (let number = 2; usedNames.has(name) || earlierNames.has(name); number++) name = `${stem}-${number}`;
    return name;
  };
  // Unlike the next number, the checksum stays the same after the user resolves a conflict by referencing this name.
  const newName = ({ path, cipher }: Usage): string =>
    firstFree(
      [path, firstFree(path)].some((name) => reservedNames.includes(name)) ? `${path}-${cipher.slice(0, 8)}` : path,
    );
  const values = usages.map((usage) => {
    const secretName =
      keptNames.get(usage) ??
      namesByProperty.get(usage.property) ??
      earlier.find((entry) => entry.cipher === usage.cipher && isUnused(entry))?.secretName ??
      newName(usage);
    namesByProperty.set(usage.property, secretName);
    usedNames.add(secretName);
    return { ...usage, secretName };
  });
  return { values, ciphers: [...values, ...earlier.filter(isUnused)].map(formatEntry).join('') };
}

/** Pairs each usage with an entry for the same ciphertext, the closest matches first. */
function matchEntries(usages: readonly Usage[], entries: readonly CipherEntry[]): ReadonlyMap<Usage, string> {
  const names = new Map<Usage, string>();
  const remaining = [...entries];
  for (const fields of [['item', 'path'], ['item'], ['path']] as const)
    for (const usage of usages.filter((candidate) => !names.has(candidate))) {
      const match = remaining.find(
        (entry) => entry.cipher === usage.cipher && fields.every((field) => entry[field] === usage[field]),
      );
      if (!match) continue;
      names.set(usage, match.secretName);
      remaining.splice(remaining.indexOf(match), 1);
    }
  return names;
}

const hash = (value: JsonValue): string => checksumOf(Buffer.from(jsonText(value))) ?? '';

const withoutIndexes = (name: string): string => name.replace(/\[\d+\]/g, '[]');

const toSecretName = (key: string, propertyName: string): string =>
  `${key}.${propertyName}`
    .replace(/\[(\d+)\]/g, '.$1')
    .replace(/[^\w.-]+/g, '-')
    .slice(0, 240);

const findUsages = ({ key, properties }: MergedConfig): readonly Usage[] =>
  [...properties].flatMap(([propertyName, property]) => {
    if (typeof property.value !== 'string' || !property.value.startsWith('{cipher}')) return [];
    const path = toSecretName(key, propertyName);
    const [itemName] = /^.*\[\d+\]/.exec(propertyName) ?? [];
    const siblings = itemName === undefined ? [] : [...properties].filter(([name]) => name.startsWith(itemName));
    const item = hash([key, withoutIndexes(propertyName), ...siblings.map(([, { value }]) => value)]);
    return { key, propertyName, property, cipher: hash(property.value), path, item };
  });

const formatEntry = ({ cipher, secretName, path, item }: CipherEntry): string =>
  `${cipher}  ${secretName}  ${path}  ${item}\n`;
