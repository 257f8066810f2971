// Finds the files of a config repository, and the order in which Spring Cloud Config Server loads them.
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { join, posix, sep } from 'node:path';
import { abortCommand } from '../../../terminal/command-error';
import { FormatError } from '../../../files/file-format';
import { readConfigBytes } from '../../../files/input-file';
import { importFolderName } from '../../gitops/plan/proposed-schemas';
import type { ImportNote } from '../import-result';
import { isClassPath, type ListedFile, omitApplicationFiles } from './application-files';

/** A folder in which the server looks for files. */
export interface Location {
  /** Empty for the root. */
  readonly folder: string;
  /** Set if a search path with `{application}` matched, so that only this application gets the files. */
  readonly application?: string | undefined;
  /** Set if a search path with `{profile}` matched. */
  readonly profile?: string | undefined;
}

export interface RepositoryFile {
  /** Relative to the repository, with forward slashes. */
  readonly path: string;
  readonly bytes: Buffer;
}

export interface PropertyFile extends RepositoryFile {
  /** The name without folder and extension. */
  readonly stem: string;
  readonly location: Location;
}

export interface Repository {
  readonly locations: readonly Location[];
  /** A later file overrides an earlier one. */
  readonly propertyFiles: readonly PropertyFile[];
  readonly otherFiles: readonly RepositoryFile[];
}

/** A later extension overrides an earlier one. */
const propertyExtensions = ['.yaml', '.yml', '.properties'];

export const isPropertyFile = (path: string): boolean => propertyExtensions.includes(posix.extname(path));

const ignoredName = /^(?:\.|(?:node_modules|__MACOSX)$)/i;
/** A folder with such a name may belong to an application, such as `license`. */
const ignoredFileName =
  /^(?:(?:readme|licen[cs]e|notice|changelog|contributing|codeowners)(?:\.(?:txt|rst))?|pom\.xml|mvnw|mvnw\.cmd|Jenkinsfile|Thumbs\.db)$|\.(?:md|adoc|iml)$|~$/i;

export function readRepository(directory: string, searchPaths: readonly string[], notes: ImportNote[]): Repository {
  if (!statSync(directory, { throwIfNoEntry: false })?.isDirectory())
    abortCommand('failed', `${directory} is not a directory. Pass a checkout of the config repository.`);
  const root = realpathSync(directory);
  const allFiles = listFiles(root, '', notes);
  const searched = findLocations(allFiles, searchPaths, notes);
  const isSearched = (path: string): boolean =>
    searched.some(({ folder }) => folder !== '' && folder === folderOf(path));
  const files = omitApplicationFiles(root, allFiles, isSearched, notes).flatMap(({ path }) =>
    readUnlessTooLarge(root, path, notes),
  );
  // Spring Boot also searches the folder `config` of a class path.
  const addsConfig = isClassPath(root) && !searched.some(({ folder }) => folder === 'config');
  const locations: readonly Location[] = addsConfig ? [...searched, { folder: 'config' }] : searched;
  const propertyFiles = locations.flatMap((location) =>
    files
      .filter(({ path }) => folderOf(path) === location.folder && isPropertyFile(path))
      .map((file) => ({ ...file, stem: posix.parse(file.path).name, location }))
      .filter(({ stem }) => isLoadedFrom(location, stem))
      .sort((a, b) => rankOf(a) - rankOf(b)),
  );
  const loadedPaths = new Set(propertyFiles.map(({ path }) => path));
  return { locations, propertyFiles, otherFiles: files.filter(({ path }) => !loadedPaths.has(path)) };
}

/** Returns what follows the name in the stem, such as `-docker`. Undefined if the file belongs to another name. */
export const suffixAfter = (name: string, stem: string): string | undefined =>
  stem === name || stem.startsWith(`${name}-`) ? stem.slice(name.length) : undefined;

const isLoadedFrom = ({ application }: Location, stem: string): boolean =>
  application === undefined || (suffixAfter(application, stem) ?? suffixAfter('application', stem)) !== undefined;

