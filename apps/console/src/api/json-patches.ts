// Builds the JSON Patches of change requests. A patch does more than change values: a scheduled change writes every
// path that its patch names, and a temporary change gives up those paths, even where the value stays the same.
import {
  diffJson,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  isSecretOrTemplate,
  jsonText,
  type JsonValue,
  type MaybeJson,
  mergesByLines,
  parseStored,
  pointerOf,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import type { ApiSchemas } from './client';
import { JsonText } from '../json/json-text';

export type PatchOperation = ApiSchemas['JsonPatchOperationDto'];

/** A value that a patch writes over whatever is at a path. */
interface Assignment {
  readonly path: string;
  readonly value: JsonValue;
}

const rootPath = '';

const toExactText = (value: JsonValue): JsonText => new JsonText(jsonText(value));
const add = (path: string, value: JsonValue): PatchOperation => ({ op: 'add', path, value: toExactText(value) });
const replace = (path: string, value: JsonValue): PatchOperation => ({
  op: 'replace',
  path,
  value: toExactText(value),
});
const remove = (path: string): PatchOperation => ({ op: 'remove', path });

const findValue = (document: JsonValue, path: string): MaybeJson => valueAt(document, tokensOf(path) ?? []);
const findParent = (document: JsonValue, path: string): MaybeJson =>
  valueAt(document, (tokensOf(path) ?? []).slice(0, -1));

/** Returns the patch that turns one JSON text into another. Numbers keep every digit. */
export function patchBetween(before: string, after: string): readonly PatchOperation[] {
  const base = parseStored(before);
  const edited = parseStored(after);
  const { patch } = diffJson(base, edited, { maxBytes: Infinity });
  if (patch.length === 0) return [];
  // The server merges a text config by lines only if the patch replaces it as a whole.
  if (mergesByLines(base, edited)) return [replace(rootPath, edited)];
  return patch.map((step) => (step.op === 'remove' ? step : { ...step, value: toExactText(step.value) }));
}

/**
 * Returns the patch of a change request whose content was edited. `before` is the config's text, and `after` is the
 * edited content.
 *
 * For example, the earlier patch sets `/on` to false, which it already is, to turn it off again on Monday. A diff omits
 * that assignment, so it is carried over.
 */
export function editPatch(
  earlier: readonly PatchOperation[],
  before: string,
  after: string,
): readonly PatchOperation[] {
  const base = parseStored(before);
  const edited = parseStored(after);
  const diff = patchBetween(before, after);
  const assignments = earlier.flatMap((operation) => toAssignment(operation, base) ?? []);
  // A patch must not be empty, so it keeps all of its paths if the edit took out every change.
  const carriedOver = diff.length === 0 ? assignments : assignments.filter((it) => isInEffect(it, base));
  const repeated = carriedOver.flatMap(({ path }) => {
    const value = findValue(base, path);
    return value !== undefined && isInEffect({ path, value }, edited) ? replace(path, value) : [];
  });
  return [...repeated, ...diff];
}

/** In a list, `add` inserts an entry instead of overwriting one. */
function toAssignment({ op, path, value }: PatchOperation, base: JsonValue): Assignment | undefined {
  const overwrites = op === 'replace' || (op === 'add' && isJsonObject(findParent(base, path)));
  return overwrites && value ? { path, value: parseStored(value.text) } : undefined;
}

const isInEffect = ({ path, value }: Assignment, document: JsonValue): boolean =>
  isSameJsonValue(value, findValue(document, path));

/** Returns a patch that names these paths, but leaves `text` unchanged. */
export function repeatPatch(paths: readonly string[], text: string): readonly PatchOperation[] {
  const document = parseStored(text);
  return paths.flatMap((path) => {
    const value = findValue(document, path);
    return value === undefined ? nameMissingField(path) : [replace(path, value)];
  });
}

/**
 * Only `replace` names a path without changing it, and it needs an existing value, so the field is added for a moment.
 * Replacing the parent instead would also name its other fields.
 */
const nameMissingField = (path: string): readonly PatchOperation[] => [
  add(path, null),
  replace(path, null),
  remove(path),
];

/** Yields the paths of the scalars outside lists. Only there does a scheduled change overwrite an earlier one. */
export function* schedulablePaths(value: JsonValue, path = rootPath): Generator<string> {
  if (isJsonArray(value) || isSecretOrTemplate(value)) return;
  if (isJsonObject(value))
    for (const [name, field] of Object.entries(value)) yield* schedulablePaths(field, path + pointerOf([name]));
  else yield path;
}
