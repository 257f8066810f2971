import { diffJson } from '@config-guardian/values';
import type { Change, JsonValue } from '@config-guardian/values';
import { shortText } from '../command-line/output';

/** One line per changed value: `/port 8080 → 9090`. */
export const describeChanges = (changes: readonly Change[]): readonly string[] => changes.map(describeChange);

function describeChange({ pointer, kind, before, after }: Change): string {
  const place = pointer === '' ? '' : `${pointer} `;
  if (kind === 'added') return `${place}+ ${shortText(after)}`;
  if (kind === 'removed') return `${place}- ${shortText(before)}`;
  return `${place}${shortText(before)} → ${shortText(after)}`;
}

export const changesBetween = (before: JsonValue, after: JsonValue): readonly Change[] =>
  diffJson(before, after, { maxBytes: Infinity }).changes;

interface NamedSchema {
  readonly id: string | null;
  readonly name: string | null;
  readonly version: number;
}

export interface SchemaChange {
  readonly previousSchema?: NamedSchema | null;
  readonly schema?: NamedSchema | null;
}

/** A line where the content is checked against something else than before. */
export function describeSchemas({ previousSchema: before, schema: after }: SchemaChange): readonly string[] {
  if (!before || !after || (before.id === after.id && before.version === after.version)) return [];
  const [old, now] = [before, after].map(({ name, version }) => `${name ?? 'deleted'} ${version}`);
  return [`schema ${old} → ${now}`];
}
