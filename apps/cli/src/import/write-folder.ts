// Writes an import to disk: all files or none, and never over a user's edit.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { abortCommand } from '../command-line/command-error';
import { makeFolder } from '../files/make-folder';
import { replaceFile } from '../files/replace-file';
import { backUpFile, backupDirectory } from '../gitops/backups';
import { isAllowedPath, mappingsFileName, readMappings } from '../gitops/file-mappings';
import { attributesFileName, keepLineEndings } from '../gitops/line-endings';
import { describeBadTarget, listDirectory } from '../gitops/local-configs';
import { importFolderName } from '../gitops/proposed-schemas';
import type { FolderFiles } from './folder-files';

/** Lists what the last import wrote, in the format of `sha256sum`. It distinguishes edits from changes to the source. */
const checksumsName = `${importFolderName}/checksums`;

export interface FolderChanges {
  readonly written: readonly string[];
  /** Files of an earlier import whose source no longer exists. */
  readonly removed: readonly string[];
  /** Files that were edited or deleted since the last import, while their source stayed the same. */
  readonly kept: readonly string[];
}

const checksumOf = (bytes: Buffer | undefined): string | undefined =>
  bytes && createHash('sha256').update(bytes).digest('hex');

const readIfExists = (path: string): Buffer | undefined => (existsSync(path) ? readFileSync(path) : undefined);

export function writeFolder(directory: string, { files, configFiles }: FolderFiles, force: boolean): FolderChanges {
  const previous = readChecksums(directory);
  const names = [...new Set([...files.keys(), ...previous.keys()])];
  if (existsSync(directory)) requireUsable(directory, [...names, checksumsName], configFiles);
  const [changed, kept, conflicts]: [string[], string[], string[]] = [[], [], []];
  for (const name of names) {
    const [current, next] = [checksumOf(readIfExists(join(directory, name))), checksumOf(files.get(name))];
    if (current === next) continue;
    const isEdited = current !== previous.get(name);
    if (isEdited && next === previous.get(name) && !force) kept.push(name);
    else changed.push(name);
    if (isEdited && current !== undefined && !kept.includes(name)) conflicts.push(join(directory, name));
  }
  if (conflicts.length > 0 && !force)
    abortCommand('differs', [
      ...conflicts.map((path) => `${path} has changes that the import would overwrite.`),
      `Nothing was written. Use another --out, or add --force to keep copies in ${backupDirectory(directory)}.`,
    ]);
  for (const path of conflicts) backUpFile(directory, path);
  const checksums = Buffer.from([...files].map(([name, bytes]) => `${checksumOf(bytes)}  ${name}\n`).join(''));
  // The checksums come last, so that the next run completes an import that was killed.
  withRollback(directory, [...changed, attributesFileName, checksumsName], () => {
    for (const name of changed) setFile(join(directory, name), files.get(name));
    for (const { name, format } of configFiles) if (format === 'text') keepLineEndings(directory, name);
    setFile(join(directory, checksumsName), checksums);
  });
  return {
    written: changed.filter((name) => files.has(name)),
    removed: changed.filter((name) => !files.has(name)),
    kept,
  };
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

function setFile(path: string, bytes: Buffer | undefined): void {
  const current = readIfExists(path);
  if (bytes === undefined) {
    if (current) rmSync(path);
  } else if (!current?.equals(bytes)) {
    makeFolder(dirname(path));
    replaceFile(path, bytes);
  }
}

/** Restores the given files if `write` fails, and removes the folders that it created. */
function withRollback(directory: string, names: readonly string[], write: () => void): void {
  const originals = names.map((name) => join(directory, name)).map((path) => [path, readIfExists(path)] as const);
  const newFolders = new Set<string>();
  for (const [path] of originals)
    for (let folder = dirname(path); !existsSync(folder); folder = dirname(folder)) newFolders.add(folder);
  try {
    write();
  } catch (error) {
    // Removing files first frees the space that restoring others needs on a full disk.
    for (const [path, bytes] of originals) if (!bytes) setFile(path, undefined);
    for (const [path, bytes] of originals) setFile(path, bytes);
    for (const folder of [...newFolders].sort((a, b) => b.length - a.length)) if (existsSync(folder)) rmdirSync(folder);
    throw error;
  }
}
