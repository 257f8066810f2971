// Checks how much of a change is already in a config's content, by merging the change into that content. A text with
// several lines is merged by lines, and any other value by fields.
import { isSameJsonValue } from '../json/json-equality';
import type { JsonValue } from '../json/json-value';
import { type MaybeJson, mergeDocuments } from './merge-documents';
import { mergeTextContents } from './merge-lines';

/** A config's content before and after a change. Undefined means that the config does not exist. */
interface ContentChange {
  readonly from: MaybeJson;
  readonly to: MaybeJson;
}

/** One part of a change. */
export type Edit =
  /** A value that is set or removed at a JSON Pointer, such as `/pool/size`. */
  | { readonly kind: 'value'; readonly pointer: string; readonly value: JsonValue }
  | { readonly kind: 'removal'; readonly pointer: string }
  /** Adjacent changed lines of a multiline string. Here, `pointer` is only a label that tells such blocks apart. */
  | { readonly kind: 'lines'; readonly pointer: string };

/** Content contains a change if merging the change into it causes no conflict and alters nothing. */
export function containsChange(content: MaybeJson, change: ContentChange): boolean {
  const sides = { base: change.from, ours: content, theirs: change.to };
  const merged = mergeTextContents(sides) ?? mergeDocuments(sides);
  return merged.conflicts.length === 0 && isSameJsonValue(merged.content, content);
}

/** Returns the parts of the change that the content has too: those on which both sides of the merge agree. */
export function findContainedEdits(content: MaybeJson, change: ContentChange): readonly Edit[] {
  const sides = { base: change.from, ours: content, theirs: change.to };
  const textMerge = mergeTextContents(sides);
  if (textMerge) return textMerge.agreedPaths.map((pointer) => ({ kind: 'lines', pointer }));
  return mergeDocuments(sides).agreed.map(({ pointer, value }) =>
    value === undefined ? { kind: 'removal', pointer } : { kind: 'value', pointer, value },
  );
}
