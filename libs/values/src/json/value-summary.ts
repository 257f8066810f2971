import { truncate } from '../text/excerpts';
import { describeAudience, targetedFlagOf } from './flags';
import { jsonText } from './json-text';
import { isJsonArray, isJsonObject, type JsonValue } from './json-value';
import { referencedSecretName } from './secret-references';
import { textOf } from './templates';

export const valueKinds = [
  'boolean',
  'number',
  'string',
  'null',
  'array',
  'object',
  'secret',
  'text',
  'unset',
] as const;

/** A value as one line of a table. `text` is the kind of templates and multi-line strings. */
export interface ValueSummary {
  readonly kind: (typeof valueKinds)[number];
  /** The characters of a string or text, the name of a secret, and JSON for all other kinds. */
  readonly preview: string;
  readonly isTruncated?: boolean;
  /** Set for a well-formed `$flag` object. */
  readonly flag?: { readonly enabled: boolean; readonly audience: string };
}

export const maxPreviewLength = 200;

export function summarizeValue(value: JsonValue | undefined): ValueSummary {
  const [kind, text] = classify(value);
  const flag = targetedFlagOf(value);
  const summary = { kind, ...(flag && { flag: { enabled: flag.enabled, audience: describeAudience(flag) } }) };
  return text.length > maxPreviewLength
    ? { ...summary, preview: truncate(text, maxPreviewLength), isTruncated: true }
    : { ...summary, preview: text };
}

function classify(value: JsonValue | undefined): readonly [ValueSummary['kind'], string] {
  if (value === undefined) return ['unset', ''];
  if (value === null) return ['null', 'null'];
  const secretName = referencedSecretName(value);
  if (secretName !== undefined) return ['secret', secretName];
  const text = textOf(value);
  if (text !== undefined) return [typeof value === 'string' && !/[\r\n]/.test(text) ? 'string' : 'text', text];
  if (typeof value === 'boolean') return ['boolean', String(value)];
  return [isJsonArray(value) ? 'array' : isJsonObject(value) ? 'object' : 'number', jsonText(value)];
}
