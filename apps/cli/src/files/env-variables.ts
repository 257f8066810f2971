// Writes NAME=value lines. This is separate from env-file.ts so that the agent does not load the file readers.
import {
  getOwnField,
  isJsonObject,
  type JsonObject,
  jsonText,
  type JsonValue,
  referencedSecretName,
  scalarToString,
  setOwnField,
  templateText,
} from '@config-guardian/values';
import { FormatError } from './file-format';

export const writeEnv = (value: JsonValue): string =>
  Object.entries(toVariables(value))
    .map(([name, text]) => `${name}=${quoteValue(name, text)}\n`)
    .join('');

/** Converts a config's fields to strings. Throws if one cannot be an environment variable. */
export function toVariables(value: JsonValue): Readonly<Record<string, string>> {
  if (!isJsonObject(value)) throw new FormatError('Only an object can be written as NAME=value.');
  if (Object.keys(value).length === 0) throw new FormatError('An empty object cannot be written as NAME=value.');
  const { texts, nested, invalidNames } = toEnvVariables(value);
  const secret = nested.find((name) => referencedSecretName(getOwnField(value, name)) !== undefined);
  if (secret !== undefined)
    throw new FormatError(
      `/${secret} is a secret reference, which NAME=value files do not support. Store this config as JSON or YAML.`,
    );
  const template = nested.find((name) => templateText(getOwnField(value, name)) !== undefined);
  if (template !== undefined)
    throw new FormatError(
      `/${template} is a template, which NAME=value files do not support. Store this config as JSON or YAML.`,
    );
  if (nested[0] !== undefined)
    throw new FormatError(`/${nested[0]} is nested, but NAME=value files only support scalar values.`);
  if (invalidNames[0] !== undefined) throw new FormatError(`"${invalidNames[0]}" is not a valid variable name.`);
  return texts;
}

/** The fields of a config that can be environment variables, and the names of those that cannot. */
export interface EnvVariables {
  /** The values by variable name. Objects and arrays are JSON. */
  readonly texts: Readonly<Record<string, string>>;
  /** Fields whose values are objects or arrays. */
  readonly nested: readonly string[];
  /** Fields that are not valid variable names. */
  readonly invalidNames: readonly string[];
}

export const toVariableText = (value: JsonValue): string => scalarToString(value) ?? jsonText(value);

export function toEnvVariables(value: JsonObject): EnvVariables {
  const texts: Record<string, string> = {};
  const nested: string[] = [];
  const invalidNames: string[] = [];
  for (const name of Object.keys(value)) {
    const field = getOwnField(value, name) ?? null;
    if (scalarToString(field) === undefined) nested.push(name);
    if (/^[A-Za-z_][\w.-]*$/.test(name)) setOwnField(texts, name, toVariableText(field));
    else invalidNames.push(name);
  }
  return { texts, nested, invalidNames };
}

/** Quotes a value so that dotenv, Node and shells all read it the same way. Returns undefined if that is impossible. */
export function quotePortably(text: string): string | undefined {
  if (/^[\w./:@%+,=-]*$/.test(text)) return text;
  // Some parsers treat a backslash before the quote as an escape, and any \r as a line break.
  if (/[\r\0]|\\$/.test(text)) return undefined;
  if (!text.includes("'")) return `'${text}'`;
  return /["\\$`]/.test(text) ? undefined : `"${text}"`;
}

export function quoteValue(name: string, text: string): string {
  const quotedText = quotePortably(text);
  if (quotedText !== undefined) return quotedText;
  throw new FormatError(
    `/${name} contains characters that .env parsers handle inconsistently, however they are quoted.`,
  );
}
