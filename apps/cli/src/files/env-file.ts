import {
  isJsonObject,
  jsonText,
  KeptNumber,
  member,
  secretNamed,
  setMember,
  specialSpaceInValue,
} from '@config-guardian/values';
import type { JsonObject, JsonValue } from '@config-guardian/values';
import type { FileFormat } from './file-format';
import { lineAt, Mistake, notBetweenLines, isReadAs } from './file-format';

interface Entry {
  readonly name: string;
  readonly value: string;
  readonly offset: number;
  readonly end: number;
  /** The range of the value, including quotes. */
  readonly from: number;
  readonly to: number;
}

const silent = /[ \t]*(?:#[^\n]*)?(?:\n|$)/y;
const beginning = /[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*=[ \t]*/y;
const quoted = /'([^']*)'|"((?:[^"\\]|\\[^])*)"|`([^`]*)`/y;
/** Matches up to a comment. The value is empty if the comment comes first. */
const unquoted = /(?:(?<=[ \t])(?=#)|[^\n]*?(?=[ \t]*(?:[ \t]#[^\n]*)?(?:\n|$)))/y;

/** Reads and writes .env files compatibly with dotenv, Node and shells. Only flat objects can be represented. */
export const envFile: FileFormat = {
  read(text) {
    const values: Record<string, JsonValue> = {};
    const entries = entriesOf(text);
    // A truncated file must not empty a config.
    if (entries.length === 0) throw new Mistake('The file contains no NAME=value lines.');
    for (const { name, value, offset } of entries) {
      if (Object.hasOwn(values, name)) throw new Mistake(`${name} appears twice.`, lineAt(text, offset));
      setMember(values, name, value);
    }
    return values;
  },
  write: (value) =>
    Object.entries(flatTexts(value))
      .map(([name, text]) => `${name}=${valueText(name, text)}\n`)
      .join(''),
  edit(text, value) {
    const wanted = flatTexts(value);
    const entries = entriesOf(text);
    const kept = [...entries].reverse().reduce((edited, { name, value: held, offset, end, from, to }) => {
      const now = Object.hasOwn(wanted, name) ? wanted[name] : undefined;
      if (now === undefined) return edited.slice(0, offset) + edited.slice(end);
      if (now === held) return edited;
      // Shells need the value directly after the equals sign, and a space before a comment.
      const begin = from === to ? edited.slice(0, from).trimEnd().length : from;
      return edited.slice(0, begin) + valueText(name, now) + (edited[to] === '#' ? ' ' : '') + edited.slice(to);
    }, text);
    const known = new Set(entries.map(({ name }) => name));
    const added = Object.fromEntries(Object.entries(wanted).filter(([name]) => !known.has(name)));
    const lines = Object.keys(added).length === 0 ? '' : envFile.write(added);
    const edited = kept + (lines === '' || kept === '' || kept.endsWith('\n') ? '' : '\n') + lines;
    if (!isReadAs(envFile, edited, wanted)) throw new Mistake(notBetweenLines);
    return edited;
  },
  lineOf: (text, [name]) => lineAt(text, entriesOf(text).find((entry) => entry.name === name)?.offset ?? 0),
};

function entriesOf(text: string): readonly Entry[] {
  const entries: Entry[] = [];
  for (let at = 0; at < text.length;) {
    const blank = match(silent, text, at);
    if (blank) {
      at += blank[0].length;
      continue;
    }
    const begun = match(beginning, text, at);
    if (!begun) {
      refuseSpecialSpace(text, at, at + text.slice(at).search(/[=\n]|$/));
      throw new Mistake('Expected NAME=value or a comment starting with #.', lineAt(text, at));
    }
    const from = at + begun[0].length;
    const inQuotes = match(quoted, text, from);
    const found = inQuotes ?? match(unquoted, text, from);
    const to = from + (found?.[0].length ?? 0);
    const rest = match(silent, text, to);
    const value = inQuotes
      ? (inQuotes[1] ?? inQuotes[3] ?? withLineBreaks(text, from, inQuotes[2] ?? ''))
      : (found?.[0] ?? '');
    // Some parsers treat the backslash as escaping the quote, and continue to the next one.
    if (inQuotes && /\\['`]$/.test(inQuotes[0]) && text.includes(text.charAt(from), to))
      throw new Mistake(
        `The value of ${begun[1]} has a backslash before its closing quote, which .env parsers handle inconsistently.`,
        lineAt(text, from),
      );
    if (!inQuotes) refuseSpecialSpace(text, from, to);
    else if (!rest) refuseSpecialSpace(text, to, to + 1);
    if (!rest || (!inQuotes && /^["'`]/.test(value)))
      throw new Mistake(`The value of ${begun[1]} has an unmatched quote.`, lineAt(text, from));
    if (!inQuotes && value.includes('#'))
      throw new Mistake(
        `The value of ${begun[1]} contains #, which some .env parsers treat as a comment. Put it in single quotes.`,
        lineAt(text, from),
      );
    const end = to + rest[0].length;
    entries.push({ name: begun[1] ?? '', value, offset: at, end, from, to });
    at = end;
  }
  return entries;
}

function refuseSpecialSpace(text: string, from: number, to: number): void {
  const space = specialSpaceInValue(text.slice(from, to));
  if (space === undefined) return;
  throw new Mistake(
    `Found ${space}, a special space character. Use a regular space, or put the value in single quotes to keep it.`,
    lineAt(text, from),
  );
}

function match(pattern: RegExp, text: string, at: number): RegExpExecArray | null {
  pattern.lastIndex = at;
  return pattern.exec(text);
}

/**
 * `\n` is the only escape that parsers agree on. For the others, a shell removes the backslash and other parsers keep
 * it.
 */
function withLineBreaks(text: string, from: number, inQuotes: string): string {
  const [escape] = /\\["\\$`\r]|\\r|\\$/.exec(inQuotes) ?? [];
  if (escape !== undefined)
    throw new Mistake(
      `.env parsers handle ${escape} in double quotes inconsistently. Put the value in single quotes.`,
      lineAt(text, from),
    );
  return inQuotes.replaceAll('\\n', '\n');
}

/** Converts a config's fields to strings. Throws if one cannot be an environment variable. */
function flatTexts(value: JsonValue): Readonly<Record<string, string>> {
  if (!isJsonObject(value)) throw new Mistake('Only an object can be written as NAME=value.');
  if (Object.keys(value).length === 0) throw new Mistake('An empty object cannot be written as NAME=value.');
  const { texts, nested, misnamed } = environmentOf(value);
  const secret = nested.find((name) => secretNamed(member(value, name)) !== undefined);
  if (secret !== undefined)
    throw new Mistake(
      `/${secret} is a secret reference, which NAME=value files do not support. Store this config as JSON or YAML.`,
    );
  if (nested[0] !== undefined)
    throw new Mistake(`/${nested[0]} is nested, but NAME=value files only support scalar values.`);
  if (misnamed[0] !== undefined) throw new Mistake(`"${misnamed[0]}" is not a valid variable name.`);
  return texts;
}

/** The fields of a config that can be environment variables, and the names of those that cannot. */
export interface Environment {
  readonly texts: Readonly<Record<string, string>>;
  readonly nested: readonly string[];
  /** Fields that are not valid variable names. */
  readonly misnamed: readonly string[];
}

export function environmentOf(value: JsonObject): Environment {
  const texts: Record<string, string> = {};
  const nested: string[] = [];
  const misnamed: string[] = [];
  for (const name of Object.keys(value)) {
    const text = textOf(member(value, name) ?? null);
    if (text === undefined) nested.push(name);
    else if (/^[A-Za-z_][\w.-]*$/.test(name)) setMember(texts, name, text);
    else misnamed.push(name);
  }
  return { texts, nested, misnamed };
}

/** Converts a scalar to a string. Returns undefined for an object or array. */
function textOf(value: JsonValue): string | undefined {
  if (typeof value === 'string') return value;
  if (value === null) return '';
  return typeof value === 'object' && !(value instanceof KeptNumber) ? undefined : jsonText(value);
}

/** Quotes a value so that dotenv, Node and shells all read it the same way. Throws if that is impossible. */
function valueText(name: string, text: string): string {
  if (/^[\w./:@%+,=-]*$/.test(text)) return text;
  const isSingle = !text.includes("'");
  // Some parsers treat a backslash before the quote as an escape, and any \r as a line break.
  if (/[\r\0]|\\$/.test(text) || (!isSingle && /["\\$`]/.test(text)))
    throw new Mistake(`/${name} contains characters that .env parsers handle inconsistently, however they are quoted.`);
  return isSingle ? `'${text}'` : `"${text}"`;
}

/** Replaces each string from a .env file with the stored number, boolean or null that has the same text. */
export function withTypesOf(texts: JsonObject, stored: JsonValue): JsonObject {
  const typed: Record<string, JsonValue> = {};
  for (const name of Object.keys(texts)) {
    const text = member(texts, name) ?? null;
    const held = isJsonObject(stored) ? member(stored, name) : undefined;
    setMember(typed, name, held !== undefined && textOf(held) === text ? held : text);
  }
  return typed;
}
