import { canonicalText } from '@config-guardian/values';
import { findValues, type ValueLocation } from '../../common/json/shortened-pointers';
import { placeholdersIn } from './templates';

/**
 * Matches `{"$secret":"name"}` in canonical JSON. It cannot match inside a string, where the quotes would be escaped.
 */
const referencePattern = /\{"\$secret":"((?:[^"\\]|\\.){1,1000})"\}/g;

const unescapeName = (escaped: string): string =>
  escaped.includes('\\') ? (JSON.parse(`"${escaped}"`) as string) : escaped;

export const mayReferenceSecrets = (content: string): boolean => content.includes('{"$secret":"');

/** Returns the distinct names of the referenced secrets, sorted. With `hasTemplates`, placeholders count too. */
export function secretNamesIn(content: string, hasTemplates = false): readonly string[] {
  const names = new Set(mayReferenceSecrets(content) ? referencesIn(content) : []);
  if (hasTemplates) for (const { name } of placeholdersIn(content)) names.add(name);
  return [...names].sort();
}

/** Returns the name of every reference, including duplicates. */
export const referencesIn = (content: string): readonly string[] =>
  splitAtReferences(content)
    .filter((_part, index) => index % 2 === 1)
    .map(unescapeName);

/**
 * Returns alternating plain text and JSON-escaped secret names. With thousands of references, this is faster than
 * `replaceAll`.
 */
const splitAtReferences = (content: string): string[] => content.split(referencePattern);

/** Replaces each reference in canonical JSON with its value. */
export function resolveReferences(content: string, valueOf: (name: string) => string): string {
  // Cache the serialized values: a content can reference the same secret tens of thousands of times.
  const texts = new Map<string, string>();
  const parts = splitAtReferences(content);
  for (let index = 1; index < parts.length; index += 2) {
    const value = valueOf(unescapeName(parts[index] ?? ''));
    let text = texts.get(value);
    if (text === undefined) texts.set(value, (text = canonicalText(value)));
    parts[index] = text;
  }
  return parts.join('');
}

export interface ReferenceLocation extends Omit<ValueLocation, 'offset'> {
  readonly name: string;
}

/** Yields the location of each reference. Pointers are truncated in the same way as in validation errors. */
export function* locateReferences(content: string): Generator<ReferenceLocation, void> {
  const matches = content.matchAll(referencePattern);
  let match = matches.next().value;
  for (const { pointer, topLevel } of findValues(content, (at) => at === match?.index)) {
    yield { pointer, topLevel, name: unescapeName(match?.[1] ?? '') };
    match = matches.next().value;
    if (!match) return;
  }
}
