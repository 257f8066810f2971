import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { basename } from 'node:path/posix';
import {
  type FormatName,
  type JsonObject,
  type JsonValue,
  formatNames,
  formatOfFileName,
  isFormatName,
  isJsonObject,
} from '@config-guardian/values';
import { abortCommand } from '../../../terminal/command-error';
import { FormatError } from '../../../files/file-format';
import { isExtension } from '../../../files/file-formats';
import { decodeFile, encodeEdit } from '../../../files/file-text';
import { readConfigBytes } from '../../../files/input-file';
import { replaceFile } from '../../../files/replace-file';
import { systemErrorReason } from '../../../files/system-error';
import { yamlFile } from '../../../files/yaml-file';

/** Config keys never start with a dot, so this name cannot collide with a config file. */
export const mappingsFileName = '.files.yaml';
const heading = '# Maps files to configs, for cg pull, diff and apply. Fields: key, format, template.\n';

/** Ties a file to a config, either by the file's name or by an entry in `.files.yaml`. */
export interface FileMapping {
  /** The path relative to the directory, with forward slashes. */
  readonly name: string;
  readonly key: string;
  readonly format: FormatName;
  /** Whether the text is sent as a `$template`. */
  readonly isTemplate: boolean;
  /** Whether the file has an entry in `.files.yaml`. */
  readonly isMapped: boolean;
}

/** Returns the file's name if it has an entry in `.files.yaml`. */
export const mappedNameOf = (file: FileMapping | undefined): string | undefined =>
  file?.isMapped ? file.name : undefined;

const keyPattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,254}$/;

/** Recognizes the files that are configs without a mapping: `KEY.json`, `.jsonc`, `.yaml`, `.yml` and `.env`. */
export function parseConfigFileName(name: string): FileMapping | undefined {
  const [, key = '', suffix = ''] = /^([A-Za-z0-9][A-Za-z0-9._-]*)\.([A-Za-z]+)$/.exec(name) ?? [];
  const format = suffix.toLowerCase();
  return isExtension(format) ? { name, key, format, isTemplate: false, isMapped: false } : undefined;
}

/** `app.toml` holds the config `app`, as `app.json` does. The key of a text file keeps the extension: `nginx.conf`. */
export function defaultKeyOf(name: string): string {
  const [, stem = '', extension = ''] = /^(.*)\.(\w+)$/s.exec(basename(name)) ?? [];
  const format = extension.toLowerCase();
  return isFormatName(format) && format !== 'text' ? stem : basename(name);
}

const forbiddenSegments: readonly string[] = ['', '.', '..', '.git', '.cg', mappingsFileName, '.schemas.yaml'];

/** Whether a relative path stays inside the directory on every platform, and avoids the files of git and `cg`. */
export function isAllowedPath(name: string): boolean {
  // Reject backslashes, control characters and drive letters.
  if (/[\\\p{Cc}]|^[A-Za-z]:/u.test(name)) return false;
  return !name.split('/').some((segment) => forbiddenSegments.includes(segment.toLowerCase()));
}

/** The parsed content of a `.files.yaml`, from the working tree or from a commit. */
export class FileMappings {
  /** The valid entries. */
  readonly files: FileMapping[] = [];
  readonly errors: FormatError[] = [];
  /** All entries as written, including those that are invalid or `ignore`. */
  readonly #entries: JsonObject;
  readonly #namesByKey = new Map<string, string>();

  constructor(private readonly text: string) {
    this.#entries = this.#collectError(() => readEntries(text)) ?? {};
    for (const [name, entry] of Object.entries(this.#entries))
      if (entry !== 'ignore') this.#collectError(() => this.#addFile(this.#parseEntry(name, entry)));
  }

  /** Parses the bytes of the file. Undefined stands for a directory without one. */
  static parse(bytes: Buffer | undefined): FileMappings {
    const fallback = new FileMappings('');
    if (!bytes) return fallback;
    // If the bytes cannot be decoded, the error is recorded in the fallback, which has no entries.
    return fallback.#collectError(() => new FileMappings(decodeFile(bytes).text)) ?? fallback;
  }

  /** Whether the file has an entry. An entry takes precedence over what the file's name implies. */
  has(name: string): boolean {
    return Object.hasOwn(this.#entries, name);
  }

  lineOf(name: string): number {
    return yamlFile.indexLines(this.text)([name]);
  }

  /** Returns the config files among the names at the top of the directory, followed by all mapped files. */
  configFiles(names: readonly string[]): readonly FileMapping[] {
    const unmappedNames = names.filter((name) => !this.has(name));
    return [...unmappedNames.flatMap((name) => parseConfigFileName(name) ?? []), ...this.files];
  }

  #addFile(file: FileMapping): void {
    const { name, key } = file;
    const other = this.#namesByKey.get(key);
    if (other !== undefined)
      this.#fail([name], `${name} and ${other} both define the config ${key}. Give one of them another key.`);
    this.#namesByKey.set(key, name);
    this.files.push(file);
  }

  #parseEntry(name: string, entry: JsonValue): FileMapping {
    if (!isAllowedPath(name))
      this.#fail([name], `"${name}" must be the path of a config file inside the directory, such as certs/ca.pem.`);
    if (entry !== null && !isJsonObject(entry))
      this.#fail([name], `Expected the fields key, format and template after ${name}, or the word ignore.`);
    const { key = defaultKeyOf(name), format = formatOfFileName(name), template = false, ...others } = entry ?? {};
    const [unknownField] = Object.keys(others);
    if (unknownField !== undefined)
      this.#fail([name, unknownField], `Unknown field "${unknownField}". Expected key, format or template.`);
    if (typeof key !== 'string' || !keyPattern.test(key))
      this.#fail(
        [name, 'key'],
        `Set a valid key for ${name}: a string of letters, digits, ".", "_" and "-" that starts with a letter or digit.`,
      );
    if (typeof format !== 'string' || !isFormatName(format))
      this.#fail([name, 'format'], `Set the format of ${name} to one of: ${formatNames.join(', ')}.`);
    if (typeof template !== 'boolean') this.#fail([name, 'template'], 'template must be true or false.');
    if (template && format !== 'text') this.#fail([name, 'template'], 'A template must have format: text.');
    return { name, key, format, isTemplate: template, isMapped: true };
  }

