import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { InvalidArgumentError } from 'commander';
import { formatOfFileName, hasTemplateConstructs, isJsonObject, templateText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { withTypesOf } from '@config-guardian/values/formats';
import { abortCommand } from '../../terminal/command-error';
import { quoteForShell } from '../../terminal/shell-quoting';
import { FormatError } from '../../files/file-format';
import { readConfigFile } from '../../files/file-formats';
import { resolveLinkTarget } from '../../files/link-target';
import { systemErrorReason } from '../../files/system-error';
import type { FileMapping, FileMappings } from './file-mappings';
import { isAllowedPath, mappingsFileName, readMappings } from './file-mappings';

export interface LocalFile extends FileMapping {
  /** The path for opening the file and for messages. */
  readonly path: string;
}

/** The content of a config file. */
export type FileContent = Pick<ReturnType<typeof readConfigFile>, 'value' | 'isUntyped' | 'warnings'>;

/** A config stored in a local file. */
export interface LocalConfig extends LocalFile, FileContent {
  readonly bytes: Buffer;
}

/** A config file that cannot be parsed, or a mapped file that does not exist. */
export interface InvalidFile extends LocalFile {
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
export function parseConfigFile({ name, format, isTemplate }: FileMapping, bytes: Buffer): FileContent {
  const { value, isUntyped, warnings } = readConfigFile(name, bytes, format);
  const content: JsonValue = isTemplate ? { $template: value } : value;
  return { value: content, isUntyped, warnings };
}

/**
 * A file with `template: true` but no placeholder is plain text, unless `known` is a template. Services read the same
 * text either way, and the server would store the template as an object.
 */
export function valueLike({ value, isTemplate }: FileMapping & FileContent, known: JsonValue | undefined): JsonValue {
  const text = isTemplate && templateText(known) === undefined ? templateText(value) : undefined;
  return text === undefined || hasTemplateConstructs(text) ? value : text;
}

/** Some formats only hold strings. Where `known` has a number, boolean or null with the same text, uses that. */
export const withKnownTypes = (local: LocalConfig, known: JsonValue | undefined): LocalConfig => ({
  ...local,
  value:
    local.isUntyped && isJsonObject(local.value) ? withTypesOf(local.value, known ?? null) : valueLike(local, known),
});

/** Returns the command that sends the file as the directory reads it. */
export const formatSetCommand = ({ key, name, path, format, isTemplate }: LocalFile): string =>
  `cg set ${key} -f ${quoteForShell(path)}` +
  (format === formatOfFileName(name) ? '' : ` --format ${format}`) +
  (isTemplate ? ' --template' : '');

/** Reads the given configs, or all configs in the directory if `keys` is empty. Fails with a list of all errors. */
export function readDirectory(directory: string, keys: readonly string[]): ReadonlyMap<string, LocalConfig> {
  const { configs, invalidFiles, missingFiles } = readFiles(directory, keys);
  const errors = [...invalidFiles, ...missingFiles].map(({ message }) => message);
  if (missingFiles.length > 0)
    errors.push(
      `To restore a file, run: cg pull ${directory} KEY --force. To delete its config, remove its entry too and use --prune.`,
    );
  return errors.length > 0 ? abortCommand('differs', errors) : configs;
}

/** Like `readDirectory`, but returns the invalid and missing files instead of failing. */
export function readFiles(directory: string, keys: readonly string[]): DirectoryFiles {
  const names = listDirectory(directory);
  const mappings = readMappings(directory);
  const configs = new Map<string, LocalConfig>();
  const [invalidFiles, missingFiles]: [InvalidFile[], InvalidFile[]] = [[], []];
  const pathsByKey = new Map<string, string>();
  for (const configFile of mappings.configFiles(names)) {
    const file = { ...configFile, path: join(directory, configFile.name) };
    const { key, name, path, isMapped } = file;
    if (keys.length > 0 && !keys.includes(key)) continue;
    const duplicate = pathsByKey.get(key);
    if (isMapped) {
      const problem =
        duplicate === undefined
          ? describeBadTarget(directory, path)
          : `and ${duplicate} both define the config ${key}. Remove one of them.`;
      if (problem !== undefined)
        abortCommand('differs', `${locateEntry(directory, mappings, name)}: ${path} ${problem}`);
      if (!existsSync(path)) {
        missingFiles.push({ ...file, message: `${locateEntry(directory, mappings, name)}: ${path} does not exist.` });
        continue;
      }
    } else if (!statSync(path).isFile()) continue;
    const addError = (message: string): void => void invalidFiles.push({ ...file, message });
    if (duplicate !== undefined && configs.has(key))
      addError(`${path}: ${duplicate} defines the same config. Remove one of them.`);
    pathsByKey.set(key, path);
    try {
      const bytes = readFileSync(path);
      configs.set(key, { ...file, bytes, ...parseConfigFile(file, bytes) });
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      addError(`${path}${error.line ? `:${error.line}` : ''}: ${error.message}`);
    }
  }
  return { configs, invalidFiles, missingFiles };
}

const locateEntry = (directory: string, mappings: FileMappings, name: string): string =>
  `${join(directory, mappingsFileName)}:${mappings.lineOf(name)}`;

/**
 * Returns why a path cannot be a mapped file. Any file can be read as text, so a symbolic link in a pull request could
 * otherwise make CI send or print a file from elsewhere on the machine.
 */
export function describeBadTarget(directory: string, path: string): string | undefined {
  // A file that does not exist yet would be created below its nearest existing parent.
  let target = resolveLinkTarget(path);
  while (!existsSync(target) && dirname(target) !== target) target = resolveLinkTarget(dirname(target));
  const name = relative(realpathSync.native(directory), realpathSync.native(target)).replaceAll(sep, '/');
  if (name !== '' && !isAllowedPath(name))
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
