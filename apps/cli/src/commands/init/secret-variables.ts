// Decides which variables become secrets. The server's rule refuses writes, so it avoids false alarms. Here a false
// alarm only hides a value, while a miss stays in the history, so this rule is much broader.
import { findPlainPasswords } from '@config-guardian/values';
import { abortCommand } from '../../terminal/command-error';
import { parseNamePatterns } from '../secrets/secret-fields';
import type { EnvFile } from './env-files';

export interface SecretOptions {
  readonly secrets?: string;
  readonly plain?: string;
}

/** These patterns match a name in lower case, with spaces between its words. */
const secretWord =
  /secret|passw|passphrase|passcode|token|credential|webhook|conn(?:ection)? ?str|(?:keys?|(?<!by)pass|pwd|dsn|salt)\b|\b(?:pw|pin|creds|pepper|seed|signature|private|license|auth$|authorization$)\b/;
/** A setting about a secret, such as `PASSWORD_MIN_LENGTH` or `TLS_KEY_FILE`. */
const settingName =
  /^(?:max|min) (?!io )| (?:length|size|ttl|timeout|lifetime|expiry|expiration|expires in|seconds|minutes|hours|days|rounds|algorithm|file|path|dir|name|prefix|enabled)$/;

const switchValue = /^(?:|true|false|yes|no|on|off|none|null|[01])$/i;
/** `user:password@host` with any characters in the password, Oracle's `user/password@host`, or `https://token@host`. */
const loginInUrl = /:(?!\/\/)\S{1,500}@|^\w+\/\w+@[a-z]|https?:\/\/[^\s/]{1,500}@/;
/** A credential in a query, a connection string, JSON, a header or a program's options. */
const embeddedCredential =
  /(?:key|secret|token|pass(?:word|wd)?|pwd|\bsig|signature|authorization)["']? ?[=:]|\bbearer /i;
/** A UUID, or at least 96 bits in hexadecimal. */
const hexadecimalId = /[\da-f]{24}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/i;
/** Words and host names seldom switch between letters and digits, or to a capital within a word. */
const characterSwitch = /[a-z](?=[A-Z\d])|[A-Z](?=\d)|\d(?=[A-Za-z])/g;
const randomText = { switches: 5, withinLength: 20 } as const;

/** A shorter password, such as `postgres`, may occur in another value by chance. */
const minCopiedLength = 12;

export function hasSecretName(name: string): boolean {
  const words = name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[^a-z]+/gi, ' ')
    .trim()
    .toLowerCase();
  return secretWord.test(words) && !settingName.test(words);
}

function hasDenseSwitches(text: string): boolean {
  const offsets = Array.from(text.matchAll(characterSwitch), ({ index }) => index);
  return offsets.some(
    (first, position) => (offsets[position + randomText.switches - 1] ?? Infinity) - first < randomText.withinLength,
  );
}

const looksRandom = (text: string): boolean => hexadecimalId.test(text) || text.split(/[\s.,]/).some(hasDenseSwitches);

export function looksSecret(name: string, text: string): boolean {
  if (switchValue.test(text)) return false;
  const isRefusedAsPlainText = findPlainPasswords(text, name).length > 0;
  const holdsCredential = loginInUrl.test(text) || embeddedCredential.test(text) || looksRandom(text);
  return isRefusedAsPlainText || hasSecretName(name) || holdsCredential;
}

/** Fails on a pattern without a match, because a misspelled one would leave its variable readable. */
function selectNames(names: readonly string[], flag: string, patterns: string | undefined): readonly string[] {
  if (patterns === undefined) return [];
  return parseNamePatterns(patterns).flatMap(({ pattern, regExp }) => {
    const matches = names.filter((name) => regExp.test(name));
    if (matches.length === 0) abortCommand('failed', `No variable matches "${pattern}" in ${flag}.`);
    return matches;
  });
}

/** Returns the variables that contain the value of `secretName`, such as a URL that was built from a password. */
function findCopies({ variables, expanded }: EnvFile, secretName: string): readonly string[] {
  const secret = Object.hasOwn(variables, secretName) ? (variables[secretName] ?? '') : '';
  if (switchValue.test(secret)) return [];
  const expansions = expanded.filter(({ name }) => name === secretName).map(({ entry }) => entry.name);
  if (secret.length < minCopiedLength) return expansions;
  return [...expansions, ...Object.keys(variables).filter((name) => variables[name]?.includes(secret))];
}

/**
 * A variable that is a secret in one environment is one in all, so that they share one layout. `storedNames` are the
 * variables that the project already has secrets for.
 */
export function chooseSecretNames(
  files: readonly EnvFile[],
  storedNames: readonly string[],
  options: SecretOptions,
): ReadonlySet<string> {
  const entries = files.flatMap(({ variables }) => Object.entries(variables));
  const names = [...new Set(entries.map(([name]) => name))];
  const plainNames = new Set(selectNames(names, '--plain', options.plain));
  const detected = entries.filter(([name, text]) => looksSecret(name, text)).map(([name]) => name);
  const secretNames = new Set([
    ...selectNames(names, '--secrets', options.secrets),
    ...[...storedNames, ...detected].filter((name) => !plainNames.has(name)),
  ]);
  // The loop also visits the names that it adds, and so finds copies of copies.
  for (const secretName of secretNames)
    for (const copy of files.flatMap((file) => findCopies(file, secretName)))
      if (!plainNames.has(copy)) secretNames.add(copy);
  return secretNames;
}
