import {
  isJsonArray,
  isJsonObject,
  isSecretOrTemplate,
  type JsonValue,
  type MaybeJson,
  pointerOf,
  valueAt,
} from '@config-guardian/values';
import type { ConfigPath } from '../../api/config-path';

const isNested = (value: MaybeJson): boolean =>
  isJsonArray(value) || (isJsonObject(value) && !isSecretOrTemplate(value));
const looksLikeJson = (value: JsonValue): boolean =>
  typeof value === 'string' && /^(?:\{\s*".*\}|\[.*\])\s*$/s.test(value);

/** An import from Consul keeps one line of JSON as a string, but `cg set` reads the same line as fields. */
export function describeUnquotedJson(
  content: JsonValue,
  { key, tokens }: ConfigPath,
  value: JsonValue,
): readonly string[] {
  const parent = valueAt(content, tokens.slice(0, -1));
  const siblings = isJsonObject(parent) ? Object.values(parent) : isJsonArray(parent) ? parent : [];
  if (!isNested(value) || isNested(valueAt(content, tokens)) || !siblings.some(looksLikeJson)) return [];
  return [
    `Warning: ${key}#${pointerOf(tokens)} becomes a nested value, which Consul clients see as a folder, next to JSON ` +
      'that is stored as a string. To store a string, add --format text.',
  ];
}
