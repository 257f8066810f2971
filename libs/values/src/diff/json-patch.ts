import type { JsonValue } from '../json/json-value';

/** The RFC 6902 operations that a diff uses. */
export type PatchOperation =
  | { readonly op: 'add' | 'replace'; readonly path: string; readonly value: JsonValue }
  | { readonly op: 'remove'; readonly path: string };

export interface Change {
  /** A pointer into the new document or, for a removal, into the old one. */
  readonly pointer: string;
  /** The zero-based segments of the pointer that are array indexes. Omitted if there are none. */
  readonly positions?: readonly number[];
  readonly kind: 'added' | 'removed' | 'changed';
  readonly before?: JsonValue;
  readonly after?: JsonValue;
}

export interface JsonDiff {
  readonly patch: readonly PatchOperation[];
  readonly changes: readonly Change[];
}
