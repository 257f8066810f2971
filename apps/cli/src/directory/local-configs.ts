import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidArgumentError } from 'commander';
import type { JsonValue } from '@config-guardian/values';
import { stop } from '../command-line/stopped';
import type { Extension } from '../files/extensions';
import { fileFormats, isExtension } from '../files/extensions';
import type { FileText } from '../files/file-text';
import { decodeFile, encodeFile } from '../files/file-text';
import { Mistake } from '../files/file-format';
import { replaceFile } from '../files/replace-file';
import { reasonOf } from '../files/system-error';

/** A config in a file, whose name is its key. */
export interface LocalConfig {
  readonly key: string;
  readonly path: string;
  readonly extension: Extension;
  readonly file: FileText;
  readonly value: JsonValue;
}

/** Refuses an empty name, which a shell passes for a variable that is not set. */
export function directoryName(given: string): string {
  if (given === '') throw new InvalidArgumentError('It is empty: name a directory.');
  return given;
}

const fileName = /^([A-Za-z0-9][A-Za-z0-9._-]*)\.([A-Za-z]+)$/;

/** The key and format that a file name stands for; undefined when it is not that of a config. */
export function configIn(name: string): { readonly key: string; readonly extension: Extension } | undefined {
  const [, key = '', ending = ''] = fileName.exec(name) ?? [];
  const extension = ending.toLowerCase();
  return isExtension(extension) ? { key, extension } : undefined;
}

/** A file that is named like a config but cannot be read as one. */
export interface RefusedFile {
  readonly key: string;
  readonly path: string;
  readonly extension: Extension;
  /** Begins with file and line. */
  readonly message: string;
}

/** Reads all configs of the directory, or only these keys. Stops with a list of all mistakes in them. */
export function readDirectory(directory: string, keys: readonly string[]): ReadonlyMap<string, LocalConfig> {
  const { configs, refused } = readFiles(directory, keys);
  if (refused.length > 0)
    stop(
      'differs',
      refused.map(({ message }) => message),
    );
  return configs;
}

export function readFiles(
  directory: string,
  keys: readonly string[],
): { readonly configs: ReadonlyMap<string, LocalConfig>; readonly refused: readonly RefusedFile[] } {
  const configs = new Map<string, LocalConfig>();
  const refused: RefusedFile[] = [];
  for (const name of namesIn(directory)) {
    const found = configIn(name);
    const path = join(directory, name);
    if (!found || (keys.length > 0 && !keys.includes(found.key)) || !statSync(path).isFile()) continue;
    const refuse = (message: string): void => void refused.push({ ...found, path, message });
    const other = configs.get(found.key);
    if (other) refuse(`${path}: ${other.path} is the same config. Remove one of them.`);
    try {
      const file = decodeFile(readFileSync(path));
      configs.set(found.key, { ...found, path, file, value: fileFormats[found.extension].read(file.text) });
    } catch (error) {
      if (!(error instanceof Mistake)) throw error;
      refuse(`${path}${error.line ? `:${error.line}` : ''}: ${error.message}`);
    }
  }
  return { configs, refused };
}

/** Puts another content into the file. Comments, and all that did not change, stay. Throws `Mistake`. */
export function writeInto(
  { path, extension, file }: Pick<LocalConfig, 'path' | 'extension' | 'file'>,
  content: JsonValue,
): void {
  replaceFile(path, encodeFile(fileFormats[extension].edit(file.text, content), file));
}

function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory).sort();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') stop('failed', `There is no directory "${directory}". cg pull ${directory} makes it.`);
    if (code === 'ENOTDIR') stop('failed', `${directory} is no directory.`);
    return stop('failed', `${directory} cannot be read: ${reasonOf(error as Error)}.`);
  }
}
