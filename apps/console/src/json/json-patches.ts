import { diffJson, isJsonArray, isJsonObject, jsonText, parseStored } from '@config-guardian/values';
import { pointerOf, tokensOf, valueAt } from '@config-guardian/values';
import type { JsonValue, MaybeJson } from '@config-guardian/values';
import type { ApiSchemas } from '../api/client';
import { JsonText } from './json-text';

export type PatchOperation = ApiSchemas['PatchOperationDto'];

const exactText = (value: JsonValue): JsonText => new JsonText(jsonText(value));
const replace = (path: string, value: JsonValue): PatchOperation => ({ op: 'replace', path, value: exactText(value) });
const findValue = (document: JsonValue, path: string): MaybeJson => valueAt(document, tokensOf(path) ?? []);
const parentOf = (path: string): string => pointerOf((tokensOf(path) ?? []).slice(0, -1));
const isSame = (one: MaybeJson, other: MaybeJson): boolean =>
  one === undefined || other === undefined
    ? one === other
    : diffJson(one, other, { maxBytes: Infinity }).patch.length === 0;

/** The JSON Patch that turns one JSON text into another. Numbers keep every digit. */
export const patchBetween = (before: string, after: string): readonly PatchOperation[] =>
  diffJson(parseStored(before), parseStored(after), { maxBytes: Infinity }).patch.map((step) =>
    step.op === 'remove' ? step : { ...step, value: exactText(step.value) },
  );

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
    if (!setsValue || !value || current === undefined || !isSame(current, findValue(edited, path))) return [];
    return diff.length === 0 || isSame(current, parseStored(value.text)) ? replace(path, current) : [];
  });
  return [...unchanged, ...diff];
}

/**
 * The patch that sets again what an earlier patch wrote, without changing `currentText`. The server treats that as
 * taking the values over from a temporary change. Values that differ from `writtenText` by now are left out.
 */
export function repeatPatch(
  earlier: readonly PatchOperation[],
  writtenText: string,
  currentText: string,
): readonly PatchOperation[] {
  const [written, current] = [parseStored(writtenText), parseStored(currentText)];
  const stepsFor = ({ op, path, value }: PatchOperation): readonly PatchOperation[] => {
    if (op === 'test') return [];
    const parent = path === '' ? undefined : findValue(current, parentOf(path));
    if (isJsonArray(parent) && op !== 'replace') {
      // A removed entry has no path, so only its list can be named. An added entry may have moved.
      if (!value) return [replace(parentOf(path), parent)];
      const entry = parseStored(value.text);
      const position = parent.findIndex((other) => isSame(other, entry));
      return position === -1 ? [] : [replace(`${parentOf(path)}/${position}`, entry)];
    }
    const currentValue = findValue(current, path);
    if (!isSame(currentValue, findValue(written, path))) return [];
    if (currentValue !== undefined) return [replace(path, currentValue)];
    // Only an existing value can be replaced. Naming the whole object would also take over its other fields.
    return isJsonObject(parent)
      ? [{ op: 'add', path, value: exactText(null) }, replace(path, null), { op: 'remove', path }]
      : [];
  };
  return [...new Map(earlier.map(stepsFor).map((steps) => [steps[0]?.path, steps])).values()].flat();
}
