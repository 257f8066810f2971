import { utf8Length } from './utf8-length';
import type { JsonValue } from '../json/json-value';
import { isJsonArray, isJsonObject, member } from '../json/json-value';
import { jsonText, KeptNumber } from '../json/json-text';

interface Known {
  readonly id: number;
  /** The length of the JSON text. */
  readonly bytes: number;
}

/** Assigns the same ID to equal values, regardless of field order. Visits each container once. */
export class StructuralIds {
  readonly #byShape = new Map<string, Known>();
  readonly #byContainer = new Map<object, Known>();

  of(value: JsonValue): number {
    return this.#lookUp(value).id;
  }

  bytesOf(value: JsonValue): number {
    return this.#lookUp(value).bytes;
  }

  #lookUp(value: JsonValue): Known {
    if (typeof value !== 'object' || value === null || value instanceof KeptNumber) {
      const text = jsonText(value);
      return this.#byShape.get(text) ?? this.#intern(text, utf8Length(text));
    }
    const known = this.#byContainer.get(value);
    if (known) return known;
    const found = isJsonArray(value) ? this.#lookAtItems(value) : this.#lookAtMembers(value);
    this.#byContainer.set(value, found);
    return found;
  }

  #lookAtItems(items: readonly JsonValue[]): Known {
    let bytes = 1 + Math.max(1, items.length);
    const ids = items.map((item) => {
      const { id, bytes: own } = this.#lookUp(item);
      bytes += own;
      return id;
    });
    return this.#intern(`[${ids.join(',')}]`, bytes);
  }

  #lookAtMembers(value: JsonValue): Known {
    if (!isJsonObject(value)) return this.#intern('', 0);
    const names = Object.keys(value).sort();
    let bytes = 1 + Math.max(1, 2 * names.length);
    const members = names.map((name) => {
      const quoted = JSON.stringify(name);
      const { id, bytes: own } = this.#lookUp(member(value, name) ?? null);
      bytes += utf8Length(quoted) + own;
      return `${quoted}:${id}`;
    });
    return this.#intern(`{${members.join(',')}}`, bytes);
  }

  #intern(shape: string, bytes: number): Known {
    const known = this.#byShape.get(shape);
    if (known) return known;
    const made = { id: this.#byShape.size, bytes };
    this.#byShape.set(shape, made);
    return made;
  }
}
