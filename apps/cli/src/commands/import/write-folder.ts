// Writes an import to disk: all files or none, and never over a user's edit.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findSecretReferences, type FormatName } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';
import { makeFolder } from '../../files/make-folder';
import { replaceFile } from '../../files/replace-file';
import { backUpFile, backupDirectory } from '../gitops/directory/backups';
import { formatMappings, isAllowedPath, mappingsFileName, readMappings } from '../gitops/directory/file-mappings';
import { attributesFileName, keepLineEndings } from '../gitops/git/line-endings';
import { describeBadTarget, listDirectory } from '../gitops/directory/local-configs';
import { importFolderName } from '../gitops/plan/proposed-schemas';
import type { FolderFiles } from './folder-files';
import { findOrphanedSecrets, hasNewValues, keepSecrets, readContent } from './keep-secrets';
import { type KeptSecret, mergeEdits, type MergeOutcome } from './merge-edits';

/** Lists what the last import wrote, in the format of `sha256sum`. It distinguishes edits from changes to the source. */
const checksumsName = `${importFolderName}/checksums`;
/** The texts of the last import as the base of merges. They may contain passwords, so git ignores them. */
const originalsName = '.cg/imported.json';
const gitignoreName = '.cg/.gitignore';

export interface FolderChanges {
  readonly written: readonly string[];
  /** Files of an earlier import whose source no longer exists. */
  readonly removed: readonly string[];
  /** Files that were edited or deleted since the last import, while their source stayed the same. */
  readonly kept: readonly string[];
  /** Files that combine an edit with a change of the source. They are also in `written`. */
  readonly merged: readonly string[];
  readonly keptSecrets: readonly (KeptSecret & { readonly file: string })[];
}

export const checksumOf = (bytes: Buffer | undefined): string | undefined =>
  bytes && createHash('sha256').update(bytes).digest('hex');

export const readIfExists = (path: string): Buffer | undefined => (existsSync(path) ? readFileSync(path) : undefined);

/**
 * Compares three states of each file: `current` on disk, `next` from this import, and the checksum that the last import
 * recorded. An unedited file is replaced. An edited one is kept if its source is unchanged, and is merged otherwise.
 * With `force`, it is backed up and replaced, except for its secrets. Any conflict fails before the first write.
 */
export function writeFolder(directory: string, folder: FolderFiles, force: boolean): FolderChanges {
  const { files, configFiles, command } = folder;
  const lastChecksums = readChecksums(directory);
  const names = [...new Set([...files.keys(), ...lastChecksums.keys()])];
  if (existsSync(directory)) requireUsable(directory, [...names, checksumsName], configFiles);
  if (!force) requireSameCommand(directory, command);
  const originals = readOriginals(directory);
  /** The new content of each file that changes. Undefined removes the file. */
  const changed = new Map<string, Buffer | undefined>();
  const [kept, merged, replaced, conflicts]: [string[], string[], string[], string[]] = [[], [], [], []];
  const keptSecrets: FolderChanges['keptSecrets'][number][] = [];
  const recordOutcome = (file: string, outcome: MergeOutcome): void => {
    if ('conflicts' in outcome) return void conflicts.push(describeConflict(join(directory, file), outcome.conflicts));
    changed.set(file, outcome.bytes);
    keptSecrets.push(...outcome.secrets.map((secret) => ({ file, ...secret })));
  };
  const templates = findLocalTemplates(directory, folder);
  for (const name of names) {
    const path = join(directory, name);
    const [current, next, lastChecksum] = [readIfExists(path), files.get(name), lastChecksums.get(name)];
    const currentChecksums = checksumsOfCheckout(name, current);
    if (currentChecksums.includes(checksumOf(next))) continue;
    const isEdited = !currentChecksums.includes(lastChecksum);
    if (isEdited && checksumOf(next) === lastChecksum && !force) kept.push(name);
    else if (!isEdited || !current) changed.set(name, next);
    else if (force) {
      replaced.push(path);
      const moved = findMovedSecrets(directory, folder, templates, name, originals.get(lastChecksum));
      if (moved.length > 0) recordOutcome(name, { conflicts: moved.filter((pointer) => pointer !== '') });
      else if (next) recordOutcome(name, keepSecrets(formatOf(name, folder), current, next, templates.has(name)));
      else changed.set(name, undefined);
    } else {
      const base = originals.get(lastChecksum);
      merged.push(name);
      recordOutcome(name, base && next ? mergeEdits(formatOf(name, folder), base, current, next) : { conflicts: [] });
    }
  }
  if (conflicts.length > 0) abortCommand('differs', [...conflicts, describeRemedy(directory, force)]);
  const keptTemplates = new Set(keptSecrets.map(({ file }) => file).filter((file) => templates.has(file)));
  if (keptTemplates.size > 0) changed.set(mappingsFileName, renderMappings(folder, keptTemplates));

  const entries = [...files].map(([name, bytes]) => ({ name, bytes, checksum: checksumOf(bytes) ?? '' }));
  const checksums = `# ${command}\n${entries.map(({ name, checksum }) => `${checksum}  ${name}\n`).join('')}`;
  const texts = JSON.stringify(entries.map(({ bytes }) => bytes.toString()));
  const ignoreState = (): void => {
    if (!existsSync(join(directory, gitignoreName))) setFile(join(directory, gitignoreName), Buffer.from('*\n'));
  };
  if (replaced.length > 0) ignoreState();
  for (const path of replaced) backUpFile(directory, path);
  // The checksums come last, so that the next run completes an import that was killed.
  withRollback(directory, [...changed.keys(), attributesFileName, gitignoreName, originalsName, checksumsName], () => {
    ignoreState();
    // Sorting writes `.import/ciphers` before the files that reference its names, which would otherwise count as taken.
    for (const name of [...changed.keys()].sort()) setFile(join(directory, name), changed.get(name));
    for (const { name, format } of configFiles) if (format === 'text') keepLineEndings(directory, name);
    setFile(join(directory, originalsName), Buffer.from(texts), 0o600);
    setFile(join(directory, checksumsName), Buffer.from(checksums));
  });
  return {
    written: [...changed.keys()].filter((name) => files.has(name)),
    removed: [...changed.keys()].filter((name) => !files.has(name)),
    kept,
    merged,
    keptSecrets,
  };
}

