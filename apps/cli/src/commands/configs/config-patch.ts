import {
  appendToken,
  diffJson,
  getOwnField,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  isSecretOrTemplate,
  type JsonObject,
  type JsonValue,
  type MaybeJson,
  mergesByLines,
  type PatchOperation,
  pointerOf,
  valueAt,
} from '@config-guardian/values';
import type { ChangesetItem } from '../change-requests/open-request';

/** The server's limit for one patch. */
const maxOperations = 1_000;

/** An update with the whole content, which is pinned to the version that `cg` has read. */
type Update = Pick<ChangesetItem, 'projectId' | 'key'> & {
  readonly content: JsonValue;
  readonly expectedVersion: number;
};

/** Returns the patch item for the values that an update changes, or undefined if no patch can express it. */
export const patchForEdit = (before: JsonValue, update: Update): ChangesetItem | undefined =>
  toPatchItem(
    update,
    isTextEdit(before, update)
      ? [{ op: 'replace', path: '', value: update.content }]
      : diffAt('', before, update.content),
  );

/** The server merges such an edit by lines. It needs `expectedVersion` to tell which lines the user changed. */
const isTextEdit = (before: JsonValue, { content }: Update): boolean =>
  mergesByLines(before, content) && !isSameJsonValue(before, content);

/**
 * Returns the patch item that sets the value at `tokens`. An object or list is patched value by value, so that edits of
 * its other values do not outdate a change request. With `includesUnchanged`, its unchanged values are named too.
 */
export function patchForSet(
  before: JsonValue,
  update: Update,
  { tokens, value, includesUnchanged }: { tokens: readonly string[]; value: JsonValue; includesUnchanged: boolean },
): ChangesetItem | undefined {
  const parent = valueAt(before, tokens.slice(0, -1));
  if (isTextEdit(before, update) || parent === undefined) return patchForEdit(before, update);
  const path = pointerOf(tokens);
  const current = valueAt(before, tokens);
  const hasParts = (hasFields(current) && hasFields(value)) || (isJsonArray(current) && isJsonArray(value));
  const changed = hasParts ? diffAt(path, current, value) : [];
  const parts = hasParts && includesUnchanged ? [...changed, ...unchangedFields(path, current, value)] : changed;
  if (parts.length > 0) return toPatchItem(update, parts);
  // `add` also works if the field is gone when a scheduled change is published, but in a list it inserts.
  const isField = tokens.length > 0 && isJsonObject(parent);
  const op = isField || current === undefined ? 'add' : 'replace';
  return { projectId: update.projectId, key: update.key, operation: 'patch', patch: [{ op, path, value }] };
}

/** A diff only fits the version that it was computed from. The server checks that once, when it receives the item. */
const toPatchItem = (
  { projectId, key, expectedVersion }: Update,
  patch: readonly PatchOperation[],
): ChangesetItem | undefined =>
  patch.length === 0 || patch.length > maxOperations
    ? undefined
    : { projectId, key, operation: 'patch', patch, expectedVersion };

const diffAt = (path: string, before: JsonValue, after: JsonValue): readonly PatchOperation[] =>
  diffJson(before, after, { maxBytes: Infinity }).patch.map((step) => ({ ...step, path: path + step.path }));

/** A secret reference or a template is one value. */
const hasFields = (value: MaybeJson): value is JsonObject =>
  isJsonObject(value) && Object.keys(value).length > 0 && !isSecretOrTemplate(value);

function unchangedFields(parentPath: string, before: MaybeJson, after: JsonValue): readonly PatchOperation[] {
  if (!hasFields(before) || !hasFields(after)) return [];
  return Object.entries(after).flatMap(([name, value]): readonly PatchOperation[] => {
    const [path, current] = [appendToken(parentPath, name), getOwnField(before, name)];
    if (hasFields(value)) return unchangedFields(path, current, value);
    return current !== undefined && isSameJsonValue(current, value) ? [{ op: 'add', path, value }] : [];
  });
}
