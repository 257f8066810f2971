import { appendToken, tokensOf, valueAt } from './json-pointer';
import { isJsonArray, isJsonObject, type JsonValue } from './json-value';
import { parseTemplate, templateText } from './templates';

/** The name in a `{"$secret": "name"}` reference, which must have no other fields. Undefined for any other value. */
export function referencedSecretName(value: JsonValue | undefined): string | undefined {
  if (!isJsonObject(value) || !Object.hasOwn(value, '$secret')) return undefined;
  const [[field, name] = [], ...others] = Object.entries(value);
  return field === '$secret' && typeof name === 'string' && name !== '' && others.length === 0 ? name : undefined;
}

export interface SecretReferenceSite {
  readonly pointer: string;
  readonly name: string;
  /** Set for a placeholder. `pointer` then addresses the template that contains it. */
  readonly isInTemplate?: true;
}

/**
 * Finds the secret references in a value, and the secrets that each template names. They are references only in a
 * project that uses secrets; elsewhere they are ordinary content.
 */
export function* findSecretReferences(value: JsonValue, pointer = ''): Generator<SecretReferenceSite> {
  const name = referencedSecretName(value);
  const template = templateText(value);
  if (name !== undefined) yield { pointer, name };
  else if (template !== undefined) {
    const names = new Set<string>();
    for (const part of parseTemplate(template)) if (part.kind === 'secret') names.add(part.name);
    for (const used of names) yield { pointer, name: used, isInTemplate: true };
  } else if (isJsonArray(value))
    for (const [index, item] of value.entries()) yield* findSecretReferences(item, appendToken(pointer, index));
  else if (isJsonObject(value))
    for (const [field, inner] of Object.entries(value)) yield* findSecretReferences(inner, appendToken(pointer, field));
}

/** Whether the value is an object that services receive as a string. Plain data has no templates. */
export const isSecretOrTemplate = (value: JsonValue | undefined, isPlainData = false): boolean =>
  referencedSecretName(value) !== undefined || (!isPlainData && templateText(value) !== undefined);

/** Returns the secrets that a text would use if it were a template. */
export const placeholderNames = (text: string): readonly string[] =>
  [...findSecretReferences({ $template: text })].map(({ name }) => name);

/** Returns the secret that a reference or template puts in place of a plain string, which remains in the history. */
export function secretReplacingPlaintext(before?: JsonValue, after?: JsonValue): string | undefined {
  if (typeof before !== 'string' || before === '') return undefined;
  // A placeholder that the plain text already had exposed nothing.
  const earlierNames = placeholderNames(before);
  const templateNames = placeholderNames(templateText(after) ?? '');
  return referencedSecretName(after) ?? templateNames.find((name) => !earlierNames.includes(name));
}

/** Finds the secret references in `before` that have a plain string, number or boolean in their place in `after`. */
export const findPlainReplacements = (before: JsonValue, after: JsonValue): readonly SecretReferenceSite[] =>
  [...findSecretReferences(before)].filter(({ pointer }) => {
    const value = valueAt(after, tokensOf(pointer) ?? []) ?? null;
    return value !== null && !isJsonObject(value) && !isJsonArray(value);
  });
