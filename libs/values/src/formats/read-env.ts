import { type JsonObject, type JsonValue, setOwnField } from '../json/json-value';
import { specialSpaceInValue } from '../text/special-spaces';
import { expandReferences, referencedNames } from './env-references';
import { FileFormatError, type FileWarning } from './file-format-error';
import { rejectProfileDocuments } from './profile-documents';

/** One NAME=value line. `offset` and `end` delimit the whole line. */
export interface EnvEntry {
  readonly name: string;
  readonly value: string;
  /** True in single quotes, the usual way to ask for the literal text. */
  readonly isLiteral: boolean;
  readonly offset: number;
  readonly end: number;
  /** The range of the value, including quotes. */
  readonly from: number;
  readonly to: number;
}

const blankOrComment = /[ \t]*(?:#[^\n]*)?(?:\n|$)/y;
const assignment = /[ \t]*(?:export[ \t]+)?([A-Za-z_][\w.-]*)[ \t]*=[ \t]*/y;
const quoted = /'([^']*)'|"((?:[^"\\]|\\[^])*)"|`([^`]*)`/y;
/**
 * Matches up to a comment. The value is empty if the comment comes first, or if nothing matches. The second lookbehind
 * keeps the time linear in a long run of spaces.
 */
const unquoted = /(?:(?<=[ \t])(?=#)|[^\n]*?(?<![ \t])(?=[ \t]*(?:[ \t]#[^\n]*)?(?:\n|$)))/y;

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** A value refers to a name that the file defines, and `expand` is not set. The caller explains how to set it. */
export class UndecidedReferenceError extends FileFormatError {}

/** A name that occurs as `${NAME}` or `$NAME` in the value of an entry. */
export interface EnvReference {
  readonly entry: EnvEntry;
  readonly name: string;
}

export const findEnvReferences = (entries: readonly EnvEntry[]): readonly EnvReference[] =>
  entries.flatMap((entry) => (entry.isLiteral ? [] : referencedNames(entry.value).map((name) => ({ entry, name }))));

/**
 * Reads a .env file with LF line endings. It rejects the syntax on which dotenv, Node and shells disagree. That includes
 * references to the file's own names, unless `expand` decides.
 */
export function readEnv(text: string, expand?: boolean): JsonObject {
  const values: Record<string, JsonValue> = {};
  const entries = parseEnv(text);
  // A truncated file must not empty a config.
  if (entries.length === 0) throw new FileFormatError('The file contains no NAME=value lines.');
  // A .properties file on standard input is guessed to have this format.
  rejectProfileDocuments(
    text,
    entries.map(({ name, offset, end }) => ({ name, start: offset, end })),
  );
  for (const { name, value, offset } of entries) {
    if (Object.hasOwn(values, name)) throw new FileFormatError(`${name} appears twice.`, lineAt(text, offset));
    setOwnField(values, name, value);
  }
  if (expand === false) return values;
  const ownReferences = findEnvReferences(entries).filter(({ name }) => Object.hasOwn(values, name));
  if (expand) return expandEntries(text, entries, ownReferences);
  const [reference] = ownReferences;
  if (!reference) return values;
  throw new UndecidedReferenceError(
    `The value of ${reference.entry.name} refers to ${reference.name}, which most .env parsers expand.`,
    lineAt(text, reference.entry.offset),
  );
}

/** Uses only the file's own values. The reader's environment is not that of the service, and may hold secrets. */
function expandEntries(text: string, entries: readonly EnvEntry[], ownReferences: readonly EnvReference[]): JsonObject {
  const offsets = new Map(entries.map(({ name, offset }) => [name, offset]));
  const forward = ownReferences.find(({ entry, name }) => (offsets.get(name) ?? 0) > entry.offset);
  if (forward)
    throw new FileFormatError(
      `The value of ${forward.entry.name} refers to ${forward.name}, which is defined below it. Move that line up.`,
      lineAt(text, forward.entry.offset),
    );
  const values = new Map<string, string>();
  for (const { name, value, isLiteral, offset } of entries) {
    const expanded = isLiteral ? value : expandReferences(value, (other) => values.get(other));
    if (expanded === undefined)
      throw new FileFormatError(
        `Cannot expand the value of ${name}. It may use $NAME and \${NAME} for names that are defined above it, and ` +
          '${NAME:-default}, up to a length of 1 MiB. Write the final value, or put it in single quotes to keep it.',
        lineAt(text, offset),
      );
    values.set(name, expanded);
  }
  return Object.fromEntries(values);
}

/** Finds references to names that the file does not define, in a text that `readEnv` accepts without `expand`. */
export function findEnvWarnings(text: string): readonly FileWarning[] {
  // Lines are counted from one warning to the next, which keeps the time linear.
  let [line, countedUpTo] = [1, 0];
  return parseEnv(text)
    .filter(({ value, isLiteral }) => !isLiteral && /\$\{[A-Za-z_]\w*[}:?+=-]/.test(value))
    .map(({ name, offset }) => {
      line += lineAt(text.slice(countedUpTo, offset), Infinity) - 1;
      countedUpTo = offset;
      const message =
        `The value of ${name} contains \${...}, which is stored literally, although most .env parsers expand it. ` +
        'To insert a password, store it as a secret, and set the field to a template: {"$template": "...{{secret NAME}}..."}. ' +
        'Otherwise write the final value, or put it in single quotes.';
      return { line, message };
    });
}

export function parseEnv(text: string): readonly EnvEntry[] {
  const entries: EnvEntry[] = [];
  for (let position = 0; position < text.length;) {
    const blank = match(blankOrComment, text, position);
    if (blank) {
      position += blank[0].length;
      continue;
    }
    const entry = parseEntry(text, position);
    entries.push(entry);
    position = entry.end;
  }
  return entries;
}

/** Parses the NAME=value line at `offset`. A quoted value can span several lines. */
function parseEntry(text: string, offset: number): EnvEntry {
  const assignmentMatch = match(assignment, text, offset);
  if (!assignmentMatch) {
    rejectSpecialSpace(text, offset, offset + text.slice(offset).search(/[=\n]|$/));
    throw new FileFormatError('Expected NAME=value or a comment starting with #.', lineAt(text, offset));
  }
  const name = assignmentMatch[1] ?? '';
  const from = offset + assignmentMatch[0].length;
  const quotedMatch = match(quoted, text, from);
  const source = (quotedMatch ?? match(unquoted, text, from))?.[0] ?? '';
  const to = from + source.length;
  const lineEndMatch = match(blankOrComment, text, to);
  const value = quotedMatch ? unquote(text, from, quotedMatch) : source;
  // Some parsers treat the backslash as escaping the quote, and continue to the next one.
  if (quotedMatch && /\\['`]$/.test(source) && text.includes(text.charAt(from), to))
    throw new FileFormatError(
      `The value of ${name} has a backslash before its closing quote, which .env parsers handle inconsistently.`,
      lineAt(text, from),
    );
  if (!quotedMatch) rejectSpecialSpace(text, from, to);
  else if (!lineEndMatch) rejectSpecialSpace(text, to, to + 1);
  const hasUnclosedQuote = !quotedMatch && /^["'`]/.test(value);
  if (!lineEndMatch || hasUnclosedQuote)
    throw new FileFormatError(`The value of ${name} has an unmatched quote.`, lineAt(text, from));
  if (!quotedMatch && value.includes('#'))
    throw new FileFormatError(
      `The value of ${name} contains #, which some .env parsers treat as a comment. Put it in single quotes.`,
      lineAt(text, from),
    );
  const end = to + lineEndMatch[0].length;
  return { name, value, isLiteral: text[from] === "'", offset, end, from, to };
}

/** Returns the content of a match of `quoted`. Only double quotes have escapes. */
function unquote(text: string, from: number, [, singleQuoted, doubleQuoted, backticked]: RegExpExecArray): string {
  return singleQuoted ?? backticked ?? unescapeNewlines(text, from, doubleQuoted ?? '');
}

function rejectSpecialSpace(text: string, from: number, to: number): void {
  const space = specialSpaceInValue(text.slice(from, to));
  if (space === undefined) return;
  throw new FileFormatError(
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
    throw new FileFormatError(
      `.env parsers handle ${escape} in double quotes inconsistently. Put the value in single quotes.`,
      lineAt(text, from),
    );
  return quotedValue.replaceAll('\\n', '\n');
}