  #fail(yamlPath: readonly string[], message: string): never {
    throw new FormatError(message, yamlFile.indexLines(this.text)(yamlPath));
  }

  /** Runs `work`. If it throws a `FormatError`, adds that to `errors` and returns undefined. */
  #collectError<Result>(work: () => Result): Result | undefined {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      this.errors.push(error);
      return undefined;
    }
  }
}

const commentLinesOf = (text: string): string => text.match(/^#.*\n?/gm)?.join('') ?? '';
const withFinalNewline = (text: string): string => text.replace(/[^\n]$/, '$&\n');
const hasOnlyComments = (text: string): boolean =>
  text.split('\n').every((line) => /^\s*(?:#|(?:---\s*)?$)/.test(line));

function readEntries(text: string): JsonObject {
  const entries = hasOnlyComments(text) ? {} : yamlFile.read(text);
  if (isJsonObject(entries)) return entries;
  const line = yamlFile.indexLines(text)([]);
  throw new FormatError('Expected one entry per file, such as "nginx.conf: { format: text }".', line);
}

/** Reads the directory's `.files.yaml`, if it has one. Fails with the line of every error. */
export function readMappings(directory: string): FileMappings {
  const path = join(directory, mappingsFileName);
  let bytes: Buffer | undefined;
  try {
    bytes = existsSync(path) ? readConfigBytes(path) : undefined;
  } catch (error) {
    abortCommand('failed', `Cannot read ${path}: ${systemErrorReason(error as Error)}.`);
  }
  const mappings = FileMappings.parse(bytes);
  const messages = mappings.errors.map((error) => error.describeAt(path));
  return messages.length === 0 ? mappings : abortCommand('differs', messages);
}

const toEntry = ({ name, key, format, isTemplate }: FileMapping): JsonObject => ({
  ...(key !== defaultKeyOf(name) && { key }),
  format,
  ...(isTemplate && { template: true }),
});

/** Returns the lines of `.files.yaml` that map the files. */
export const formatMappings = (files: readonly FileMapping[]): string =>
  yamlFile.write(Object.fromEntries(files.map((file) => [file.name, toEntry(file)])));

export function addMapping(directory: string, file: FileMapping): void {
  editMappings(directory, (entries) => ({ ...entries, [file.name]: toEntry(file) }));
}

export function removeMapping(directory: string, name: string): void {
  editMappings(directory, ({ [name]: _removed, ...others }) => others);
}

export function setTemplate(directory: string, name: string, isTemplate: boolean): void {
  editMappings(directory, (entries) => {
    const { template: _previous, ...fields } = isJsonObject(entries[name]) ? entries[name] : ({} as JsonObject);
    const entry = isTemplate ? { ...fields, template: true } : fields;
    // Avoid writing an empty entry. The format is known, because only text files can be templates.
    return { ...entries, [name]: Object.keys(entry).length > 0 ? entry : { format: 'text' } };
  });
}

/** Changes the entries of `.files.yaml`, preserving its comments, encoding and line endings. */
function editMappings(directory: string, change: (entries: JsonObject) => JsonObject): void {
  const path = join(directory, mappingsFileName);
  const bytes = existsSync(path) ? readConfigBytes(path) : Buffer.from(heading);
  const file = decodeFile(bytes);
  const entries = change(readEntries(file.text));
  let text: string;
  if (Object.keys(entries).length === 0) text = commentLinesOf(file.text);
  else if (hasOnlyComments(file.text)) text = withFinalNewline(file.text) + yamlFile.write(entries);
  else text = yamlFile.edit(file.text, entries);
  const hasOnlyGeneratedHeading = text === heading;
  if (hasOnlyGeneratedHeading) rmSync(path);
  else replaceFile(path, encodeEdit(text, file, bytes));
}