/** Git may have converted the line endings to CRLF, except in text configs, whose `.gitattributes` entry prevents it. */
function checksumsOfCheckout(name: string, bytes: Buffer | undefined): readonly (string | undefined)[] {
  if (!bytes || name.startsWith('files/')) return [checksumOf(bytes)];
  return [bytes, Buffer.from(bytes.toString().replaceAll('\r\n', '\n'))].map(checksumOf);
}

/** Returns the pointers of the secrets that the import would remove from a file, if their plain values may have moved. */
function findMovedSecrets(
  directory: string,
  folder: FolderFiles,
  templates: ReadonlySet<string>,
  file: string,
  base: Buffer | undefined,
): readonly string[] {
  const imported = (name: string) => readContent(formatOf(name, folder), folder.files.get(name));
  const local = (name: string) =>
    readContent(formatOf(name, folder), readIfExists(join(directory, name)), templates.has(name));
  const orphans = findOrphanedSecrets(imported(file), local(file));
  const names = folder.configFiles.map(({ name }) => name);
  if (orphans.length === 0 || !names.some((name) => hasNewValues(imported(name), local(name)))) return [];
  // The references of this import or the last one do not replace plain values.
  const sources = [readContent(formatOf(file, folder), base), ...names.map(imported)];
  const references = [...findSecretReferences(sources.map((content) => content ?? null))];
  return orphans.filter(({ name }) => !references.some((each) => each.name === name)).map(({ pointer }) => pointer);
}

/** Returns the names of the text files that are templates in the directory, but not in the import. */
function findLocalTemplates(directory: string, { configFiles }: FolderFiles): ReadonlySet<string> {
  const names = new Set(readMappings(directory).files.flatMap(({ name, isTemplate }) => (isTemplate ? name : [])));
  for (const { name, isTemplate } of configFiles) if (isTemplate) names.delete(name);
  return names;
}

function renderMappings({ configFiles }: FolderFiles, templates: ReadonlySet<string>): Buffer {
  const files = configFiles.map((file) => (templates.has(file.name) ? { ...file, isTemplate: true } : file));
  return Buffer.from(formatMappings(files.filter(({ isMapped }) => isMapped)));
}

