import { compareDecimals, decimalOf } from '../json/decimal';
import { isSameJsonValue } from '../json/json-equality';
import { pointerOf, tokensOf, valueAt } from '../json/json-pointer';
import { jsonText, RawNumber } from '../json/json-text';
import { isJsonArray, isJsonObject, type JsonValue, setOwnField } from '../json/json-value';

/** The supported operations of JSON Patch (RFC 6902). */
export type PatchStep =
  | { readonly op: 'add' | 'replace' | 'test'; readonly path: string; readonly value: JsonValue }
  | { readonly op: 'remove'; readonly path: string };

/** Thrown if an operation does not fit the document. */
export class PatchMismatch extends Error {
  constructor(
    readonly position: number,
    readonly reason: string,
  ) {
    super(reason);
  }
}

export interface PatchedDocument {
  readonly document: JsonValue;
  /** The paths in the result whose existing value an operation replaced, possibly by an equal one. */
  readonly writtenPaths: readonly string[];
}

/**
 * Applies a JSON Patch. Modifies `document` and the values in `patch`, so pass freshly parsed ones. `inspect` sees the
 * document before each operation.
 */
export function applyPatch(
  document: JsonValue,
  patch: readonly PatchStep[],
  inspect?: (document: JsonValue, step: PatchStep) => void,
): PatchedDocument {
  let writtenPaths: (readonly string[])[] = [];
  for (const [position, step] of patch.entries()) {
    const fail = (reason: string): never => {
      throw new PatchMismatch(position, reason);
    };
    const tokens = tokensOf(step.path) ?? fail('is not a JSON Pointer');
    inspect?.(document, step);
    const [parentTokens, token] = [tokens.slice(0, -1), tokens.at(-1)];
    const [parent, current] = [valueAt(document, parentTokens), valueAt(document, tokens)];
    if (step.op !== 'add' && current === undefined) fail('does not exist');
    if (step.op === 'test') {
      if (!isSameJsonValue(current, step.value, isEqualScalar)) fail('does not have the expected value');
    } else if (token === undefined) {
      // The empty path names the whole document.
      document = step.op === 'remove' ? fail('cannot be removed; delete the config instead') : step.value;
      writtenPaths.push(tokens);
    } else if (isJsonArray(parent) && step.op !== 'replace') {
      const isEnd = token === '-' || token === String(parent.length);
      if (current === undefined && !isEnd) fail('is not a position in the list');
      const index = isEnd ? parent.length : Number(token);
      insertOrRemove(parent as JsonValue[], index, step);
      writtenPaths = writtenPaths.flatMap((path) => shiftPath(path, parentTokens, index, step.op === 'add' ? 1 : -1));
    } else if (step.op === 'remove') {
      delete (parent as Record<string, JsonValue>)[token];
    } else {
      setChild(parent, token, step.value, fail);
      if (current !== undefined) writtenPaths.push(tokens);
    }
  }
  return { document, writtenPaths: writtenPaths.map(pointerOf) };
}

function insertOrRemove(list: JsonValue[], index: number, step: PatchStep): void {
  if (step.op === 'remove') list.splice(index, 1);
  else list.splice(index, 0, step.value);
}

function setChild(
  parent: JsonValue | undefined,
  token: string,
  value: JsonValue,
  fail: (reason: string) => never,
): void {
  if (isJsonArray(parent)) (parent as JsonValue[])[Number(token)] = value;
  else if (isJsonObject(parent)) setOwnField(parent, token, value);
  else fail('is not inside an existing object or list');
}

/** Adjusts a path to an insertion or removal in a list. Returns nothing if its entry was removed. */
function shiftPath(
  path: readonly string[],
  list: readonly string[],
  index: number,
  shift: 1 | -1,
): readonly (readonly string[])[] {
  const entry = Number(path[list.length]);
  if (!(entry >= index) || list.some((token, depth) => token !== path[depth])) return [path];
  if (shift === -1 && entry === index) return [];
  return [path.map((token, depth) => (depth === list.length ? String(entry + shift) : token))];
}

const isNumber = (value: JsonValue): boolean => typeof value === 'number' || value instanceof RawNumber;

/** RFC 6902, section 4.6: unlike elsewhere, numbers are compared by value, so 1.0 equals 1. */
const isEqualScalar = (a: JsonValue, b: JsonValue): boolean =>
  isNumber(a) && isNumber(b) ? compareDecimals(decimalOf(jsonText(a)), decimalOf(jsonText(b))) === 0 : a === b;
