import { inferSchema, type JsonValue } from '@config-guardian/values';
import { ciphersName } from '../../gitops/checks/cipher-secrets';
import type { ImportedConfig, ImportNote, ImportResult } from '../import-result';
import { type FileOwner, findOwners } from './applications';
import { readDocuments, type SpringDocument } from './documents';
import { findSortedMaps } from './map-order';
import { type MergedConfig, mergeDocuments, type ProfileConflict } from './merge-documents';
import { nestProperties } from './properties';
import { readRepository } from './repository';
import { readResources, type Resource } from './resources';
import { type EncryptedValue, nameSecrets } from './secret-names';
import { writeWithComments } from './yaml-comments';

export interface SpringImport extends ImportResult {
  /** Includes the documents that could not be imported. */
  readonly documents: readonly SpringDocument[];
  readonly emptyMaps: ReadonlySet<string>;
  readonly owners: ReadonlyMap<string, FileOwner>;
  readonly conflicts: readonly ProfileConflict[];
  readonly resources: readonly Resource[];
  /** One for each secret. */
  readonly encryptedValues: readonly EncryptedValue[];
}

export function convertRepository(
  directory: string,
  searchPaths: readonly string[] = [],
  earlierCiphers = '',
  reservedSecrets: readonly string[] = [],
): SpringImport {
  const notes: ImportNote[] = [];
  const repository = readRepository(directory, searchPaths, notes);
  const { documents, emptyMaps } = readDocuments(repository.propertyFiles, notes);
  const owners = findOwners(documents);
  const { configs: mergedConfigs, conflicts } = mergeDocuments(documents, owners, notes);
  const claimKey = keyClaimer(notes);
  const validConfigs = mergedConfigs.filter((config) => claimKey(config.key, sourceOf(config)));
  const { values, ciphers } = nameSecrets(validConfigs, earlierCiphers, reservedSecrets);
  const configs = validConfigs.map((config) => toConfig(config, values));
  const encryptedValues = [...new Map(values.map((value) => [value.secretName, value])).values()];
  const resources = readResources(repository, notes).filter(({ key, source }) => claimKey(key, source));
  notes.push(
    ...conflicts.map(describeConflict),
    ...validConfigs.flatMap(warnAboutSortedKeys),
    ...encryptedValues.map(({ secretName, propertyName, property: { file, line } }) => ({
      kind: 'decision' as const,
      subject: `${file.path}:${line}`,
      message: `${propertyName} is encrypted, and became a reference to the secret ${secretName}.`,
    })),
    {
      kind: 'decision',
      subject: 'Comments',
      message:
        'Comments were copied above their fields, except those after the last property of a file. Anchors were ' +
        'expanded. The server stores only values.',
    },
  );
  return {
    configs: [...configs, ...resources],
    notes,
    documents,
    emptyMaps,
    owners,
    conflicts,
    resources,
    encryptedValues,
    extraFiles: ciphers === '' ? {} : { [ciphersName]: ciphers },
  };
}

const sourceOf = ({ documents }: MergedConfig): string =>
  [...new Set(documents.map(({ file }) => file.path))].join(', ');

/** Services ask for configs by name, so a file whose key is invalid or taken cannot be imported under another key. */
function keyClaimer(notes: ImportNote[]): (key: string, source: string) => boolean {
  const sourcesByKey = new Map<string, string>();
  return (key, source) => {
    const owner = sourcesByKey.get(key.toLowerCase());
    if (owner === undefined && /^[A-Za-z0-9][\w.-]{0,119}$/.test(key)) {
      sourcesByKey.set(key.toLowerCase(), source);
      return true;
    }
    const problem =
      owner === undefined
        ? 'must have up to 120 ASCII letters, digits, dots, dashes or underscores'
        : `collides with that of ${owner}`;
    notes.push({ kind: 'skipped', subject: source, message: `Its key ${key} ${problem}. Rename the file or profile.` });
    return false;
  };
}

function toConfig(config: MergedConfig, encryptedValues: readonly EncryptedValue[]): ImportedConfig {
  const { key, properties, documents } = config;
  const values = new Map<string, { readonly value: JsonValue }>(properties);
  for (const { propertyName, secretName } of encryptedValues.filter((value) => value.key === key))
    values.set(propertyName, { value: { $secret: secretName } });
  const content = nestProperties(values);
  const original = writeWithComments(
    content,
    documents.flatMap(({ comments }) => [...comments]),
  );
  return { key, content, format: 'yaml', original, schema: proposeSchema(values), source: sourceOf(config) };
}

/** YAML reads the log level OFF as false, but the other levels are strings. A null sample allows both. */
function proposeSchema(values: ReadonlyMap<string, { readonly value: JsonValue }>): JsonValue {
  const samples = new Map(values);
  for (const name of values.keys()) if (/^logging\.level[.[]/.test(name)) samples.set(name, { value: null });
  return inferSchema(nestProperties(samples));
}

const warnAboutSortedKeys = ({ key, properties }: MergedConfig): readonly ImportNote[] =>
  findSortedMaps([...properties].map(([name, { value }]) => [name, value] as const)).map((name) => ({
    kind: 'warning',
    subject: key,
    message:
      `The integer keys of ${name} are served first, in ascending order. ` +
      'If their order matters, write them in brackets, such as "[404]".',
  }));

const describeConflict = ({ fileKey, winner, loser }: ProfileConflict): ImportNote => ({
  kind: 'warning',
  subject: fileKey,
  message:
    `The documents for ${loser} and ${winner} set the same property. In Spring the later document wins, and here the ` +
    `later profile. A service that activates both must list ${winner} after ${loser}.`,
});
