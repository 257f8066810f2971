import { decodeText } from '@config-guardian/values/formats';
import { resourceKey } from '@config-guardian/protocols';
import { ignoreSyntaxErrors } from '../documents';
import type { ImportedConfig, ImportNote } from '../import-result';
import { isPropertyFile, type Repository } from './repository';

/** A file that the server serves as plain text, such as logback.xml. */
export interface Resource extends ImportedConfig {
  /** The path in a request for it. */
  readonly path: string;
}

export function readResources({ otherFiles, locations }: Repository, notes: ImportNote[]): readonly Resource[] {
  const takenPaths = new Set(otherFiles.map(({ path }) => path));
  const locationIndexOf = (path: string): number => locations.findIndex(({ folder }) => path.startsWith(`${folder}/`));
  // For resources, the first location wins.
  const files = otherFiles.toSorted((a, b) => locationIndexOf(a.path) - locationIndexOf(b.path));
  return files.flatMap(({ path: source, bytes }) => {
    const note = (kind: ImportNote['kind'], message: string): void =>
      void notes.push({ kind, subject: source, message });
    const content = ignoreSyntaxErrors(() => decodeText(bytes));
    if (content === undefined) {
      note('skipped', 'It is not UTF-8 text. Convert it, or deliver it in another way.');
      return [];
    }
    let path = source;
    const location = locations[locationIndexOf(source)];
    if (location) {
      const shortPath = source.slice(location.folder.length + 1);
      const isShared = location.application === undefined && location.profile === undefined;
      if (isShared && !takenPaths.has(shortPath)) takenPaths.add((path = shortPath));
      note(isShared ? 'decision' : 'warning', `Search paths do not apply to text files here. Request it as ${path}.`);
    }
    if (isPropertyFile(source))
      note('warning', 'Imported as a text file. If the server loads properties from its folder, pass --search-paths.');
    else if (isPropertyFile(source.toLowerCase()))
      note('warning', 'Imported as a text file, because Spring loads only lowercase extensions.');
    else if (/<!DOCTYPE properties\b/.test(content))
      note(
        'warning',
        'Imported as a text file. XML properties are not supported, so convert it to a .properties file.',
      );
    if (content.includes('{cipher}')) note('warning', 'The {cipher} values of a text file are not decrypted.');
    return [{ key: resourceKey(path), content, format: 'text' as const, source, path }];
  });
}
