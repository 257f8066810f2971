import {
  isJsonObject,
  jsonText,
  RawNumber,
  getOwnField,
  referencedSecretName,
  setOwnField,
  specialSpaceInValue,
} from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import type { FileFormat } from './file-format';
import { lineAt, FormatError, cannotEditInPlaceMessage, parsesTo } from './file-format';

/** One NAME=value line. `offset` and `end` delimit the whole line. */
interface Entry {
  readonly name: string;
  readonly value: string;
  readonly offset: number;
  readonly end: number;
  /** The range of the value, including quotes. */
  readonly from: number;
  readonly to: number;
}

const blankOrComment = /[ \t]*(?:#[^\n]*)?(?:\n|$)/y;
const assignment = /[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*=[ \t]*/y;
const quoted = /'([^']*)'|"((?:[^"\\]|\\[^])*)"|`([^`]*)`/y;
/** Matches up to a comment. The value is empty if the comment comes first. */
const unquoted = /(?:(?<=[ \t])(?=#)|[^\n]*?(?=[ \t]*(?:[ \t]#[^\n]*)?(?:\n|$)))/y;

/** Reads and writes .env files compatibly with dotenv, Node and shells. Only flat objects can be represented. */
export const envFile: FileFormat = {
  read(text) {
    const values: Record<string, JsonValue> = {};
    const entries = parseEntries(text);
    // A truncated file must not empty a config.
    if (entries.length === 0) throw new FormatError('The file contains no NAME=value lines.');
    for (const { name, value, offset } of entries) {
      if (Object.hasOwn(values, name)) throw new FormatError(`${name} appears twice.`, lineAt(text, offset));
      setOwnField(values, name, value);
    }
    return values;
  },
  write: (value) =>
    Object.entries(toVariables(value))
      .map(([name, text]) => `${name}=${quoteValue(name, text)}\n`)
      .join(''),
  edit(text, value) {
    const newVariables = toVariables(value);
    const entries = parseEntries(text);
    const updatedText = [...entries].reverse().reduce((edited, { name, value: currentText, offset, end, from, to }) => {
      const newText = Object.hasOwn(newVariables, name) ? newVariables[name] : undefined;
      if (newText === undefined) return edited.slice(0, offset) + edited.slice(end);
      if (newText === currentText) return edited;
      // Shells need the value directly after the equals sign, and a space before a comment.
      const begin = from === to ? edited.slice(0, from).trimEnd().length : from;
      return edited.slice(0, begin) + quoteValue(name, newText) + (edited[to] === '#' ? ' ' : '') + edited.slice(to);
    }, text);
    const existingNames = new Set(entries.map(({ name }) => name));
    const added = Object.fromEntries(Object.entries(newVariables).filter(([name]) => !existingNames.has(name)));
    const lines = Object.keys(added).length === 0 ? '' : envFile.write(added);
    const edited = updatedText + (lines === '' || updatedText === '' || updatedText.endsWith('\n') ? '' : '\n') + lines;
    if (!parsesTo(envFile, edited, newVariables)) throw new FormatError(cannotEditInPlaceMessage);
    return edited;
  },
  lineOf: (text, [name]) => lineAt(text, parseEntries(text).find((entry) => entry.name === name)?.offset ?? 0),
};

function parseEntries(text: string): readonly Entry[] {
  const entries: Entry[] = [];
  for (let position = 0; position < text.length;) {
    const blank = match(blankOrComment, text, position);
    if (blank) {
      position += blank[0].length;
      continue;
    }
    const assignmentMatch = match(assignment, text, position);
    if (!assignmentMatch) {
      rejectSpecialSpace(text, position, position + text.slice(position).search(/[=\n]|$/));
      throw new FormatError('Expected NAME=value or a comment starting with #.', lineAt(text, position));
    }
    const from = position + assignmentMatch[0].length;
    const quotedValue = match(quoted, text, from);
    const valueMatch = quotedValue ?? match(unquoted, text, from);
    const to = from + (valueMatch?.[0].length ?? 0);
    const lineEndMatch = match(blankOrComment, text, to);
    const value = quotedValue
      ? (quotedValue[1] ?? quotedValue[3] ?? unescapeNewlines(text, from, quotedValue[2] ?? ''))
      : (valueMatch?.[0] ?? '');
    // Some parsers treat the backslash as escaping the quote, and continue to the next one.
    if (quotedValue && /\\['`]$/.test(quotedValue[0]) && text.includes(text.charAt(from), to))
      throw new FormatError(
        `The value of ${assignmentMatch[1]} has a backslash before its closing quote, which .env parsers handle inconsistently.`,
        lineAt(text, from),
      );
    if (!quotedValue) rejectSpecialSpace(text, from, to);
    else if (!lineEndMatch) rejectSpecialSpace(text, to, to + 1);
    if (!lineEndMatch || (!quotedValue && /^["'`]/.test(value)))
      throw new FormatError(`The value of ${assignmentMatch[1]} has an unmatched quote.`, lineAt(text, from));
    if (!quotedValue && value.includes('#'))
      throw new FormatError(
        `The value of ${assignmentMatch[1]} contains #, which some .env parsers treat as a comment. Put it in single quotes.`,
        lineAt(text, from),
      );
    const end = to + lineEndMatch[0].length;
    entries.push({ name: assignmentMatch[1] ?? '', value, offset: position, end, from, to });
    position = end;
  }
  return entries;
}

function rejectSpecialSpace(text: string, from: number, to: number): void {
  const space = specialSpaceInValue(text.slice(from, to));
  if (space === undefined) return;
  throw new FormatError(
    `Found ${space}, a special space character. Use a regular space, or put the value in single quotes to keep it.`,
    lineAt(text, from),
  );
}

function match(pattern: RegExp, text: string, position: number): RegExpExecArray | null {
  pattern.lastIndex = position;
  return pattern.exec(text);
}

/**
 * Unescapes `\n`, the only escape that parsers agree on, and rejects the others: a shell removes their backslash, but
 * other parsers keep it.
 */
function unescapeNewlines(text: string, from: number, quotedValue: string): string {
  const [escape] = /\\["\\$`\r]|\\r|\\$/.exec(quotedValue) ?? [];
  if (escape !== undefined)
    throw new FormatError(
      `.env parsers handle ${escape} in double quotes inconsistently. Put the value in single quotes.`,
      lineAt(text, from),
    );
  return quotedValue.replaceAll('\\n', '\n');
}

/** Converts a config's fields to strings. Throws if one cannot be an environment variable. */
function toVariables(value: JsonValue): Readonly<Record<string, string>> {
  if (!isJsonObject(value)) throw new FormatError('Only an object can be written as NAME=value.');
  if (Object.keys(value).length === 0) throw new FormatError('An empty object cannot be written as NAME=value.');
  const { texts, nested, invalidNames } = toEnvVariables(value);
  const secret = nested.find((name) => referencedSecretName(getOwnField(value, name)) !== undefined);
  if (secret !== undefined)
    throw new FormatError(
      `/${secret} is a secret reference, which NAME=value files do not support. Store this config as JSON or YAML.`,
    );
  if (nested[0] !== undefined)
    throw new FormatError(`/${nested[0]} is nested, but NAME=value files only support scalar values.`);
  if (invalidNames[0] !== undefined) throw new FormatError(`"${invalidNames[0]}" is not a valid variable name.`);
  return texts;
}

/** The fields of a config that can be environment variables, and the names of those that cannot. */
export interface EnvVariables {
  /** The values by variable name. */
  readonly texts: Readonly<Record<string, string>>;
  /** Fields whose values are objects or arrays. */
  readonly nested: readonly string[];
  /** Fields that are not valid variable names. */
  readonly invalidNames: readonly string[];
}

export function toEnvVariables(value: JsonObject): EnvVariables {
  const texts: Record<string, string> = {};
  const nested: string[] = [];
  const invalidNames: string[] = [];
  for (const name of Object.keys(value)) {
    const text = scalarToString(getOwnField(value, name) ?? null);
    if (text === undefined) nested.push(name);
    else if (/^[A-Za-z_][\w.-]*$/.test(name)) setOwnField(texts, name, text);
    else invalidNames.push(name);
  }
  return { texts, nested, invalidNames };
}

/** Converts a scalar to a string. Returns undefined for an object or array. */
export function scalarToString(value: JsonValue): string | undefined {
  if (typeof value === 'string') return value;
  if (value === null) return '';
  return typeof value === 'object' && !(value instanceof RawNumber) ? undefined : jsonText(value);
}

/** Quotes a value so that dotenv, Node and shells all read it the same way. Throws if that is impossible. */
function quoteValue(name: string, text: string): string {
  if (/^[\w./:@%+,=-]*$/.test(text)) return text;
  const useSingleQuotes = !text.includes("'");
  // Some parsers treat a backslash before the quote as an escape, and any \r as a line break.
  if (/[\r\0]|\\$/.test(text) || (!useSingleQuotes && /["\\$`]/.test(text)))
    throw new FormatError(
      `/${name} contains characters that .env parsers handle inconsistently, however they are quoted.`,
    );
  return useSingleQuotes ? `'${text}'` : `"${text}"`;
}

/** Replaces each string from a .env file with the stored number, boolean or null that has the same text. */
export function withTypesOf(texts: JsonObject, stored: JsonValue): JsonObject {
  const typedValues: Record<string, JsonValue> = {};
  for (const name of Object.keys(texts)) {
    const text = getOwnField(texts, name) ?? null;
    const storedValue = isJsonObject(stored) ? getOwnField(stored, name) : undefined;
    setOwnField(
      typedValues,
      name,
      storedValue !== undefined && scalarToString(storedValue) === text ? storedValue : text,
    );
  }
  return typedValues;
}
