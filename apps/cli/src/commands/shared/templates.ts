import {
  appendToken,
  findSecretReferences,
  isJsonArray,
  isJsonObject,
  referencedSecretName,
  templateText,
  valueAt,
} from '@config-guardian/values';
import type { MaybeJson } from '@config-guardian/values';

/** Whether the value is an object that services receive as a string. */
export const isSecretOrTemplate = (value: MaybeJson): boolean =>
  referencedSecretName(value) !== undefined || templateText(value) !== undefined;

/** Returns the secrets that a text would use if it were a template. */
export const placeholderNames = (text: string): readonly string[] =>
  [...findSecretReferences({ $template: text })].map(({ name }) => name);

/** Finds the placeholders in plain strings, except those that the `previous` value had as plain text at the same path. */
function* findPlainPlaceholders(
  value: MaybeJson,
  previous: MaybeJson,
  pointer = '',
): Generator<{ readonly pointer: string; readonly name: string }, void> {
  if (typeof value === 'string') {
    const knownNames = typeof previous === 'string' ? placeholderNames(previous) : [];
    for (const name of placeholderNames(value)) if (!knownNames.includes(name)) yield { pointer, name };
  } else if (isJsonArray(value) || (isJsonObject(value) && !isSecretOrTemplate(value)))
    for (const token of Object.keys(value)) {
      const previousChild = previous === undefined ? undefined : valueAt(previous, [token]);
      yield* findPlainPlaceholders(valueAt(value, [token]), previousChild, appendToken(pointer, token));
    }
}

const fieldRemedy =
  'write the value as {"$template": "..."} in JSON, YAML or TOML, or store the whole file as a text template.';

/**
 * Returns a hint if plain text has a new placeholder. Text never becomes a template because of its content.
 * `textRemedy` applies if the whole value is that text.
 */
export function describePlainPlaceholder(
  value: MaybeJson,
  textRemedy: string,
  previous?: MaybeJson,
): readonly string[] {
  const [found] = findPlainPlaceholders(value, previous);
  if (!found) return [];
  const [subject, remedy] = found.pointer === '' ? ['The text', textRemedy] : [found.pointer, fieldRemedy];
  return [
    `${subject} is not a template, so services get {{secret ${found.name}}} as it is written. To insert the secret, ${remedy}`,
  ];
}
