// Hides plain passwords in diffs and previews, which end up in CI logs and on shared screens. Everything around a
// password stays visible, so that a reviewer still sees a changed host in a URL. Mask after comparing, never before:
// two different passwords have the same mask.
import type { LineHunk } from '../diff/line-diff';
import { tokensOf } from '../json/json-pointer';
import { isJsonArray, isJsonObject } from '../json/json-value';
import type { JsonValue } from '../json/json-value';
import { scalarToString } from '../json/scalar-text';
import { isSecretOrTemplate } from '../json/secret-references';
import { isPasswordName, looksLikePassword } from './password-patterns';

export const passwordMask = '********';

/** A hunk can start or end inside a key, so either marker may be missing. */
const privateKeyBody =
  /(?<=-----BEGIN [A-Z ]{0,30}PRIVATE KEY-----)[\s\S]*?(?=-----END |$)|^[\w+/=\r\n]+(?=-----END [A-Z ]{0,30}PRIVATE KEY-----)/g;
const urlPassword = /(:\/\/[^\s/:@]*:)([^\s/@]+)@/g;
/** The start of `name = value`, `"name": "value"` or `<name>value`. */
const assignment = /(?<![\w.-])([\w.-]+)["']?[ \t]*[:=>][ \t]*/g;
/** The assigned value: the contents of quotes, a placeholder, or a word. */
const assignedValue = /"([^"\n]*)|'([^'\n]*)|(\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|[^\s"'<,;&]*)/y;

function maskAssignments(text: string): string {
  let masked = '';
  let position = 0;
  for (const { 0: prefix, 1: name = '', index } of text.matchAll(assignment)) {
    if (index < position || !isPasswordName(name)) continue;
    assignedValue.lastIndex = index + prefix.length;
    const [, doubleQuoted, singleQuoted, word] = assignedValue.exec(text) ?? [];
    const value = doubleQuoted ?? singleQuoted ?? word ?? '';
    if (!looksLikePassword(name, value)) continue;
    masked += text.slice(position, assignedValue.lastIndex - value.length) + passwordMask;
    position = assignedValue.lastIndex;
  }
  return masked + text.slice(position);
}

/** Masks the passwords inside a text, such as a URL or the lines of a file. The number of lines stays the same. */
function maskText(text: string): string {
  const withoutKeys = text.replace(privateKeyBody, (body) => body.replace(/[^\r\n]+/g, passwordMask));
  const withoutUrlPasswords = withoutKeys.replace(urlPassword, (match, prefix: string) =>
    looksLikePassword('', match) ? `${prefix}${passwordMask}@` : match,
  );
  return maskAssignments(withoutUrlPasswords);
}

/** Whether the field's name makes all of its value a password, whatever else the text contains. */
const isWholePassword = (name: string, text: string): boolean => isPasswordName(name) && looksLikePassword(name, text);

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
  readonly key?: string | undefined;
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
  key = change.key,
): Shown {
  const { pointer, before, after } = change;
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
