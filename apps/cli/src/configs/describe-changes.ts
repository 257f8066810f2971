import { diffJson, jsonText } from '@config-guardian/values';
import type { Change, JsonValue } from '@config-guardian/values';
import type { ApiSchemas } from '../api/api-schemas';
import { formatShortValue, formatShortValuePair } from '../command-line/output';

/**
 * Formats one line per changed value: `/port 8080 → 9090`. With `isComplete`, only the unchanged parts of a value are
 * truncated.
 */
export const describeChanges = (changes: readonly Change[], { isComplete = false } = {}): readonly string[] =>
  changes.map((change) => describeChange(change, isComplete));

function describeChange({ pointer, kind, before, after }: Change, isComplete: boolean): string {
  const format = (value: JsonValue | undefined): string =>
    isComplete ? jsonText(value ?? null) : formatShortValue(value);
  const prefix = pointer === '' ? '' : `${pointer} `;
  if (kind === 'added') return `${prefix}+ ${format(after)}`;
  if (kind === 'removed') return `${prefix}- ${format(before)}`;
  return prefix + formatShortValuePair(before, after, isComplete).join(' → ');
}

export const changesBetween = (before: JsonValue, after: JsonValue): readonly Change[] =>
  diffJson(before, after, { maxBytes: Infinity }).changes;

/** The schema of a config before and after a change. Not every response includes them. */
export type SchemaChange = Partial<Pick<ApiSchemas['DryRunItemDto'], 'previousSchema' | 'schema'>>;

/** Describes a change of the schema or of its version in one line. Returns no lines if neither has changed. */
export function describeSchemas({ previousSchema: before, schema: after }: SchemaChange): readonly string[] {
  if (!before || !after || (before.id === after.id && before.version === after.version)) return [];
  const [previous, current] = [before, after].map(({ name, version }) => `${name ?? 'deleted'} ${version}`);
  return [`schema ${previous} → ${current}`];
}
