import { findDuplicateProperties } from '@config-guardian/protocols';
import { isJsonArray, isJsonObject } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { isSecretOrTemplate } from '../secrets/templates';

/** Services get a string in place of a reference or a template. */
function asServed(value: JsonValue): JsonValue {
  if (isSecretOrTemplate(value)) return '';
  if (isJsonArray(value)) return value.map(asServed);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, asServed(field)]));
}

/** `/a.b` and `/a/b` are different fields but one Spring property, so changing one of them has no effect. */
export const describeDuplicateProperties = (key: string, content: JsonValue): readonly string[] =>
  [...findDuplicateProperties(asServed(content))].map(
    ([name, pointers]) =>
      `Warning: In ${key}, ${pointers.join(' and ')} are the same Spring property, ${name}. ` +
      `Spring clients get only ${pointers.at(-1)}.`,
  );
