import { RawNumber } from './json-text';

/**
 * Any JSON value as `JSON.parse` returns it, except for numbers that it would change. Fields are own properties and can
 * have any name, even `__proto__`.
 */
export type JsonValue = null | boolean | number | RawNumber | string | readonly JsonValue[] | JsonObject;

export interface JsonObject {
  readonly [name: string]: JsonValue;
}

export function isJsonObject(value: JsonValue | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof RawNumber);
}

export function isJsonArray(value: JsonValue | undefined): value is readonly JsonValue[] {
  return Array.isArray(value);
}

/** Returns an own field or undefined. `object[name]` would also find properties of `Object.prototype`. */
export function getOwnField(object: JsonObject, name: string): JsonValue | undefined {
  return Object.hasOwn(object, name) ? object[name] : undefined;
}

/** Sets an own field, even `__proto__`, for which a plain assignment would change the prototype. */
export function setOwnField<Value>(object: Record<string, Value>, name: string, value: Value): void {
  if (name === '__proto__') {
    Object.defineProperty(object, name, { value, enumerable: true, configurable: true, writable: true });
  } else {
    object[name] = value;
  }
}
