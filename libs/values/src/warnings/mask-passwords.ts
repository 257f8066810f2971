// Hides plain passwords in diffs and previews, which end up in CI logs and on shared screens. Everything around a
// password stays visible, so that a reviewer still sees a changed host in a URL. Mask after comparing, never before:
// two different passwords have the same mask.
import type { LineHunk } from '../diff/line-diff';
import { tokensOf } from '../json/json-pointer';
import { isJsonArray, isJsonObject, type JsonValue } from '../json/json-value';
import { scalarToString } from '../json/scalar-text';
import { isSecretOrTemplate } from '../json/secret-references';
import { isCredentialVariable, isPasswordName, looksLikePassword, vendorSecret } from './password-patterns';

export const passwordMask = '********';

/** A hunk can start or end inside a key, so either marker may be missing. */
const privateKeyBody =
  /(?<=-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----)[\s\S]*?(?=-----END |$)|^[\w+/=\r\n]+(?=-----END [A-Z ]{0,30}PRIVATE KEY-----)/g;
const urlPassword = /(:\/\/[^\s/:@]*:)([^\s/@]+)@/g;
/** The start of `name = value`, `"name": "value"` or `<name>value`. */
const assignment = /(?<![\w.-])([\w.-]+)["']?[ \t]*[:=>][ \t]*/g;
/** Matches at a name that starts its line, after any indentation, comment sign, list marker or `export`. */
const lineStart = /(?<=^[ \t#-]*(?:export[ \t]+)?["']?)/my;
/** The contents of quotes, including escaped quotes. */
const quotedValue = /(?<=")[^"\\\n]*(?:\\.[^"\\\n]*)*|(?<=')[^'\n]*(?:''[^'\n]*)*/y;
const elementText = /[^<\r\n]*/y;
const restOfLine = /[^\r\n]*/y;
/** A placeholder, or a word that ends at a separator of a connection string. */
const inlineValue = /\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|[^\s"'<,;&]*/y;
/** A comma, a semicolon or a comment after a value. */
const lineEnding = /[,;]?(?:[ \t]#.*)?$/s;

function matchAt(pattern: RegExp, text: string, index: number): string | undefined {
  pattern.lastIndex = index;
  return pattern.exec(text)?.[0];
}

/** Finds the value of the assignment at `index`, whose name and operator are `prefix`. */
function findAssignedValue(text: string, index: number, prefix: string): { start: number; value: string } {
  const start = index + prefix.length;
  const isQuoted = text[start] === '"' || text[start] === "'";
  if (isQuoted) return { start: start + 1, value: matchAt(quotedValue, text, start + 1) ?? '' };
  if (text[index - 1] === '<') return { start, value: matchAt(elementText, text, start) ?? '' };
  const startsLine = matchAt(lineStart, text, index) !== undefined;
  return { start, value: matchAt(startsLine ? restOfLine : inlineValue, text, start) ?? '' };
}

function maskAssignments(text: string): string {
  let masked = '';
  let position = 0;
  for (const { 0: prefix, 1: name = '', index } of text.matchAll(assignment)) {
    if (index < position || !isPasswordName(name)) continue;
    const { start, value } = findAssignedValue(text, index, prefix);
    if (!looksLikePassword(name, value.replace(lineEnding, '').trimEnd())) continue;
    masked += text.slice(position, start) + passwordMask;
    position = start + value.length;
  }
  return masked + text.slice(position);
}

/** Masks the passwords inside a text, such as a URL or the lines of a file. The number of lines stays the same. */
function maskText(text: string): string {
  const withoutKeys = text.replace(privateKeyBody, (body) => body.replace(/[^\r\n]+/g, passwordMask));
  const withoutUrlPasswords = withoutKeys.replace(urlPassword, (match, prefix: string) =>
    looksLikePassword('', match) ? `${prefix}${passwordMask}@` : match,
  );
  return maskAssignments(withoutUrlPasswords).replace(vendorSecret, passwordMask);
}

/** Whether the field's name makes all of its value a password, whatever else the text contains. */
const isWholePassword = (name: string, text: string): boolean =>
  isCredentialVariable(name, text) || (isPasswordName(name) && looksLikePassword(name, text));

function maskValue(value: JsonValue, name: string): JsonValue {
  if (isSecretOrTemplate(value) || name === '$secret') return value;
  if (isJsonArray(value)) return value.map((entry) => maskValue(entry, name));
  if (isJsonObject(value))
    return Object.fromEntries(Object.entries(value).map(([field, child]) => [field, maskValue(child, field)]));
  if (isWholePassword(name, scalarToString(value) ?? '')) return passwordMask;
  return typeof value === 'string' ? maskText(value) : value;
}

/** Where a value is. The key stands in for the field's name if the pointer has none. */
export interface ValueLocation {
  /** Undefined only for a value that is no config's content. */
  readonly key: string | undefined;
  readonly pointer: string;
}

/** The entries of a list have the name of that list. */
export const fieldNameOf = ({ key = '', pointer }: ValueLocation): string =>
  tokensOf(pointer)?.findLast((token) => !/^(?:\d+|-)$/.test(token)) ?? key;

/** Returns the value with a mask in place of each plain password in it. */
export const maskPasswords = (value: JsonValue, location: ValueLocation): JsonValue =>
  maskValue(value, fieldNameOf(location));

/** Masks both sides of a change. */
export function maskChange<Shown extends ValueLocation & { readonly before?: JsonValue; readonly after?: JsonValue }>(
  change: Shown,
): Shown {
  const { key, pointer, before, after } = change;
  return {
    ...change,
    ...(before !== undefined && { before: maskPasswords(before, { key, pointer }) }),
    ...(after !== undefined && { after: maskPasswords(after, { key, pointer }) }),
  };
}

/** Masks the lines of a hunk from the diff of the text at `location`. */
export function maskHunk<Hunk extends Pick<LineHunk, 'lines'>>(hunk: Hunk, location: ValueLocation): Hunk {
  const name = fieldNameOf(location);
  const texts = hunk.lines.map((line) => line.slice(1).replace(/\n$/, ''));
  const text = texts.join('\n');
  const masked = isWholePassword(name, text) ? text.replace(/[^\r\n]+/g, passwordMask) : maskText(text);
  const maskedTexts = masked.split('\n');
  const lines = hunk.lines.map(
    (line, index) => line.charAt(0) + maskedTexts[index] + (line.endsWith('\n') ? '\n' : ''),
  );
  return { ...hunk, lines };
}
