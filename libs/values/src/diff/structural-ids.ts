import { utf8Length } from './utf8-length';
import { isJsonArray, isJsonObject, type JsonObject, type JsonValue } from '../json/json-value';
import { jsonText, RawNumber } from '../json/json-text';

/** Assigns the same ID to equal values, regardless of field order. Visits each container once. */
export class StructuralIds {
  readonly #byPrimitive = new Map<JsonValue, number>();
  readonly #byShape = new Map<string, number>();
  readonly #byContainer = new Map<object, number>();
  readonly #itemIds = new Map<object, readonly number[]>();
  readonly #bytes = new Map<object, number>();

  idOf(value: JsonValue): number {
    if (typeof value !== 'object' || value === null) return this.#intern(this.#byPrimitive, value);
    if (value instanceof RawNumber) return this.#intern(this.#byShape, value.text);
    return getOrCompute(this.#byContainer, value, () => this.#intern(this.#byShape, this.#shapeOf(value)));
  }

  idsOf(items: readonly JsonValue[]): readonly number[] {
    return getOrCompute(this.#itemIds, items, () => items.map((item) => this.idOf(item)));
  }

  /** Has the same result as `isSameJsonValue`. */
  isSame(a: JsonValue | undefined, b: JsonValue | undefined): boolean {
    if (typeof a !== 'object' && typeof b !== 'object') return a === b;
    return a !== undefined && b !== undefined && (a === b || this.idOf(a) === this.idOf(b));
  }

  /** The length of the JSON text. */
  bytesOf(value: JsonValue): number {
    if (!isJsonArray(value) && !isJsonObject(value)) return utf8Length(jsonText(value));
    return getOrCompute(this.#bytes, value, () => {
      const parts = isJsonArray(value) ? value : [...Object.keys(value), ...Object.values(value)];
      return parts.reduce<number>((sum, part) => sum + this.bytesOf(part), 1 + Math.max(1, parts.length));
    });
  }

  #shapeOf(container: JsonObject | readonly JsonValue[]): string {
    if (isJsonArray(container)) return `[${container.map((item) => this.idOf(item)).join()}]`;
    const names = Object.keys(container).sort();
    return `{${names.map((name) => `${this.idOf(name)}:${this.idOf(container[name] ?? null)}`).join()}}`;
  }

  #intern<Key>(ids: Map<Key, number>, key: Key): number {
    let id = ids.get(key);
    if (id === undefined) ids.set(key, (id = this.#byPrimitive.size + this.#byShape.size));
    return id;
  }
}

function getOrCompute<Value>(cache: Map<object, Value>, key: object, compute: () => Value): Value {
  let value = cache.get(key);
  if (value === undefined) cache.set(key, (value = compute()));
  return value;
}
