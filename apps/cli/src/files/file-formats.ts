import { formatOfFileName, isJsonArray, isJsonObject, isSameJsonValue } from '@config-guardian/values';
import type { FormatName, JsonValue } from '@config-guardian/values';
import { decodeText, isLatin1 } from '@config-guardian/values/formats';
import type { FileWarning } from '@config-guardian/values/formats';
import { envFile } from './env-file';
import type { FileFormat } from './file-format';
import { FormatError, withFormatErrors } from './file-format';
import type { FileText } from './file-text';
import { decodeFile, encodeFile } from './file-text';
import { jsonFile } from './json-file';
import { propertiesFile } from './properties-file';
import { textFile } from './text-file';
import { tomlFile } from './toml-file';
import { yamlFile } from './yaml-file';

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

/** The file extensions that make a file in a folder a config without a mapping. */
export const extensions = ['json', 'jsonc', 'yaml', 'yml', 'env'] as const;

export type Extension = (typeof extensions)[number];

export const isExtension = (name: string): name is Extension => (extensions as readonly string[]).includes(name);

export interface FileValue {
  readonly value: JsonValue;
  /** True for .env and .properties files, where every value is a string. */
  readonly isUntyped: boolean;
}

export interface ConfigFile extends FileValue {
  readonly format: FormatName;
  readonly warnings: readonly FileWarning[];
  /**
   * The object or array that release 0.3.0 read from this file, if it differs from `value`. That release guessed the
   * format of text, TOML and .properties files from their content. Never set if the caller names the format.
   */
  readonly legacy?: FileValue;
}

/** Reads a file in the given format, else in the one that its name implies, else in a guessed one. Throws `FormatError`. */
export function readConfigFile(name: string, bytes: Buffer, format?: FormatName): ConfigFile {
  if (format !== undefined) return readAs(format, bytes);
  const impliedFormat = formatOfFileName(name);
  if (impliedFormat === undefined) return readGuessed(name, bytes);
  if (isExtension(impliedFormat)) return readAs(impliedFormat, bytes);
  const legacy = readLegacy(name, bytes);
  const file = readAs(impliedFormat, bytes);
  if (!legacy || isSameJsonValue(legacy.value, file.value)) return file;
  return { ...file, legacy: { value: legacy.value, isUntyped: legacy.isUntyped } };
}

/**
 * Writes a new file, or changes the lines of an existing one that need to change, in its encoding and with its line
 * endings. Throws `FormatError`.
 */
export function renderConfigFile(format: FormatName, value: JsonValue, existingBytes?: Buffer): Buffer {
  if (existingBytes === undefined || format === 'text') return Buffer.from(fileFormats[format].write(value));
  const file = decodeConfigFile(format, existingBytes);
  const edited = fileFormats[format].edit(file.text, value);
  return edited === file.text ? existingBytes : encodeFile(edited, file);
}

/** Decodes the text that the format's `read`, `edit` and `lineOf` take. Throws `FormatError`. */
export function decodeConfigFile(format: FormatName, bytes: Buffer): FileText {
  if (format !== 'text') return decodeFile(bytes, format === 'properties' && isLatin1(bytes) ? 'latin1' : undefined);
  return { text: withFormatErrors(() => decodeText(bytes)), encoding: 'utf-8', hasBom: false, lineBreak: '\n' };
}

function readAs(format: FormatName, bytes: Buffer): ConfigFile {
  const { text } = decodeConfigFile(format, bytes);
  const value = fileFormats[format].read(text);
  const warnings = fileFormats[format].warnings?.(text) ?? [];
  return { value, format, isUntyped: format === 'env' || format === 'properties', warnings };
}

function readGuessed(name: string, bytes: Buffer): ConfigFile {
  return readAs(detectFormat(name, decodeFile(bytes).text), bytes);
}

function readLegacy(name: string, bytes: Buffer): ConfigFile | undefined {
  try {
    const file = readGuessed(name, bytes);
    return isJsonObject(file.value) || isJsonArray(file.value) ? file : undefined;
  } catch (error) {
    if (error instanceof FormatError) return undefined;
    throw error;
  }
}

/** Detects a file's format from its name, such as `.env.local` or `WEB.JSON`, or else from its content. */
export function detectFormat(name: string, text: string): Extension {
  const extension = /[^.]*$/.exec(name.toLowerCase())?.[0] ?? '';
  if (isExtension(extension)) return extension;
  if (/(?:^|[\\/])\.env[.]/i.test(name) || looksLikeEnvFile(text, keyValueFormats.has(extension))) return 'env';
  return /^\s*[{["]/.test(text) ? 'json' : 'yaml';
}

/** Formats whose files may consist only of NAME=value lines. */
const keyValueFormats: ReadonlySet<string> = new Set(['toml', 'ini', 'properties', 'cfg', 'conf']);

/**
 * Whether every line is NAME=value. A single such line could be a plain string, unless the extension suggests
 * otherwise. YAML would fold several such lines into one string, which is never intended.
 */
function looksLikeEnvFile(text: string, isKeyValueFormat: boolean): boolean {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line));
  return (
    lines.length > (isKeyValueFormat ? 0 : 1) &&
    lines.every((line) => /^\s*(?:export\s+)?[A-Za-z_][\w.-]*\s*=/.test(line))
  );
}
