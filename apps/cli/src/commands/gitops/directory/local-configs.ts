// Reads the config files of a directory. A file gets its key from its name (app.json holds the config app), unless an
// entry in `.files.yaml` maps the file to a key (`isMapped`).
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { InvalidArgumentError } from 'commander';
import {
  type JsonValue,
  formatOfFileName,
  hasTemplateConstructs,
  isJsonObject,
  templateText,
} from '@config-guardian/values';
import { withKeptReferences, withTypesOf } from '@config-guardian/values/formats';
import { abortCommand } from '../../../terminal/command-error';
import { quoteForShell } from '../../../terminal/shell-quoting';
import { FormatError } from '../../../files/file-format';
import { type Expand, readConfigFile } from '../../../files/file-formats';
import { readConfigBytes, requireStorableSize } from '../../../files/input-file';
import { resolveLinkTarget } from '../../../files/link-target';
import { systemErrorReason } from '../../../files/system-error';
import { type FileMapping, isAllowedPath, mappingsFileName, readMappings } from './file-mappings';

export interface LocalFile extends FileMapping {
  /** The path for opening the file and for messages. */
  readonly path: string;
  readonly expand?: Expand;
}

/** `isUntyped` is set for formats that hold only strings, such as .env. */
export type FileContent = Pick<ReturnType<typeof readConfigFile>, 'value' | 'isUntyped' | 'warnings'>;

/** A config stored in a local file. */
export interface LocalConfig extends LocalFile, FileContent {
  readonly bytes: Buffer;
}

/** A config file that cannot be parsed, or a mapped file that does not exist. */
interface InvalidFile extends LocalFile {
  /** Starts with the file and line. */
  readonly message: string;
}

export interface DirectoryFiles {
  readonly configs: ReadonlyMap<string, LocalConfig>;
  readonly invalidFiles: readonly InvalidFile[];
  /** Files that `.files.yaml` maps, but that do not exist. */
  readonly missingFiles: readonly InvalidFile[];
}

/** Rejects an empty argument, which usually comes from an unset shell variable. */
export function parseDirectory(input: string): string {
  if (input === '') throw new InvalidArgumentError('Expected a directory, but the argument is empty.');
  return input;
}

/** Parses a config file from the working tree or from a commit. Throws `FormatError`. */
export function parseConfigFile(
  { name, format, isTemplate }: FileMapping,
  bytes: Buffer,
  expand?: Expand,
): FileContent {
  const { value, isUntyped, warnings } = readConfigFile(name, bytes, format, expand);
  const content: JsonValue = isTemplate ? { $template: value } : value;
  return { value: content, isUntyped, warnings };
}

/**
 * Turns `{"$template": "abc"}` into `"abc"` if it has no placeholders, because services read both the same way. Returns
 * the value unchanged otherwise, or if `reference`, the value that it will be compared with, is a template too.
 */
export function unwrapPlainTemplate(
  { value, isTemplate }: FileMapping & FileContent,
  reference: JsonValue | undefined,
): JsonValue {
  if (!isTemplate || templateText(reference) !== undefined) return value;
  const text = templateText(value);
  return text === undefined || hasTemplateConstructs(text) ? value : text;
}

/**
 * Removes differences from `reference` that come only from the file format: a template without placeholders is unwrapped,
 * "1" in a .env file becomes the number 1 if `reference` has that number, and such a file gets its secret references.
 */
export function normalizeLike(local: LocalConfig, reference: JsonValue | undefined): LocalConfig {
  if (!local.isUntyped || !isJsonObject(local.value)) return { ...local, value: unwrapPlainTemplate(local, reference) };
  return { ...local, value: withKeptReferences(withTypesOf(local.value, reference ?? null), reference) };
}