const rankOf = ({ stem, path }: PropertyFile): number =>
  (suffixAfter('application', stem) === undefined ? propertyExtensions.length : 0) +
  propertyExtensions.indexOf(posix.extname(path));

const folderOf = (path: string): string => posix.parse(path).dir;

function listFiles(root: string, folder: string, notes: ImportNote[]): readonly ListedFile[] {
  const entries = readdirSync(join(root, folder), { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  return entries.flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    const fullPath = join(root, path);
    // The output may be inside the checkout. A note about it or about .git would make the report depend on the run.
    if (entry.name === '.git' || (entry.isDirectory() && existsSync(join(fullPath, importFolderName)))) return [];
    if (ignoredName.test(entry.name) || (!entry.isDirectory() && ignoredFileName.test(entry.name))) {
      notes.push({ kind: 'decision', subject: path, message: 'Ignored, because it is not configuration.' });
      return [];
    }
    if (entry.isDirectory()) return listFiles(root, path, notes);
    // A link in a cloned repository must not copy a file from elsewhere on this machine.
    if (existsSync(fullPath) && realpathSync(fullPath).startsWith(root + sep) && statSync(fullPath).isFile())
      return [{ path }];
    const message = 'It is neither a file nor a link to a file in the repository. Replace it with a copy.';
    notes.push({ kind: 'skipped', subject: path, message });
    return [];
  });
}

function readUnlessTooLarge(root: string, path: string, notes: ImportNote[]): readonly RepositoryFile[] {
  try {
    return [{ path, bytes: readConfigBytes(join(root, path)) }];
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    notes.push({ kind: 'skipped', subject: path, message: error.message });
    return [];
  }
}

/** The root comes first, as in the server's git backend. */
function findLocations(
  files: readonly ListedFile[],
  searchPaths: readonly string[],
  notes: ImportNote[],
): readonly Location[] {
  const folders = [...new Set(files.map(({ path }) => folderOf(path)))].filter(Boolean);
  const locations = new Map<string, Location>([['', { folder: '' }]]);
  for (const searchPath of searchPaths) {
    const relativePath = searchPath.replace(/^\.?\/+|^\.$|\/+$/g, '');
    const pattern = toPattern(relativePath);
    const matches = folders.filter((folder) => pattern.test(folder));
    if (matches.length === 0 && relativePath !== '')
      abortCommand('failed', `No folder with files matches the search path ${searchPath}. Correct or remove it.`);
    const ambiguous: string[] = [];
    for (const folder of matches) {
      const { application, profile } = pattern.exec(folder)?.groups ?? {};
      const [earlier, location] = [locations.get(folder), { folder, application, profile }];
      if (earlier && covers(earlier, location)) continue;
      if (earlier && !covers(location, earlier)) ambiguous.push(folder);
      else {
        // With `{application},shared`, all other applications get the folder `shared` at the later position.
        locations.delete(folder);
        locations.set(folder, location);
      }
    }
    if (ambiguous.length > 0)
      notes.push({
        kind: 'warning',
        subject: searchPath,
        message:
          `These folders were imported only for an earlier search path: ${ambiguous.join(', ')}. ` +
          'If one is meant for this search path, move it so that no other matches it.',
      });
  }
  return [...locations.values()];
}

/** Whether every request that searches the folder as `other` also searches it as the first location. */
const covers = ({ application, profile }: Location, other: Location): boolean =>
  (application === undefined || application === other.application) &&
  (profile === undefined || profile === other.profile);

function toPattern(searchPath: string): RegExp {
  const seen = new Set<string>();
  const source = searchPath.replace(/\{(application|profile)\}|\*\*\/?|\W/g, (match, name: string | undefined) => {
    if (name === undefined) return { '**/': '(?:.*/)?', '**': '.*', '*': '[^/]*', '?': '[^/]' }[match] ?? `\\${match}`;
    if (seen.has(name)) return `\\k<${name}>`;
    seen.add(name);
    return `(?<${name}>[^/]+)`;
  });
  return new RegExp(`^${source}$`);
}
