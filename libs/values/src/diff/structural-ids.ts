import { utf8Length } from './utf8-length';
import type { JsonValue } from '../json/json-value';
import { isJsonArray, isJsonObject, getOwnField } from '../json/json-value';
import { jsonText, RawNumber } from '../json/json-text';

interface Interned {
  readonly id: number;
  /** The length of the JSON text. */
  readonly bytes: number;
}

/** Assigns the same ID to equal values, regardless of field order. Visits each container once. */
export class StructuralIds {
  readonly #byShape = new Map<string, Interned>();
  readonly #byContainer = new Map<object, Interned>();

  idOf(value: JsonValue): number {
    return this.#lookUp(value).id;
  }

  /** Has the same result as `isSameJsonValue`. */
  isSame(a: JsonValue | undefined, b: JsonValue | undefined): boolean {
    if (typeof a !== 'object' && typeof b !== 'object') return a === b;
    return a !== undefined && b !== undefined && (a === b || this.idOf(a) === this.idOf(b));
  }

  bytesOf(value: JsonValue): number {
    return this.#lookUp(value).bytes;
  }

  #lookUp(value: JsonValue): Interned {
    if (typeof value !== 'object' || value === null || value instanceof RawNumber) {
      const text = jsonText(value);
      return this.#byShape.get(text) ?? this.#intern(text, utf8Length(text));
    }
    const cached = this.#byContainer.get(value);
    if (cached) return cached;
    const interned = isJsonArray(value) ? this.#internArray(value) : this.#internObject(value);
    this.#byContainer.set(value, interned);
    return interned;
  }

  #internArray(items: readonly JsonValue[]): Interned {
    let bytes = 1 + Math.max(1, items.length);
    const ids = items.map((item) => {
      const { id, bytes: childBytes } = this.#lookUp(item);
      bytes += childBytes;
      return id;
    });
    return this.#intern(`[${ids.join(',')}]`, bytes);
  }

  #internObject(value: JsonValue): Interned {
    if (!isJsonObject(value)) return this.#intern('', 0);
    const names = Object.keys(value).sort();
    let bytes = 1 + Math.max(1, 2 * names.length);
    const fields = names.map((name) => {
      const quoted = JSON.stringify(name);
      const { id, bytes: childBytes } = this.#lookUp(getOwnField(value, name) ?? null);
      bytes += utf8Length(quoted) + childBytes;
      return `${quoted}:${id}`;
    });
    return this.#intern(`{${fields.join(',')}}`, bytes);
  }

  #intern(shape: string, bytes: number): Interned {
    const cached = this.#byShape.get(shape);
    if (cached) return cached;
    const created = { id: this.#byShape.size, bytes };
    this.#byShape.set(shape, created);
    return created;
  }
}
