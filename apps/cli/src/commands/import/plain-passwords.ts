import {
  appendToken,
  isJsonArray,
  isJsonObject,
  isSecretOrTemplate,
  type JsonValue,
  looksLikePassword,
  scalarToString,
} from '@config-guardian/values';
import type { ImportedConfig, ImportNote } from './import-result';

/** `name = value`, `"name": "value"` or `<name>value`, in a text. */
const assignment = /(?<![\w.-])([\w.-]+)["']?[ \t]*[:=>][ \t]*["']?(\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|[^\s"'<,;]*)/g;

/** Yields the JSON Pointers of values that look like passwords, judging by their names and by well-known syntax. */
export function* findPlainPasswords(value: JsonValue, name: string, pointer = ''): Generator<string, void> {
  if (isSecretOrTemplate(value)) return;
  if (isJsonArray(value))
    for (const [index, item] of value.entries()) yield* findPlainPasswords(item, name, `${pointer}/${index}`);
  else if (isJsonObject(value))
    for (const [field, child] of Object.entries(value))
      yield* findPlainPasswords(child, field, appendToken(pointer, field));
  else {
    const text = scalarToString(value) ?? '';
    const hasAssignment = (): boolean =>
      [...text.matchAll(assignment)].some(([, field = '', assigned = '']) => looksLikePassword(field, assigned));
    if (looksLikePassword(name, text) || hasAssignment()) yield pointer;
  }
}

export const warnAboutPlainPasswords = (configs: readonly ImportedConfig[]): readonly ImportNote[] =>
  configs.flatMap(({ key, content }) =>
    [...findPlainPasswords(content, key)].map((pointer) => ({
      kind: 'warning' as const,
      subject: pointer === '' ? key : `${key}#${pointer}`,
      message:
        'Looks like a password in plain text. Replace it with a secret (cg secret --help) before you commit or apply ' +
        'the folder, because history keeps every value.',
    })),
  );
