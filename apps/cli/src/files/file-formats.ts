import { type FormatName, formatOfFileName, type JsonValue, templateText } from '@config-guardian/values';
import {
  decodeProperties,
  decodeText,
  type FileWarning,
  isLatin1,
  rejectCarriageReturns,
} from '@config-guardian/values/formats';
import { plainScalarSource, secondDocumentMessage, unsupportedTagMessage } from '@config-guardian/values/yaml';
import { toLines } from '../terminal/terminal-text';
import { envFile, envFileWith } from './env-file';
import { type FileFormat, FormatError, lineAt, type LineFinder, withFormatErrors } from './file-format';
import { decodeFile, encodeEdit, type FileText } from './file-text';
import { requireConfigSize } from './input-file';
import { jsonFile } from './json-file';
import { propertiesFile } from './properties-file';
import { tomlFile } from './toml-file';
import { yamlFile } from './yaml-file';

/** The whole file as one string. A template is written only if the caller unwraps it, because it would read back as text. */
const textFile: FileFormat = {
  read: (text) => text,
  write(value) {
    if (templateText(value) !== undefined)
      throw new FormatError(
        'The content is a template, which would lose its secrets if it were written as plain text.',
      );
    if (typeof value !== 'string') throw new FormatError('Only a string can be written as text. Use JSON or YAML.');
    if (value.includes('\0')) throw new FormatError('A text file cannot contain a NUL character. Use JSON or YAML.');
    return value;
  },
  edit: (_text, value) => textFile.write(value),
  indexLines: () => () => 1,
  warnings: (text) => (text === '' ? [{ line: 1, message: 'The file is empty.' }] : []),
};

export const fileFormats = {
  json: jsonFile,
  jsonc: jsonFile,
  yaml: yamlFile,
  yml: yamlFile,
  env: envFile,
  properties: propertiesFile,
  toml: tomlFile,
  text: textFile,
} as const satisfies Readonly<Record<FormatName, FileFormat>>;

/** Whether `${NAME}` in a .env file is expanded. Undefined if the user has not decided. */
export type Expand = boolean | undefined;

const formatWith = (format: FormatName, expand: Expand): FileFormat =>
  format === 'env' ? envFileWith(expand) : fileFormats[format];

/** The file extensions that make a file in a folder a config without a mapping. */
export const extensions = ['json', 'jsonc', 'yaml', 'yml', 'env'] as const;

export type Extension = (typeof extensions)[number];

export const isExtension = (name: string): name is Extension => (extensions as readonly string[]).includes(name);

export const isUntypedFormat = (format: FormatName): boolean => format === 'env' || format === 'properties';

export interface FileValue {
  readonly value: JsonValue;
  /** True for .env and .properties files, where every value is a string. */
  readonly isUntyped: boolean;
}

export interface ConfigFile extends FileValue {
  readonly format: FormatName;
  readonly warnings: readonly FileWarning[];
}

/** Reads a file in the given format, else in the one that its name implies, else in a guessed one. Throws `FormatError`. */
export function readConfigFile(name: string, bytes: Buffer, format?: FormatName, expand?: Expand): ConfigFile {
  requireConfigSize(bytes);
  if (format !== undefined) return readAs(format, bytes, expand);
  const impliedFormat = formatOfFileName(name);
  if (impliedFormat === undefined) return readGuessed(name, bytes, expand);
  try {
    return readAs(impliedFormat, bytes, expand);
  } catch (error) {
    if (!(error instanceof FormatError) || isExtension(impliedFormat)) throw error;
    const advice = `The file was read as ${impliedFormat}, because of its name. Specify another format with --format.`;
    throw new FormatError([...toLines(error.lines), advice], error.line);
  }
}

/**
 * Writes a new file, or changes the lines of an existing one that need to change, in its encoding and with its line
 * endings. Throws `FormatError`.
 */
export function renderConfigFile(
  format: FormatName,
  value: JsonValue,
  existingBytes?: Buffer,
  expand?: Expand,
): Buffer {
  if (existingBytes === undefined || format === 'text') return Buffer.from(fileFormats[format].write(value));
  const file = decodeConfigFile(format, existingBytes);
  const edited = formatWith(format, expand).edit(file.text, value);
  if (edited === file.text) return existingBytes;
  const bytes = encodeEdit(edited, file, existingBytes);
  // The edit may have removed the only bytes that were invalid in UTF-8. The rest would then be read as UTF-8.
  return file.encoding === 'latin1' && !isLatin1(bytes) ? escapeLatin1(bytes) : bytes;
}

