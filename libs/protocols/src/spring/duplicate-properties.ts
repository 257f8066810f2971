import {
  isJsonArray,
  isJsonObject,
  pointerOf,
  referencedSecretName,
  shorten,
  templateText,
} from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { visitProperties } from './flatten';
import { SizeBudget } from './size-budget';
import { SpringError } from './spring-error';

const maxListed = 10;

/** `/a.b` and `/a/b` are different fields but one Spring property, so the last of them hides the others. */
export function describeDuplicateProperties(key: string, content: JsonValue): readonly string[] {
  const duplicates = [...groupPointers(asServed(content))].filter(([, pointers]) => pointers.length > 1);
  const lines = duplicates
    .slice(0, maxListed)
    .map(
      ([name, pointers]) =>
        `In ${key}, ${shorten(pointers.join(' and '))} are the same Spring property, ${shorten(name)}. ` +
        `Spring clients get only ${shorten(pointers.at(-1) ?? '')}.`,
    );
  if (duplicates.length > maxListed)
    lines.push(`In total, ${key} has ${duplicates.length} duplicate Spring properties.`);
  return lines;
}

/** Services get a string in place of a reference or a template. */
function asServed(value: JsonValue): JsonValue {
  if (isJsonArray(value)) return value.map(asServed);
  if (!isJsonObject(value)) return value;
  if ((referencedSecretName(value) ?? templateText(value)) !== undefined) return '';
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, asServed(field)]));
}

/** Groups the fields by property name. Returns none for content that is too large to be served to Spring clients. */
function groupPointers(content: JsonValue): ReadonlyMap<string, readonly string[]> {
  const budget = new SizeBudget();
  const pointersByName = new Map<string, string[]>();
  try {
    visitProperties(content, (name, _value, tokens) => {
      budget.addProperty(name);
      const pointers = pointersByName.get(name) ?? [];
      pointers.push(pointerOf(tokens));
      pointersByName.set(name, pointers);
    });
    return pointersByName;
  } catch (error) {
    if (error instanceof SpringError) return new Map();
    throw error;
  }
}
