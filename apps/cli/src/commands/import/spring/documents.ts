import { posix } from 'node:path';
import { formatCount } from '@config-guardian/values';
import { describeMavenPlaceholder, findMavenPlaceholder } from '@config-guardian/values/formats';
import { abortCommand } from '../../../terminal/command-error';
import { FormatError } from '../../../files/file-format';
import type { ImportNote } from '../import-result';
import { type Activation, activationOf, isActivationProperty } from './activation';
import type { ParsedDocument, ParsedFile, Property } from './properties';
import { readPropertiesDocuments } from './properties-documents';
import { type PropertyFile, suffixAfter } from './repository';
import { readYamlDocuments } from './yaml-documents';

/** A property, with the origin that is needed to request it from the old server. */
export interface SourcedProperty extends Property {
  readonly file: PropertyFile;
  readonly activation: Activation;
}

/** A document of a property file, without the properties that activate it. */
export interface SpringDocument extends ParsedDocument {
  readonly properties: ReadonlyMap<string, SourcedProperty>;
  readonly file: PropertyFile;
  /** The key of the file's config. Several files can share it. */
  readonly fileKey: string;
  /** Includes the profile of the file's folder. */
  readonly activation: Activation;
}

/** Returns the documents in the order of the files. Fails with a list of all files that Spring rejects. */
export function readDocuments(
  files: readonly PropertyFile[],
  notes: ImportNote[],
): { readonly documents: readonly SpringDocument[]; readonly emptyMaps: ReadonlySet<string> } {
  const emptyMaps = new Set<string>();
  const errors: string[] = [];
  const documents = files.flatMap((file) => {
    try {
      const parsed = (posix.extname(file.path) === '.properties' ? readPropertiesDocuments : readYamlDocuments)(
        file.bytes,
      );
      for (const name of parsed.emptyMaps ?? []) emptyMaps.add(name);
      return toDocuments(file, parsed, notes);
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      errors.push(error.describeAt(file.path));
      return [];
    }
  });
  return errors.length > 0 ? abortCommand('differs', [...errors, 'Nothing was written.']) : { documents, emptyMaps };
}

function toDocuments(file: PropertyFile, parsed: ParsedFile, notes: ImportNote[]): readonly SpringDocument[] {
  const note = (kind: ImportNote['kind'], line: number, message: string): void =>
    void notes.push({ kind, subject: `${file.path}:${line}`, message });
  for (const { kind, line, message } of parsed.notes) note(kind, line, message);
  const documents = parsed.documents.flatMap(({ properties: all, comments }) => {
    const activation = withFolderProfile(activationOf(all), file.location.profile);
    const own = [...all].filter(([name]) => !isActivationProperty(name));
    const [[, first] = []] = all;
    if (!first || own.length === 0) return [];
    if (activation.unsupported !== undefined)
      note(
        'skipped',
        first.line,
        `This document (${formatCount(own.length, 'value')}) has no config key, because ${activation.unsupported}. ` +
          'Give it a single profile, and activate that profile in the services that need it.',
      );
    for (const [name, { line }] of own)
      if (/^spring\.config\.import(?:\[0\])?$/.test(name))
        note(
          'warning',
          line,
          `Config Guardian does not load what ${name} names. Copy those properties into the config.`,
        );
    for (const [, { value, line }] of own) {
      const placeholder = typeof value === 'string' ? findMavenPlaceholder(value) : undefined;
      if (placeholder !== undefined) note('warning', line, `${describeMavenPlaceholder(placeholder)}.`);
    }
    const properties = new Map(own.map(([name, property]) => [name, { ...property, file, activation }]));
    return [{ properties, comments, file, fileKey: fileKeyOf(file), activation }];
  });
  if (documents.length === 0)
    notes.push({ kind: 'decision', subject: file.path, message: 'Ignored, because it has no properties.' });
  return documents;
}

/** In the folder of one application, `application.yml` belongs to that application alone. */
function fileKeyOf({ stem, location: { application } }: PropertyFile): string {
  if (application === undefined) return stem;
  return application + (suffixAfter(application, stem) ?? suffixAfter('application', stem) ?? '');
}

function withFolderProfile(activation: Activation, profile: string | undefined): Activation {
  if (profile === undefined) return activation;
  const { profiles, unsupported } = activation;
  if (unsupported === undefined && (profiles.length === 0 || profiles.includes(profile)))
    return { ...activation, profiles: [profile], namedProfiles: [profile] };
  return {
    ...activation,
    profiles: [],
    namedProfiles: [...new Set([profile, ...activation.namedProfiles])],
    unsupported: unsupported ?? `it needs both the profile ${profile} of its folder and its own`,
  };
}
