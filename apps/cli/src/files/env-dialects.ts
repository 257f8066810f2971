import { isJsonObject, type JsonValue } from '@config-guardian/values';
import { quotePortably, toEnvVariables } from './env-variables';
import { FormatError } from './file-format';

/** No quoting suits all readers of .env files, so a dialect names the reader. `env` suits as many as possible. */
export type EnvDialect = 'env' | 'sh' | 'dotenv' | 'docker';

/** Docker rejects the whole file if a line, including its line feed, is longer. */
const maxDockerLineBytes = 65_536;

const isShellName = (name: string): boolean => !/[.-]/.test(name);

/** python-dotenv expands `${NAME}` and unescapes a double backslash, even in single quotes. */
const isChangedByPython = (text: string): boolean => /\$\{|\\\\/.test(text);

const quoteForShell = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;

/**
 * python-dotenv has no escape for `${`, and takes a final backslash as escaping the quote. The default value of a
 * variable without a name, `${:-DEFAULT}`, avoids both.
 */
function quoteForPython(text: string): string {
  const escaped = text
    .replace(/["\\]/g, '\\$&')
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r')
    .replaceAll('${', () => '${:-$}{');
  return `"${escaped}${text.endsWith('\\') ? '${:-}' : ''}"`;
}

const quoters: Readonly<Record<EnvDialect, (text: string, name: string) => string>> = {
  // Other readers do not understand the shell's quoting. Empty quotes after each line break keep them from parsing the
  // rest of the value as more variables, which would bypass the check for unsafe variables.
  env: (text) => quotePortably(text) ?? quoteForShell(text).replace(/[\n\r\u2028\u2029]/g, "$&''"),
  sh: (text) => quotePortably(text) ?? quoteForShell(text),
  dotenv: (text) => (isChangedByPython(text) ? undefined : quotePortably(text)) ?? quoteForPython(text),
  docker(text, name) {
    if (/\n|\r$/.test(text)) throw new FormatError(`/${name} contains a line break, which Docker cannot read.`);
    if (Buffer.byteLength(`${name}=${text}\n`) > maxDockerLineBytes)
      throw new FormatError(`/${name} is too long for Docker, which reads lines of up to 64 KiB.`);
    return text;
  },
};

/**
 * Writes the fields that can be variables, and warns about the others. Throws if the reader cannot get a value, because
 * a service must not lose a variable that it had. Messages name fields, never values.
 */
export function envText(value: JsonValue, dialect: EnvDialect, warn: (message: string) => void): string {
  if (!isJsonObject(value)) throw new FormatError('Only an object can be written as NAME=value.');
  const { texts, invalidNames } = toEnvVariables(value);
  const report = (message: string, names: readonly string[]): void => {
    if (names.length > 0) warn(`${message}: ${names.map((name) => `/${name}`).join(', ')}.`);
  };
  const namesWhere = (matches: (text: string, name: string) => boolean): readonly string[] =>
    Object.entries(texts).flatMap(([name, text]) => (matches(text, name) ? [name] : []));
  const nonShellNames = namesWhere((_, name) => !isShellName(name));
  report('Skipped fields because their names are invalid', [
    ...invalidNames,
    ...(dialect === 'sh' ? nonShellNames : []),
  ]);
  if (dialect === 'env') {
    const reportDifference = (problem: string, names: readonly string[]): void =>
      report(`${problem} (append :sh, :dotenv or :docker to the path to name the reader)`, names);
    reportDifference('A shell fails on these names', nonShellNames);
    reportDifference(
      'Only a shell reads these values correctly',
      namesWhere((text) => quotePortably(text) === undefined),
    );
    reportDifference('python-dotenv may change these values', namesWhere(isChangedByPython));
    reportDifference(
      'Docker keeps the quotes around these values',
      namesWhere((text) => quotePortably(text) !== text),
    );
  }
  return Object.entries(texts)
    .filter(([name]) => dialect !== 'sh' || isShellName(name))
    .map(([name, text]) => {
      if (text.includes('\0')) throw new FormatError(`/${name} contains a NUL character, which no variable can hold.`);
      return `${name}=${quoters[dialect](text, name)}\n`;
    })
    .join('');
}
