// Finds the loss of over half of a config, or of one of its objects, lists or texts, as when a file is cut off.
import { appendToken } from '../json/json-pointer';
import { getOwnField, isJsonArray, isJsonObject, type JsonValue } from '../json/json-value';
import { isSecretOrTemplate } from '../json/secret-references';
import { textOf } from '../json/templates';
import type { ContentWrite } from './content-write';
import { createWarning, formatConfigPath, type Warning } from './warning';

/** Smaller objects, lists and texts often halve on purpose. */
const minSize = 10;
/** The smallest loss is six of ten entries, which have five separators between them. */
const minLostSeparators = minSize / 2;

interface Loss {
  readonly pointer: string;
  readonly before: number;
  readonly after: number;
  readonly unit: 'fields' | 'entries' | 'lines' | 'values';
}

const isLoss = ({ before, after }: Loss): boolean => before >= minSize && after * 2 < before;

const countLines = (text: string): number => (text.trim() === '' ? 0 : text.trim().split('\n').length);

/** Counts the values at all depths. */
function countValues(value: JsonValue): number {
  if (!isJsonArray(value) && !isJsonObject(value)) return 1;
  const count = Object.values<JsonValue>(value).reduce<number>((sum, child) => sum + countValues(child), 0);
  return Math.max(1, count);
}

/** Returns undefined if the value changes its type, or is a scalar or a secret. */
function measure(before: JsonValue, after: JsonValue, pointer: string): Loss | undefined {
  const [oldText, newText] = [textOf(before), textOf(after)];
  if (oldText !== undefined && newText !== undefined)
    return { pointer, before: countLines(oldText), after: countLines(newText), unit: 'lines' };
  if (isJsonArray(before) && isJsonArray(after))
    return { pointer, before: before.length, after: after.length, unit: 'entries' };
  if (isJsonObject(before) && isJsonObject(after) && !isSecretOrTemplate(after))
    return { pointer, before: Object.keys(before).length, after: Object.keys(after).length, unit: 'fields' };
  return undefined;
}

/** A field that is removed, and a list entry, which may have moved, count only toward the size of their parent. */
function findLoss(before: JsonValue, after: JsonValue, pointer: string): Loss | undefined {
  const loss = measure(before, after, pointer);
  if (loss && isLoss(loss)) return loss;
  if (!isJsonObject(before) || !isJsonObject(after)) return undefined;
  for (const [name, oldField] of Object.entries(before)) {
    const newField = getOwnField(after, name);
    if (newField === undefined || newField === oldField) continue;
    const fieldLoss = findLoss(oldField, newField, appendToken(pointer, name));
    if (fieldLoss) return fieldLoss;
  }
  return undefined;
}

/** A config that becomes a text has a line for each value. */
function countValuesOrLines(content: JsonValue): number {
  const text = textOf(content);
  return text === undefined ? countValues(content) : countLines(text);
}

/** A cut-off file can lose most of its values although each of its objects is small. */
function findTotalLoss(before: JsonValue, after: JsonValue): Loss | undefined {
  const loss: Loss = { pointer: '', before: countValues(before), after: countValuesOrLines(after), unit: 'values' };
  return isLoss(loss) ? loss : undefined;
}

export function findShrinking(write: ContentWrite): readonly Warning[] {
  const { key, before, after } = write;
  if (before === undefined) return [];
  const loss = findLoss(before, after, '') ?? findTotalLoss(before, after);
  if (!loss) return [];
  const { pointer, unit } = loss;
  const message = `This change shrinks ${formatConfigPath(key, pointer)} from ${loss.before} to ${loss.after} ${unit}.`;
  return [createWarning('config-shrunk', { ...write, pointer }, message)];
}

/**
 * Tests two canonical JSON texts without parsing them. Most writes change one short stretch of the text, which has too
 * few commas and line breaks to be a loss.
 */
export function mayShrink(before: string, after: string): boolean {
  const sharedLength = Math.min(before.length, after.length);
  let start = 0;
  while (start < sharedLength && before.charCodeAt(start) === after.charCodeAt(start)) start += 1;
  const isSameFromEnd = (offset: number): boolean =>
    before.charCodeAt(before.length - 1 - offset) === after.charCodeAt(after.length - 1 - offset);
  let end = 0;
  while (end < sharedLength - start && isSameFromEnd(end)) end += 1;
  // The stretch can begin or end inside the two characters of a line break.
  const changed = before.slice(Math.max(0, start - 1), before.length - end + 1);
  return changed.split(/,|\\n/, minLostSeparators + 1).length > minLostSeparators;
}
