import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidArgumentError } from 'commander';
import type { JsonValue } from '@config-guardian/values';
import { abortCommand } from '../command-line/command-error';
import type { Extension } from '../files/file-formats';
import { fileFormats, isExtension } from '../files/file-formats';
import type { FileText } from '../files/file-text';
import { decodeFile, encodeFile } from '../files/file-text';
import { FormatError } from '../files/file-format';
import { replaceFile } from '../files/replace-file';
import { systemErrorReason } from '../files/system-error';

/** A config stored in a local file. The file name, without its extension, is the key. */
export interface LocalConfig {
  readonly key: string;
  readonly path: string;
  readonly extension: Extension;
  readonly file: FileText;
  readonly value: JsonValue;
}

/** Rejects an empty argument, which usually comes from an unset shell variable. */
export function parseDirectory(input: string): string {
  if (input === '') throw new InvalidArgumentError('Expected a directory, but the argument is empty.');
  return input;
}

const configFileNamePattern = /^([A-Za-z0-9][A-Za-z0-9._-]*)\.([A-Za-z]+)$/;

/** Parses a file name into a key and format. Returns undefined if it is not a config file. */
export function parseConfigFileName(name: string): { readonly key: string; readonly extension: Extension } | undefined {
  const [, key = '', suffix = ''] = configFileNamePattern.exec(name) ?? [];
  const extension = suffix.toLowerCase();
  return isExtension(extension) ? { key, extension } : undefined;
}

/** A file that is named like a config but cannot be parsed. */
export interface InvalidFile {
  readonly key: string;
  readonly path: string;
  readonly extension: Extension;
  /** Starts with the file and line. */
  readonly message: string;
}

/** Reads the given configs, or all configs in the directory if `keys` is empty. Fails with a list of all errors. */
export function readDirectory(directory: string, keys: readonly string[]): ReadonlyMap<string, LocalConfig> {
  const { configs, invalidFiles } = readFiles(directory, keys);
  if (invalidFiles.length > 0)
    abortCommand(
      'differs',
      invalidFiles.map(({ message }) => message),
    );
  return configs;
}

/** Like `readDirectory`, but returns the invalid files instead of failing. */
export function readFiles(
  directory: string,
  keys: readonly string[],
): { readonly configs: ReadonlyMap<string, LocalConfig>; readonly invalidFiles: readonly InvalidFile[] } {
  const configs = new Map<string, LocalConfig>();
  const invalidFiles: InvalidFile[] = [];
  for (const name of listDirectory(directory)) {
    const parsedName = parseConfigFileName(name);
    const path = join(directory, name);
    if (!parsedName || (keys.length > 0 && !keys.includes(parsedName.key)) || !statSync(path).isFile()) continue;
    const addError = (message: string): void => void invalidFiles.push({ ...parsedName, path, message });
    const duplicate = configs.get(parsedName.key);
    if (duplicate) addError(`${path}: ${duplicate.path} defines the same config. Remove one of them.`);
    try {
      const file = decodeFile(readFileSync(path));
      configs.set(parsedName.key, {
        ...parsedName,
        path,
        file,
        value: fileFormats[parsedName.extension].read(file.text),
      });
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      addError(`${path}${error.line ? `:${error.line}` : ''}: ${error.message}`);
    }
  }
  return { configs, invalidFiles };
}

/** Updates the file's content, preserving comments and unchanged parts. Throws if the format cannot represent it. */
export function updateFile(
  { path, extension, file }: Pick<LocalConfig, 'path' | 'extension' | 'file'>,
  content: JsonValue,
): void {
  replaceFile(path, encodeFile(fileFormats[extension].edit(file.text, content), file));
}

function listDirectory(directory: string): readonly string[] {
  try {
    return readdirSync(directory).sort();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT')
      abortCommand('failed', `Directory "${directory}" does not exist. To create it, run: cg pull ${directory}`);
    if (code === 'ENOTDIR') abortCommand('failed', `${directory} is not a directory.`);
    return abortCommand('failed', `Cannot read ${directory}: ${systemErrorReason(error as Error)}.`);
  }
}
