// Decides which values `--secrets` stores as secrets. No message in this file may quote a value.
import {
  findPlainPasswords,
  findSecretReferences,
  isJsonArray,
  isJsonObject,
  isSecretOrTemplate,
  type JsonValue,
  type MaybeJson,
  pointerOf,
  scalarToString,
  tokensOf,
  valueAt,
} from '@config-guardian/values';
import type { EnvReference } from '@config-guardian/values/formats';
import { abortCommand } from '../../terminal/command-error';

/** Numbers are list indexes. */
type FieldPath = readonly (string | number)[];

export interface SecretField {
  readonly path: FieldPath;
  readonly text: string;
  /** The reference or template that the config already has in this field. */
  readonly currentReference?: JsonValue;
}

/** In a pattern, `*` stands for any text, and case is ignored. */
function toRegExp(pattern: string): RegExp {
  const parts = pattern.split('*').map((part) => part.replace(/[\\^$.+?()[\]{}|]/g, '\\$&'));
  return new RegExp(`^${parts.join('.*')}$`, 'is');
}

export const parseNamePatterns = (patterns: string): readonly { readonly pattern: string; readonly regExp: RegExp }[] =>
  patterns.split(',').map((each) => ({ pattern: each.trim(), regExp: toRegExp(each.trim()) }));

/**
 * Returns the values in the fields whose names match one of the comma-separated `patterns`, at any depth. `current` is
 * the value that `input` replaces.
 */
export function findSecretFields(input: JsonValue, patterns: string, current: MaybeJson): readonly SecretField[] {
  if (!isJsonObject(input) && !isJsonArray(input))
    abortCommand('failed', '--secrets needs a file with fields. Name its format, such as with --format env.');
  const matchers = parseNamePatterns(patterns);
  const unusedPatterns = new Set(matchers.map(({ pattern }) => pattern));
  const fields: SecretField[] = [];
  const visit = (value: JsonValue, path: FieldPath, isSelected: boolean): void => {
    if (isSecretOrTemplate(value)) return;
    if (isJsonArray(value)) for (const [index, entry] of value.entries()) visit(entry, [...path, index], isSelected);
    else if (isJsonObject(value))
      for (const [name, field] of Object.entries(value)) {
        const matches = matchers.filter(({ regExp }) => regExp.test(name));
        for (const { pattern } of matches) unusedPatterns.delete(pattern);
        visit(field, [...path, name], isSelected || matches.length > 0);
      }
    else if (isSelected && holdsSecret(value)) fields.push(toField(value, path, current));
  };
  visit(input, [], false);
  // A misspelled pattern would otherwise store its password as plain text.
  if (unusedPatterns.size > 0)
    abortCommand(
      'failed',
      `Nothing was changed: no field matches ${[...unusedPatterns].map((each) => `"${each}"`).join(' or ')} in --secrets.`,
    );
  return fields;
}

/** Returns the pointers of the values in `input` that would replace a secret. Entries of lists may have moved, and are skipped. */
function findReplacedSecrets(input: JsonValue, current: MaybeJson, path: FieldPath = []): readonly string[] {
  if (!isJsonObject(input) || !isJsonObject(current) || isSecretOrTemplate(input)) return [];
  return Object.entries(input).flatMap(([name, value]) => {
    const replaced = valueAt(current, [name]) ?? null;
    if (isJsonObject(value) || isJsonArray(value)) return findReplacedSecrets(value, replaced, [...path, name]);
    const replacesSecret = holdsSecret(value) && isSecretOrTemplate(replaced) && hasReferences(replaced);
    return replacesSecret ? [pointerOf([...path, name])] : [];
  });
}

/**
 * Returns the values that look like passwords, or whose fields hold a secret now. `name` is the name of the field or
 * config that `input` is stored in.
 */
export function findPasswordFields(input: JsonValue, name: string, current: MaybeJson): readonly SecretField[] {
  const pointers = new Set([...findPlainPasswords(input, name), ...findReplacedSecrets(input, current)]);
  return [...pointers].map((pointer) => {
    const tokens = tokensOf(pointer) ?? [];
    const path = tokens.map((token, depth) =>
      isJsonArray(valueAt(input, tokens.slice(0, depth))) ? Number(token) : token,
    );
    return toField(valueAt(input, tokens) ?? null, path, current);
  });
}

/** Fails if an expansion has copied one of the secrets into a field that stays plain text. */
export function requireSecretsNotExpanded(fields: readonly SecretField[], references: readonly EnvReference[]): void {
  const isSecret = (name: string): boolean => fields.some(({ path }) => path[0] === name);
  const leak = references.find(({ entry, name }) => isSecret(name) && !isSecret(entry.name));
  if (leak)
    abortCommand(
      'failed',
      `Nothing was changed: --expand would copy ${leak.name} into ${leak.entry.name} as plain text. Name both in --secrets.`,
    );
}

/** A secret cannot be empty, and a switch has nothing to hide. */
const holdsSecret = (scalar: JsonValue): boolean => scalar !== '' && scalar !== null && typeof scalar !== 'boolean';

function toField(value: JsonValue, path: FieldPath, current: MaybeJson): SecretField {
  const text = scalarToString(value) ?? '';
  const tokens = path.map(String);
  const listDepth = path.findIndex((token) => typeof token === 'number');
  if (listDepth < 0) {
    const currentValue = valueAt(current, tokens) ?? null;
    return {
      path,
      text,
      ...(hasReferences(currentValue) && isSecretOrTemplate(currentValue) && { currentReference: currentValue }),
    };
  }
  // Entries may have moved, so the secret at the same index may belong to another one.
  if (hasReferences(valueAt(current, tokens.slice(0, listDepth)) ?? null))
    abortCommand(
      'failed',
      `Nothing was changed: the list that contains ${pointerOf(path)} already has secrets. In the file, write ` +
        '{"$secret": "NAME"} in place of each of them.',
    );
  return { path, text };
}

const hasReferences = (value: JsonValue): boolean => !findSecretReferences(value).next().done;

/** Returns `value` with the replacements, which are listed by their JSON Pointers. */
export function withReplacements(
  value: JsonValue,
  replacements: ReadonlyMap<string, JsonValue>,
  path: FieldPath = [],
): JsonValue {
  if (isJsonArray(value)) return value.map((entry, index) => withReplacements(entry, replacements, [...path, index]));
  if (!isJsonObject(value)) return replacements.get(pointerOf(path)) ?? value;
  return Object.fromEntries(
    Object.entries(value).map(([name, field]) => [name, withReplacements(field, replacements, [...path, name])]),
  );
}
