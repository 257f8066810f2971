import { diffJson, jsonText, type JsonValue, parseStored } from '@config-guardian/values';
import { type JsonNode, kindOf, textOf } from './json-tree';

/** A difference at one path. `before` is absent for an added value, and `after` for a removed one. */
export interface Change {
  readonly pointer: string;
  /** Which segments of the pointer are array indexes. */
  readonly positions?: readonly number[];
  /** The old and new values, as JSON text. */
  readonly before?: string;
  readonly after?: string;
}

/** Lists all differences between two values, using the same diff as the node. */
export function changesBetween(before: JsonNode, after: JsonNode): readonly Change[] {
  // A text config can be a megabyte long, and is compared on every keystroke.
  if (kindOf(before) === 'string' && kindOf(after) === 'string')
    return before.node.value === after.node.value
      ? []
      : [{ pointer: '', before: textOf(before), after: textOf(after) }];
  const { changes } = diffJson(exactValueOf(before), exactValueOf(after), { maxBytes: Infinity });
  return changes.map(({ pointer, positions, kind, before: oldValue = null, after: newValue = null }) => ({
    pointer,
    ...(positions && { positions }),
    ...(kind !== 'added' && { before: jsonText(oldValue) }),
    ...(kind !== 'removed' && { after: jsonText(newValue) }),
  }));
}

/** Parses the value without losing digits. */
export const exactValueOf = (json: JsonNode): JsonValue =>
  kindOf(json) === 'string' ? String(json.node.value) : parseStored(textOf(json));
