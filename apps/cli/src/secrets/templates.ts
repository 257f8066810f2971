import { findSecretReferences, referencedSecretName, templateText } from '@config-guardian/values';
import type { MaybeJson } from '@config-guardian/values';

/** Whether the value is an object that services receive as a string. */
export const isSecretOrTemplate = (value: MaybeJson): boolean =>
  referencedSecretName(value) !== undefined || templateText(value) !== undefined;

/** Returns the secrets that a text would use if it were a template. */
export const placeholderNames = (text: string): readonly string[] =>
  [...findSecretReferences({ $template: text })].map(({ name }) => name);

/** Returns a hint if plain text has a placeholder. Text never becomes a template because of its content. */
export function describePlainPlaceholder(value: MaybeJson, remedy: string): readonly string[] {
  const [name] = typeof value === 'string' ? placeholderNames(value) : [];
  if (name === undefined) return [];
  return [
    `The text is not a template, so services get {{secret ${name}}} as it is written. To insert the secret, ${remedy}`,
  ];
}
