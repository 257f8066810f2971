import { formatOfFileName, indentJson, parseStored } from '@config-guardian/values';
import { findOversizedIntegers, writeToml } from '@config-guardian/values/formats';
import { yamlText } from '@config-guardian/values/yaml';
import { type EnvDialect, envText } from './env-dialects';
import { FormatError, withFormatErrors } from './file-format';
import { propertiesText, springPropertiesText } from './properties-text';

/** Converts JSON to file content. Throws `FormatError` if the format cannot represent the value. */
type Serializer = (json: string, warn: (message: string) => void) => string;

function requireWellFormed(text: string): string {
  if (text.isWellFormed()) return text;
  throw new FormatError('A string contains an unpaired surrogate, which UTF-8 cannot encode.');
}

const env =
  (dialect: EnvDialect): Serializer =>
  (json, warn) =>
    requireWellFormed(envText(parseStored(json), dialect, warn));

const text: Serializer = (json) => {
  const value = parseStored(json);
  if (typeof value === 'string') return requireWellFormed(value);
  throw new FormatError(
    'Only a string can be written as text. To name another format, append it to the path, as in :yaml.',
  );
};

/** The formats of files that are written for a service. */
export const outputFormats = {
  json: (json) => `${indentJson(json)}\n`,
  yaml: (json) => yamlText(parseStored(json)),
  // Unlike `tomlFile.write`, this accepts an empty object, because an output is never read back.
  toml(json, warn) {
    const value = parseStored(json);
    for (const pointer of findOversizedIntegers(value))
      warn(`${pointer} does not fit in a signed 64-bit integer, so many TOML parsers reject it. Store it as a string.`);
    return requireWellFormed(withFormatErrors(() => writeToml(value)));
  },
  env: (json, warn) => envText(parseStored(json), 'env', warn),
  sh: env('sh'),
  dotenv: env('dotenv'),
  docker: env('docker'),
  properties: (json) => propertiesText(parseStored(json)),
  spring: (json, warn) => springPropertiesText(parseStored(json), warn),
  text,
} as const satisfies Readonly<Record<string, Serializer>>;

export type OutputFormat = keyof typeof outputFormats;

export const isEnvFormat = (format: OutputFormat): boolean => ['env', 'sh', 'dotenv', 'docker'].includes(format);

/** A text config under a name such as `app.yaml` becomes one quoted string, which is rarely what was meant. */
export const describeTextOutput = (json: string, path: string, format: OutputFormat): string | undefined =>
  format !== 'text' && json.startsWith('"')
    ? `The value is text, which ${format} treats as one quoted string. To write the text itself, use ${path}:text.`
    : undefined;

/** How to write a path with a format, for error messages. */
export const outputPathSyntax = `PATH or PATH:FORMAT (${Object.keys(outputFormats).join(', ')})`;

export function outputFormatOf(path: string): OutputFormat {
  const format = formatOfFileName(path) ?? 'text';
  return format === 'yml' ? 'yaml' : format === 'jsonc' ? 'json' : format;
}

/**
 * Splits `PATH:FORMAT`. Only a final word after a colon is a format, so other colons belong to the path. Returns
 * undefined for an unknown format, which is more likely a typo than a file name.
 */
export function parseOutputPath(input: string): { readonly path: string; readonly format: OutputFormat } | undefined {
  const [, path, format] = /^(.*):([A-Za-z]+)$/s.exec(input) ?? [];
  if (path === undefined || format === undefined) return { path: input, format: outputFormatOf(input) };
  return path !== '' && Object.hasOwn(outputFormats, format) ? { path, format: format as OutputFormat } : undefined;
}