const describeRemedy = (directory: string, force: boolean): string =>
  force
    ? 'Nothing was written, because it is unclear which values of the source these secrets replace. Make each list ' +
      'or template match the source except for its secrets, and move or remove secrets whose fields the source no ' +
      'longer has. To import a file with plain values, delete it.'
    : "Nothing was written. Take the source's values there, use another --out, or add --force to overwrite your " +
      `changes and keep copies in ${backupDirectory(directory)}.`;

const describeConflict = (path: string, locations: readonly string[]): string =>
  `${path} has changes that the import would overwrite${locations.length > 0 ? `: ${[...new Set(locations)].join(', ')}` : ''}.`;

const formatOf = (name: string, { configFiles }: FolderFiles): FormatName =>
  configFiles.find((file) => file.name === name)?.format ??
  (['json', 'yaml'] as const).find((format) => name.endsWith(`.${format}`)) ??
  'text';

export const readLastCommand = (directory: string): string | undefined =>
  /^# ([^\r\n]+)/.exec(readIfExists(join(directory, checksumsName))?.toString() ?? '')?.[1];

/** Another source or layout replaces all files, and the next `cg apply --prune` would then delete their configs. */
function requireSameCommand(directory: string, command: string): void {
  const last = readLastCommand(directory);
  if (last !== undefined && last !== command)
    abortCommand('failed', [
      `${directory} was written by "${last}", but this is "${command}".`,
      'Nothing was written. Use the same options, or another --out. To replace the earlier import, add --force.',
    ]);
}

/** A fresh checkout has no originals. Without them, or if they are damaged, edited files conflict as a whole. */
function readOriginals(directory: string): ReadonlyMap<string | undefined, Buffer> {
  try {
    const texts = JSON.parse(readFileSync(join(directory, originalsName), 'utf8')) as readonly string[];
    return new Map(texts.map((text) => Buffer.from(text)).map((bytes) => [checksumOf(bytes), bytes]));
  } catch {
    return new Map();
  }
}

function readChecksums(directory: string): ReadonlyMap<string, string> {
  const text = readIfExists(join(directory, checksumsName))?.toString() ?? '';
  return new Map(
    [...text.matchAll(/^([0-9a-f]{64}) {2}(.+)$/gm)]
      .map(([, checksum = '', name = '']) => [name, checksum] as const)
      .filter(([name]) => name === mappingsFileName || isAllowedPath(name)),
  );
}

/** Fails if a path leads out of the directory, or if a file that the import does not manage defines one of its keys. */
function requireUsable(directory: string, names: readonly string[], configFiles: FolderFiles['configFiles']): void {
  const existingFiles = readMappings(directory).configFiles(listDirectory(directory));
  const keys = new Set(configFiles.map(({ key }) => key));
  const problems = [
    ...names.flatMap((name) => {
      const path = join(directory, name);
      const problem = name === mappingsFileName ? undefined : describeBadTarget(directory, path);
      return problem === undefined ? [] : `${path} ${problem}`;
    }),
    ...existingFiles
      .filter(({ key, name }) => keys.has(key) && !names.includes(name))
      .map(
        ({ key, name }) =>
          `${join(directory, name)} already defines the config ${key}. Remove it or use another --out.`,
      ),
  ];
  if (problems.length > 0) abortCommand('differs', [...problems, 'Nothing was written.']);
}

function setFile(path: string, bytes: Buffer | undefined, mode?: number): void {
  const current = readIfExists(path);
  if (bytes === undefined) {
    if (current) rmSync(path);
  } else if (!current?.equals(bytes)) {
    makeFolder(dirname(path), { inheritsOwner: true });
    replaceFile(path, bytes, mode);
  }
}

/** Restores the given files if `write` fails, and removes the folders that it created. */
function withRollback(directory: string, names: readonly string[], write: () => void): void {
  const backups = names.map((name) => join(directory, name)).map((path) => [path, readIfExists(path)] as const);
  const newFolders = new Set<string>();
  for (const [path] of backups)
    for (let folder = dirname(path); !existsSync(folder); folder = dirname(folder)) newFolders.add(folder);
  try {
    write();
  } catch (error) {
    // Removing files first frees the space that restoring others needs on a full disk.
    for (const [path, bytes] of backups) if (!bytes) setFile(path, undefined);
    for (const [path, bytes] of backups) setFile(path, bytes);
    for (const folder of [...newFolders].sort((a, b) => b.length - a.length)) if (existsSync(folder)) rmdirSync(folder);
    throw error;
  }
}
