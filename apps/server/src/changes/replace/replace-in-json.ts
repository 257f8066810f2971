import {
  maskPasswords,
  parseTemplate,
  passwordMask,
  sliceWellFormed,
  type ValueLocation,
} from '@config-guardian/values';
import { findValues } from '../../common/json/shortened-pointers';
import { TimeSlicer } from '../../common/time-slicer';
import { templatePrefix } from '../../content/secret-values/templates';

/** Matches the strings and numbers in canonical JSON. Everything else is punctuation, true, false or null. */
const tokenPattern = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const numberPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
/** The text that precedes the name in `{"$secret":"name"}`. */
const secretRefPrefix = '{"$secret":';

export interface Replacement {
  readonly find: string;
  readonly replace: string;
  /** Matches inside a longer word or number are skipped, unless this is false. */
  readonly whole?: boolean;
}

export interface PartialMatchListener {
  /** The config's key, which can make its whole content a password. */
  readonly key: string;
  readonly onMatch: (excerpt: string) => void;
}

/**
 * Replaces a substring in all string values of a canonical JSON text. A number is replaced only if it matches exactly
 * and the replacement is also a number. Field names, secret references and placeholders are not changed. Returns
 * undefined if nothing changes, and null if the result would be longer than `maxLength`. Calls `listener` for the
 * first match inside a longer word or number, whether it skips or replaces that match.
 */
export async function replaceInJson(
  content: string,
  replacement: Replacement,
  maxLength: number,
  listener?: PartialMatchListener,
): Promise<string | null | undefined> {
  const { find, replace } = replacement;
  const canReplaceNumbers = numberPattern.test(find) && numberPattern.test(replace);
  const escapedFind = JSON.stringify(find).slice(1, -1);
  const slicer = new TimeSlicer();
  let result = '';
  let copiedUpTo = 0;
  let resultLength = content.length;
  let hasPartialMatch = false;
  for (const { 0: token, index: start } of content.matchAll(tokenPattern)) {
    if (slicer.isOver) await slicer.next();
    const isString = token.startsWith('"');
    const isMatch = isString ? token.includes(escapedFind) : canReplaceNumbers && token === find;
    if (!isMatch) continue;
    const end = start + token.length;
    const role = roleOfToken(content, start, end);
    if (role === 'field-name' || role === 'secret-name') continue;
    const isTemplate = role === 'template';
    const text = isString ? (JSON.parse(token) as string) : token;
    // Only literals are searched. A template has literals and placeholders, and any other value is one literal.
    const segments = isTemplate ? parseTemplate(text) : [{ kind: 'literal', source: text }];
    let replaced = '';
    for (const { kind, source } of segments) {
      const { parts, excerpt } = kind === 'literal' ? splitAtMatches(source, replacement) : { parts: [source] };
      if (listener && excerpt !== undefined && !hasPartialMatch) {
        hasPartialMatch = true;
        listener.onMatch(maskedExcerpt(source, { key: listener.key, pointer: pointerAt(content, start) }, replacement));
      }
      // Check the length before building the result, which can be a thousand times longer than the input.
      const matchCount = parts.length - 1;
      resultLength += matchCount * (replace.length - find.length);
      if (resultLength > maxLength) return null;
      replaced += isTemplate && matchCount > 0 ? escapePlaceholders(parts.join(replace)) : parts.join(replace);
    }
    result += content.slice(copiedUpTo, start) + (isString ? JSON.stringify(replaced) : replace);
    copiedUpTo = end;
  }
  result += content.slice(copiedUpTo);
  return result === content ? undefined : result;
}

/** Tells from its surroundings what the string or number between these offsets is. */
function roleOfToken(content: string, start: number, end: number): 'field-name' | 'secret-name' | 'template' | 'value' {
  if (content[end] === ':') return 'field-name';
  const isLastStringOfObject = content[start] === '"' && content[end] === '}';
  if (!isLastStringOfObject) return 'value';
  if (content.endsWith(secretRefPrefix, start)) return 'secret-name';
  return content.endsWith(templatePrefix, start) ? 'template' : 'value';
}

function pointerAt(content: string, offset: number): string {
  const [value] = findValues(content, (each) => each === offset);
  return value?.pointer ?? '';
}

/** Masks before cutting, because an excerpt can lack the name or the URL scheme that identifies a password. */
function maskedExcerpt(text: string, location: ValueLocation, replacement: Replacement): string {
  const masked = maskPasswords(text, location) as string;
  // A match that is no longer found was inside a password.
  return splitAtMatches(masked, replacement).excerpt ?? passwordMask;
}

const wordCharacter = /[\p{L}\p{M}\p{N}_]/u;
const word = wordCharacter.source;
/** Matches between two word characters, and on either side of the hyphen in `new-db` or the dot in `1.2`. */
const insideWord = new RegExp(String.raw`(?<=${word})-?${word}|(?<=${word}-)${word}|(?<=\d)\.\d|(?<=\d\.)\d`, 'uy');
const excerptMargin = 20;

function splitsWord(text: string, position: number): boolean {
  insideWord.lastIndex = position;
  return insideWord.test(text);
}

/** Returns a test for a match inside a longer word or number, such as `db` in `mongodb`. */
function partialMatchTest(text: string, find: string): (start: number, end: number) => boolean {
  // Punctuation at an end of the search text is a boundary in itself. A character can take two UTF-16 units.
  const startsWithWord = wordCharacter.test([...find.slice(0, 2)].at(0) ?? '');
  const endsWithWord = wordCharacter.test([...find.slice(-2)].at(-1) ?? '');
  return (start, end) => (startsWithWord && splitsWord(text, start)) || (endsWithWord && splitsWord(text, end));
}

/** Like `text.split(find)`, but splits only at the matches to replace. `excerpt` shows the first partial match. */
function splitAtMatches(text: string, { find, replace, whole }: Replacement) {
  const isPartialMatch = partialMatchTest(text, find);
  const parts: string[] = [];
  let excerpt: string | undefined;
  let copiedUpTo = 0;
  // Text that already equals the replacement is kept, so that repeating `db` → `new-db` does not make `new-new-db`.
  // `nextReplacedAt` is the offset of the next such text, or -1 if there is none.
  let nextReplacedAt = replace.includes(find) ? text.indexOf(replace) : -1;
  for (let start = text.indexOf(find); start >= 0; start = text.indexOf(find, Math.max(copiedUpTo, start + 1))) {
    const end = start + find.length;
    while (nextReplacedAt >= 0 && nextReplacedAt + replace.length <= start)
      nextReplacedAt = text.indexOf(replace, nextReplacedAt + replace.length);
    const isAlreadyReplaced = nextReplacedAt >= 0 && nextReplacedAt < end;
    if (isAlreadyReplaced) continue;
    if (isPartialMatch(start, end)) {
      excerpt ??= sliceWellFormed(text, Math.max(0, start - excerptMargin), end + excerptMargin);
      if (whole !== false) continue;
    }
    parts.push(text.slice(copiedUpTo, start));
    copiedUpTo = end;
  }
  parts.push(text.slice(copiedUpTo));
  return { parts, excerpt };
}

/** In a template, `{{secret name}}` is a placeholder. A replacement must not create one, so its start is quoted. */
const escapePlaceholders = (literal: string): string => literal.replaceAll(/\{\{secret(?![\w-])/g, '{{"{{secret"}}');
