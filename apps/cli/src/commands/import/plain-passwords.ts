import { appendToken, isJsonArray, isJsonObject, scalarToString, isSecretOrTemplate } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { ImportedConfig, ImportNote } from './import-result';

/** Matches the end of a name, so that `password-encoder` and `token-uri` do not count. */
const secretName =
  /(?:pass(?:word|wd|phrase)|(?:^|[^a-z])(?:pass|pwd)|secret|token|credentials?|(?:api|access|secret|private|encrypt|encryption|signing)[-_. ]?key)$/i;
/** Empty values, switches and placeholders without a default, such as `${DB_PASSWORD}`. */
const harmlessValue = /^(?:|true|false|null|[|>][-+]?|[{[]|\$\{[^:}]*:?\}|\$\w+|\{\{.*\}\})$/i;
/** A private key, a URL with a password, or a password parameter in a connection string. */
const embeddedSecret =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----|:\/\/[^\s/:@]*:[^\s/@$][^\s/@]*@|[?&;](?:password|pwd)=[^\s&;$]/i;
/** `name = value`, `"name": "value"` or `<name>value`, in a text. */
const assignment = /(?<![\w.-])([\w.-]+)["']?[ \t]*[:=>][ \t]*["']?(\$\{[^}\n]*\}|\{\{[^}\n]*\}\}|[^\s"'<,;]*)/g;

const isPassword = (name: string, text: string): boolean => secretName.test(name) && !harmlessValue.test(text);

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
      [...text.matchAll(assignment)].some(([, field = '', assigned = '']) => isPassword(field, assigned));
    if (isPassword(name, text) || embeddedSecret.test(text) || hasAssignment()) yield pointer;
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
