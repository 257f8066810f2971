// Checks how much of a change is already in a config's content, by merging the change into that content. A text with
// several lines is merged by lines, and any other value by fields. The two merge functions order their arguments
// differently, but both take the common ancestor first, and `content` as the side that wins a conflict.
import {
  type JsonValue,
  type MaybeJson,
  isSameJsonValue,
  mergeDocuments,
  mergeTextContents,
} from '@config-guardian/values';

/** A config's content before and after a change. Undefined means that the config does not exist. */
interface ContentChange {
  readonly from: MaybeJson;
  readonly to: MaybeJson;
}

/** One part of a change. The `pointer` of a value is a JSON Pointer, and that of lines identifies their range. */
export type Edit =
  | { readonly kind: 'value'; readonly pointer: string; readonly value: JsonValue }
  | { readonly kind: 'removal' | 'lines'; readonly pointer: string };

/** Content contains a change if merging the change into it causes no conflict and alters nothing. */
export function containsChange(content: MaybeJson, { from, to }: ContentChange): boolean {
  const textMerge = mergeTextContents(from, content, to);
  if (textMerge) return textMerge.conflicts.length === 0 && isSameJsonValue(textMerge.content, content);
  const { kept: conflicts, content: merged } = mergeDocuments(from, to, content);
  return conflicts.length === 0 && isSameJsonValue(merged, content);
}

/** Returns the parts of the change that the content has too. */
export function findContainedEdits(content: MaybeJson, { from, to }: ContentChange): readonly Edit[] {
  const textMerge = mergeTextContents(from, content, to);
  if (textMerge) return textMerge.agreedPaths.map((pointer) => ({ kind: 'lines', pointer }));
  const { ended: sameOnBothSides } = mergeDocuments(from, to, content);
  return sameOnBothSides.map(({ pointer, value }) =>
    value === undefined ? { kind: 'removal', pointer } : { kind: 'value', pointer, value },
  );
}
