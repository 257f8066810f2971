import {
  diffJson,
  isJsonArray,
  isJsonObject,
  isSameJsonValue,
  jsonText,
  mergesByLines,
  parseStored,
  pointerOf,
  referencedSecretName,
  templateText,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import type { ApiSchemas } from './client';
import { JsonText } from '../json/json-text';

export type PatchOperation = ApiSchemas['JsonPatchOperationDto'];

const exactText = (value: JsonValue): JsonText => new JsonText(jsonText(value));
const replace = (path: string, value: JsonValue): PatchOperation => ({ op: 'replace', path, value: exactText(value) });
const findValue = (document: JsonValue, path: string): MaybeJson => valueAt(document, tokensOf(path) ?? []);
const parentOf = (path: string): string => pointerOf((tokensOf(path) ?? []).slice(0, -1));

/**
 * The JSON Patch that turns one JSON text into another. Numbers keep every digit. The edit of a text config is one
 * replacement of the whole content, which the server merges by lines.
 */
export function patchBetween(before: string, after: string): readonly PatchOperation[] {
  const [base, edited] = [parseStored(before), parseStored(after)];
  const { patch } = diffJson(base, edited, { maxBytes: Infinity });
  if (patch.length > 0 && mergesByLines(base, edited)) return [replace('', edited)];
  return patch.map((step) => (step.op === 'remove' ? step : { ...step, value: exactText(step.value) }));
}

/**
 * The patch of a change request after its content was edited. It keeps naming the paths that the earlier patch set to
 * the value that they have already, because a diff omits them, yet they matter to a schedule or an expiry.
 */
export function editPatch(
  earlier: readonly PatchOperation[],
  before: string,
  after: string,
): readonly PatchOperation[] {
  const [base, edited] = [parseStored(before), parseStored(after)];
  const diff = patchBetween(before, after);
  const unchanged = earlier.flatMap(({ op, path, value }) => {
    const current = findValue(base, path);
    const setsValue = op === 'replace' || (op === 'add' && isJsonObject(findValue(base, parentOf(path))));
    if (!setsValue || !value || current === undefined || !isSameJsonValue(current, findValue(edited, path))) return [];
    return diff.length === 0 || isSameJsonValue(current, parseStored(value.text)) ? replace(path, current) : [];
  });
  return [...unchanged, ...diff];
}

/**
 * The patch that names these paths without changing `text`. The server treats that as taking their values over from a
 * temporary change, and a scheduled change sets them again.
 */
export function repeatPatch(paths: readonly string[], text: string): readonly PatchOperation[] {
  const document = parseStored(text);
  return paths.flatMap((path): readonly PatchOperation[] => {
    const value = findValue(document, path);
    if (value !== undefined) return [replace(path, value)];
    // Only an existing value can be replaced. Naming the whole object would also take over its other fields.
    return [{ op: 'add', path, value: exactText(null) }, replace(path, null), { op: 'remove', path }];
  });
}

/** The paths of the scalars outside lists. Only there does a scheduled change overwrite what an earlier one wrote. */
export function* schedulablePaths(value: JsonValue, path = ''): Generator<string> {
  if (isJsonArray(value) || (referencedSecretName(value) ?? templateText(value)) !== undefined) return;
  if (!isJsonObject(value)) return yield path;
  for (const [name, field] of Object.entries(value)) yield* schedulablePaths(field, path + pointerOf([name]));
}
