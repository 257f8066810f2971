import {
  isSecretOrTemplate,
  type JsonValue,
  pointerOf,
  referencedSecretName,
  secretReplacingPlaintext,
  templateText,
} from '@config-guardian/values';
import type { Change } from './json-changes';
import { itemsOf, fieldsOf, type JsonNode, parseJson, type Path } from './json-tree';
import { referenceSuffix } from './pointer-labels';

/**
 * Matches `{"$secret": "name"}` and `{"$template": "text"}` in JSON text. It cannot match inside a string, where the
 * quotes are escaped.
 */
const referencePattern = /\{\s*"\$(secret(?!"\s*:\s*"")|template)"\s*:\s*("[^"\\]*(?:\\.[^"\\]*)*")\s*\}/g;

export const referenceTo = (name: string): string => JSON.stringify({ $secret: name });

/** Converts only a scalar or an object with one field, because the form checks every node of a large document. */
function shallowValueOf(json: JsonNode | undefined): JsonValue | undefined {
  const [field, ...others] = json ? fieldsOf(json) : [];
  if (!field) return json?.node.value as JsonValue | undefined;
  return others.length === 0 ? { [field.name]: (field.node.value ?? null) as JsonValue } : undefined;
}

export const referencedSecret = (json: JsonNode): string | undefined => referencedSecretName(shallowValueOf(json));

export const templateIn = (json: JsonNode): string | undefined => templateText(shallowValueOf(json));

/** Whether the value is a secret reference or a template, in whose place services receive a string. */
export const resolvesToString = (json: JsonNode): boolean => isSecretOrTemplate(shallowValueOf(json));

/** Whether a JSON text may contain a secret reference or a template. */
export const mayUseSecrets = (text: string): boolean => /"\$(?:secret|template)"/.test(text);

function* referencePointers(json: JsonNode, path: Path, isPlainData: boolean): Generator<string> {
  if (isSecretOrTemplate(shallowValueOf(json), isPlainData)) yield pointerOf(path);
  else {
    for (const [index, item] of itemsOf(json).entries()) yield* referencePointers(item, [...path, index], isPlainData);
    for (const field of fieldsOf(json)) yield* referencePointers(field, [...path, field.name], isPlainData);
  }
}

/** The pointers of the references and templates in a JSON text. */
export function findSecretPointers(text: string, isPlainData = false): ReadonlySet<string> {
  const { root } = mayUseSecrets(text) ? parseJson(text) : {};
  return new Set(root && referencePointers(root, [], isPlainData));
}

/** Replaces each reference and template with a placeholder string, since services receive a string there. */
export const withSecretPlaceholders = (text: string, isPlainData = false): string =>
  text.replaceAll(referencePattern, (source, kind: string, value: string) =>
    isPlainData && kind === 'template' ? source : value,
  );

/** Shows references as `secret "db"` and templates as `template "text"`. The result is not valid JSON. */
export const formatSecretReferences = (text: string, isPlainData = false): string =>
  text.replaceAll(referencePattern, (source, kind: string, value: string) =>
    isPlainData && kind === 'template' ? source : `${kind} ${value}`,
  );

/** Formats the references in a change for display, including a switch from one secret to another. */
export function formatSecretChange<Item extends Change>(
  { pointer, before, after, ...others }: Item,
  isPlainData = false,
) {
  const suffix = before !== undefined && after !== undefined ? referenceSuffix.exec(pointer)?.[1] : undefined;
  const kind = isPlainData && suffix === 'template' ? undefined : suffix;
  const format = (text: string | undefined): string | undefined =>
    text === undefined ? undefined : kind ? `${kind} ${text}` : formatSecretReferences(text, isPlainData);
  return {
    ...others,
    pointer: kind ? pointer.replace(referenceSuffix, '') : pointer,
    before: format(before),
    after: format(after),
  };
}

/** The pointers at which a secret replaces a plaintext string, which remains in the history. */
export const findReplacedPlaintext = (changes: readonly Change[]): readonly string[] =>
  changes.flatMap(({ pointer, before = '', after = '' }) => {
    const read = (text: string): JsonValue | undefined => shallowValueOf(parseJson(text).root);
    return mayUseSecrets(after) && secretReplacingPlaintext(read(before), read(after)) ? pointer : [];
  });
