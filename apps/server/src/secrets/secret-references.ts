import { canonicalText } from '@config-guardian/values';
import type { ValuePlace } from '../common/json/shortened-pointers';
import { findValues } from '../common/json/shortened-pointers';

/**
 * `{"$secret": "name"}` in canonical text. These characters cannot stand inside a text of JSON, where the quotes would have
 * backslashes.
 */
const reference = /\{"\$secret":"((?:[^"\\]|\\.){1,1000})"\}/g;

const nameIn = (written: string): string => (written.includes('\\') ? (JSON.parse(`"${written}"`) as string) : written);

export const mayRefer = (content: string): boolean => content.includes('{"$secret":"');

/** The names that a content refers to, each once. */
export function secretsIn(content: string): readonly string[] {
  if (!mayRefer(content)) return [];
  return [...new Set(referencesIn(content))].sort();
}

/** The name of every reference, repeats included. */
export function* referencesIn(content: string): Generator<string, void> {
  for (const [, written = ''] of content.matchAll(reference)) yield nameIn(written);
}

/** The canonical text with a value in the place of each reference. */
export function withValues(content: string, valueOf: (name: string) => string): string {
  // A content can refer to the same secret tens of thousands of times.
  const texts = new Map<string, string>();
  return content.replaceAll(reference, (_whole, written: string) => {
    const value = valueOf(nameIn(written));
    const text = texts.get(value) ?? canonicalText(value);
    texts.set(value, text);
    return text;
  });
}

export interface ReferencePlace extends Omit<ValuePlace, 'at'> {
  readonly name: string;
}

/** Where the references of a content are. Pointers are shortened the same way as those of validation errors. */
export function* placesOfSecrets(content: string): Generator<ReferencePlace, void> {
  const matches = content.matchAll(reference);
  let match = matches.next().value;
  for (const { pointer, topLevel } of findValues(content, (at) => at === match?.index)) {
    yield { pointer, topLevel, name: nameIn(match?.[1] ?? '') };
    match = matches.next().value;
    if (!match) return;
  }
}
