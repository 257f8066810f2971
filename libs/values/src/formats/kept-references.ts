// A .env or .properties file cannot hold a secret reference, so the absence of one from such a file never removes it.
import { tokensOf } from '../json/json-pointer';
import { isJsonObject, type JsonValue } from '../json/json-value';
import { findSecretReferences } from '../json/secret-references';

/** Returns the names of the top-level fields that are or contain a reference, or a template with a secret. */
export const fieldsWithReferences = (content: JsonValue): readonly string[] =>
  isJsonObject(content)
    ? Object.entries(content).flatMap(([name, field]) => (findSecretReferences(field).next().done ? [] : [name]))
    : [];

/** Properties spell a path as one name, such as `db[0].password`. */
const toDottedName = (name: string): string => name.replace(/\[(\d+)\]/g, '.$1');

/** Adds the fields of `current` that have a reference for which the file has no value. They keep their positions. */
export function withKeptReferences(file: JsonValue, current: JsonValue | undefined): JsonValue {
  if (!isJsonObject(file) || !isJsonObject(current)) return file;
  const namesInFile = new Set(Object.keys(file).map(toDottedName));
  const entries = Object.entries(file);
  for (const [position, [name, field]] of Object.entries(current).entries()) {
    if (Object.hasOwn(file, name)) continue;
    const paths = Array.from(findSecretReferences(field), ({ pointer }) => [name, ...(tokensOf(pointer) ?? [])]);
    if (paths.some((path) => !namesInFile.has(path.join('.')))) entries.splice(position, 0, [name, field]);
  }
  return Object.fromEntries(entries);
}

/** Returns the part of a config that its .env or .properties file holds. */
export function withoutReferences(content: JsonValue): JsonValue {
  if (!isJsonObject(content)) return content;
  const omitted = new Set(fieldsWithReferences(content));
  return Object.fromEntries(Object.entries(content).filter(([name]) => !omitted.has(name)));
}
