// Messages about the secret references that a config keeps when a .env or .properties file replaces it.
import { type JsonValue, formatConfigPath, pointerOf } from '@config-guardian/values';
import { fieldsWithReferences } from '@config-guardian/values/formats';
import type { ConfigPath } from '../../api/config-path';
import { quoteForShell } from '../../terminal/shell-quoting';

export const keepSecretsAdvice =
  'To keep the secrets, delete their lines from the file. For a password that has changed, run: cg secret set NAME';

/** `value` is the file's content with the kept fields. */
export function describeKeptReferences(
  { key, tokens }: ConfigPath,
  value: JsonValue,
  targetFlags: string,
): readonly string[] {
  const names = fieldsWithReferences(value);
  if (names[0] === undefined) return [];
  const example = quoteForShell(formatConfigPath(key, pointerOf([...tokens, names[0]])));
  return [
    `${key} keeps ${names.join(', ')}, because the file cannot hold secret references. ` +
      `To remove one, run: cg unset ${example}${targetFlags}`,
  ];
}