/** Converts an ISO-8859-1 .properties file to ASCII. A backslash before a non-ASCII character has no meaning there. */
const escapeLatin1 = (bytes: Buffer): Buffer =>
  Buffer.from(
    bytes
      .toString('latin1')
      .replace(/\\\\|\\?([\x80-\xff])/g, (match, character?: string) =>
        character ? `\\u00${character.charCodeAt(0).toString(16)}` : match,
      ),
  );

/** Decodes the text that the format's `read`, `edit` and `indexLines` take. Throws `FormatError`. */
export function decodeConfigFile(format: FormatName, bytes: Buffer): FileText {
  if (format === 'text') {
    const text = withFormatErrors(() => decodeText(bytes));
    return { text, original: text, encoding: 'utf-8', hasBom: false, lineBreak: '\n' };
  }
  if (format === 'properties') return decodeFile(bytes, decodeProperties);
  const file = decodeFile(bytes);
  if (format === 'toml') withFormatErrors(() => rejectCarriageReturns(file.original));
  return file;
}

/** Finds lines in a file that `readConfigFile` accepts. The file is parsed once, and only if a line is needed. */
export function createLineFinder(format: FormatName, bytes: Buffer): LineFinder {
  let findLine: LineFinder | undefined;
  return (tokens) => {
    findLine ??= fileFormats[format].indexLines(decodeConfigFile(format, bytes).text);
    return findLine(tokens);
  };
}

const springAdvice = 'To split the profile documents of a Spring config repository, use cg import spring.';
export const textAdvice = 'To store the file unchanged, use --format text.';

function readAs(format: FormatName, bytes: Buffer, expand: Expand): ConfigFile {
  try {
    const { text, encoding } = decodeConfigFile(format, bytes);
    const reader = formatWith(format, expand);
    const value = reader.read(text);
    const warnings = [...(encoding === 'latin1' ? [latin1Warning(text)] : []), ...(reader.warnings?.(text) ?? [])];
    return { value, format, isUntyped: isUntypedFormat(format), warnings };
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    if (error.message.startsWith(secondDocumentMessage))
      throw new FormatError(`${error.message} ${springAdvice} ${textAdvice}`, error.line);
    if (error.message.includes(unsupportedTagMessage))
      throw new FormatError(`${error.message} ${textAdvice}`, error.line);
    throw error;
  }
}

const latin1Warning = (text: string): FileWarning => ({
  line: lineAt(text, text.search(/[\x80-\xff]/)),
  message:
    'The file is not UTF-8, so it is read as ISO-8859-1, as in Java. If it has another encoding, save it as UTF-8.',
});

function readGuessed(name: string, bytes: Buffer, expand: Expand): ConfigFile {
  const { text } = decodeFile(bytes);
  const format = guessFormat(text);
  if (format === 'env' && looksLikeToml(text))
    throw new FormatError(
      'The format is unknown, and could be TOML or .env, in which every value is a string. ' +
        'Specify it with --format toml or --format env.',
    );
  let file: ConfigFile;
  try {
    file = readAs(format, bytes, expand);
  } catch (error) {
    if (!(error instanceof FormatError) || text.trim() === '' || error.message.endsWith(textAdvice)) throw error;
    const advice = /\.json5$/i.test(name)
      ? `JSON5 is not supported, except for comments and trailing commas. ${textAdvice}`
      : `The format was guessed as ${format}. Specify another with --format, such as --format text.`;
    throw new FormatError([...toLines(error.lines), advice], error.line);
  }
  const source = format === 'yaml' && typeof file.value === 'string' ? plainScalarSource(text) : undefined;
  if (source?.includes('\n'))
    throw new FormatError(`The format is unknown, and YAML would fold the lines into one string. ${textAdvice}`);
  return file;
}

function guessFormat(text: string): Extension {
  if (looksLikeEnvFile(text)) return 'env';
  return /^\s*[{["]/.test(text) || commentedJsonStart.test(text) ? 'json' : 'yaml';
}

const commentedJsonStart = /^(?:\s|\/\/.*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)*[{[]/;

/**
 * Whether the text has several lines that are all NAME=value. A single one could be a plain string. YAML would fold
 * several into one string, which is never intended.
 */
function looksLikeEnvFile(text: string): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line));
  return lines.length > 1 && lines.every((line) => /^\s*(?:export\s+)?[A-Za-z_][\w.-]*\s*=/.test(line));
}

/** Whether a line has a space before `=`, which shells reject, and starts a value that is not a string in TOML. */
const looksLikeToml = (text: string): boolean => /^[ \t]*[\w.-]+[ \t]+=[ \t]*(?:[-+\d[{]|true|false)/m.test(text);
