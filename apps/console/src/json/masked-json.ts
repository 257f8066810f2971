import { appendToken, type JsonValue, maskPasswords, type ValueLocation } from '@config-guardian/values';
import { applyEdits } from './json-edits';
import { fieldsOf, itemsOf, type JsonNode, kindOf, parseJson, textOf } from './json-tree';
import { resolvesToString } from './secret-references';

/** A string or number that holds a plain password. */
interface Mask {
  readonly json: JsonNode;
  readonly pointer: string;
  /** The JSON text to show instead. */
  readonly text: string;
}

function* findMasksIn(json: JsonNode, pointer: string, location: ValueLocation): Generator<Mask> {
  if (resolvesToString(json)) return;
  for (const [index, item] of itemsOf(json).entries()) yield* findMasksIn(item, appendToken(pointer, index), location);
  for (const field of fieldsOf(json))
    yield* findMasksIn(field, appendToken(pointer, field.name), { key: field.name, pointer: '' });
  if (kindOf(json) !== 'string' && kindOf(json) !== 'number') return;
  const value = json.node.value as JsonValue;
  const masked = maskPasswords(value, location);
  if (masked !== value) yield { json, pointer, text: JSON.stringify(masked) };
}

function findMasks(text: string, location: ValueLocation): readonly Mask[] {
  const { root } = parseJson(text);
  return root ? [...findMasksIn(root, '', location)] : [];
}

const applyMasks = (source: string, masks: readonly Mask[]): string =>
  applyEdits(
    source,
    masks.map(({ json: { node }, text }) => ({ from: node.offset, to: node.offset + node.length, insert: text })),
  );

/** Masks the plain passwords in a JSON text, and keeps the rest of it as it is. */
export const maskJson = (text: string, location: ValueLocation): string => applyMasks(text, findMasks(text, location));

/** Masks two documents for a diff of their texts. A changed password gets a note, because both masks are the same. */
export function maskDocuments(before: string, after: string, location: ValueLocation): readonly [string, string] {
  const oldMasks = findMasks(before, location);
  const oldMaskAt = new Map(oldMasks.map((mask) => [mask.pointer, mask]));
  const newMasks = findMasks(after, location).map((mask) => {
    const old = oldMaskAt.get(mask.pointer);
    const hidesChange = old?.text === mask.text && textOf(old.json) !== textOf(mask.json);
    return hidesChange ? { ...mask, text: `${mask.text} (changed)` } : mask;
  });
  return [applyMasks(before, oldMasks), applyMasks(after, newMasks)];
}