/** Returns the `cg set` command that sends the file with its mapped format. */
export const formatSetCommand = ({ key, name, path, format, isTemplate, expand }: LocalFile): string =>
  `cg set ${key} -f ${quoteForShell(path)}` +
  (format === formatOfFileName(name) ? '' : ` --format ${format}`) +
  (format === 'env' && expand !== undefined ? ` --${expand ? '' : 'no-'}expand` : '') +
  (isTemplate ? ' --template' : '');

/** Reads the given configs, or all configs in the directory if `keys` is empty. Fails with a list of all errors. */
export function readDirectory(
  directory: string,
  keys: readonly string[],
  expand?: Expand,
): ReadonlyMap<string, LocalConfig> {
  const { configs, invalidFiles, missingFiles } = readFiles(directory, keys, expand);
  const errors = [...invalidFiles, ...missingFiles].map(({ message }) => message);
  if (missingFiles.length > 0)
    errors.push(
      `To restore a file, run: cg pull ${directory} KEY --force. To delete its config, remove its entry too and use --prune.`,
    );
  return errors.length > 0 ? abortCommand('differs', errors) : configs;
}

/** Like `readDirectory`, but returns the invalid and missing files instead of failing. */
export function readFiles(directory: string, keys: readonly string[], expand?: Expand): DirectoryFiles {
  const names = listDirectory(directory);
  const mappings = readMappings(directory);
  const configs = new Map<string, LocalConfig>();
  const invalidFiles: InvalidFile[] = [];
  const missingFiles: InvalidFile[] = [];
  const pathsByKey = new Map<string, string>();
  for (const configFile of mappings.configFiles(names)) {
    const file = { ...configFile, path: join(directory, configFile.name), expand };
    const { key, name, path, isMapped } = file;
    if (keys.length > 0 && !keys.includes(key)) continue;
    const duplicatePath = pathsByKey.get(key);
    // A wrong entry in `.files.yaml` fails the command immediately, with the line of the entry.
    if (isMapped) {
      const describe = (problem: string): string =>
        `${join(directory, mappingsFileName)}:${mappings.lineOf(name)}: ${path} ${problem}`;
      if (duplicatePath !== undefined)
        abortCommand('differs', describe(`and ${duplicatePath} both define the config ${key}. Remove one of them.`));
      const problem = describeBadTarget(directory, path);
      if (problem !== undefined) abortCommand('differs', describe(problem));
      if (!existsSync(path)) {
        missingFiles.push({ ...file, message: describe('does not exist.') });
        continue;
      }
    }
    if (!isMapped && !statSync(path).isFile()) continue;
    // Two file names can imply one key, as app.json and app.yaml do. If the first is invalid, it is already reported.
    if (duplicatePath !== undefined && configs.has(key))
      invalidFiles.push({ ...file, message: `${path}: ${duplicatePath} defines the same config. Remove one of them.` });
    pathsByKey.set(key, path);
    try {
      const bytes = readConfigBytes(path);
      const content = parseConfigFile(file, bytes, expand);
      requireStorableSize(content.value);
      configs.set(key, { ...file, bytes, ...content });
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      invalidFiles.push({ ...file, message: error.describeAt(path) });
    }
  }
  return { configs, invalidFiles, missingFiles };
}

/**
 * Returns why a path cannot be a mapped file. Any file can be read as text, so a symbolic link in a pull request could
 * otherwise make CI send or print a file from elsewhere on the machine.
 */
export function describeBadTarget(directory: string, path: string): string | undefined {
  // A file that does not exist yet would be created below its nearest existing parent.
  let target = resolveLinkTarget(path);
  while (!existsSync(target) && dirname(target) !== target) target = resolveLinkTarget(dirname(target));
  const name = relative(realpathSync.native(directory), realpathSync.native(target)).replaceAll(sep, '/');
  const isDirectoryItself = name === '';
  if (!isDirectoryItself && !isAllowedPath(name))
    return 'is a symbolic link that leaves the directory. Copy the file instead.';
  return existsSync(path) && !statSync(path).isFile() ? 'is not a file. Map each file by its own path.' : undefined;
}

export function listDirectory(directory: string): readonly string[] {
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
