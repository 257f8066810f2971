// Finds new values that should be secrets, or that only look like them.
import type { JsonValue } from '../json/json-value';
import { scalarToString } from '../json/scalar-text';
import { isSecretOrTemplate, placeholderNames } from '../json/secret-references';
import { findAdditions, type NewValue } from './additions';
import type { ContentWrite } from './content-write';
import { isPasswordLabel, looksLikePassword, mayHoldPassword } from './password-patterns';
import {
  capWarnings,
  createWarning,
  formatConfigPath,
  maxWarningsPerCode,
  type Warning,
  type WarningCode,
} from './warning';

/** Spring Cloud Config Server decrypts such values. A client can do so too, so only new ones are a risk. */
const isCipher = ({ text }: NewValue): boolean => text.startsWith('{cipher}');

function addsPlaceholder({ text, previous }: NewValue): boolean {
  if (!text.includes('{{secret')) return false;
  const knownNames = new Set(typeof previous === 'string' ? placeholderNames(previous) : []);
  return placeholderNames(text).some((name) => !knownNames.has(name));
}

/** A replaced secret, an unresolved reference, a `{cipher}` value and a placeholder have more specific warnings. */
const isPlainPassword = (value: NewValue): boolean =>
  looksLikePassword(value.name, value.text) &&
  value.name !== '$secret' &&
  !isSecretOrTemplate(value.previous) &&
  !isCipher(value) &&
  !addsPlaceholder(value);

const isCapitalizedName = ({ name, text }: NewValue): boolean =>
  /^[A-Z][a-z]+$/.test(text) && text.toLowerCase() === name;

/** `"password": "Password"` is a weak password, unless other labels show that the content is a translation file. */
function selectPlainPasswords(values: readonly NewValue[]): readonly NewValue[] {
  const hasLabels = values.some(({ name, text }) => isPasswordLabel(name, text));
  return values.filter((value) => isPlainPassword(value) && !(hasLabels && isCapitalizedName(value)));
}

/** Returns the pointers of all plain passwords in a value. `name` is its field's name, or the key of its config. */
export function findPlainPasswords(value: JsonValue, name: string): readonly string[] {
  const { values } = findAdditions({ projectId: '', key: name, before: undefined, after: value });
  return selectPlainPasswords(values).map(({ pointer }) => pointer);
}

function heldPassword({ name, previous }: NewValue): boolean {
  const previousText = previous === undefined ? undefined : scalarToString(previous);
  return previousText !== undefined && looksLikePassword(name, previousText);
}

const placeholderMessage =
  'is not a template, so services get its {{secret NAME}} as it is written. ' +
  'To insert the secret, write the value as {"$template": "..."}.';
const cipherMessage = 'is a {cipher} value, which services get still encrypted. Use a secret instead.';
const passwordMessage =
  'looks like a password in plain text, which all project members can read and the history keeps. ' +
  'Use a secret instead.';

/** Tests canonical JSON without parsing it. If this is false, `findValueRisks` finds nothing. */
export const mayHaveValueRisks = (key: string, content: string): boolean =>
  content.includes('{{secret') || content.includes('{cipher}') || mayHoldPassword(key, content);

/**
 * A password is a risk when a field first holds one, and after that a hint. `isStored` says that the new values are
 * already stored elsewhere, so that their passwords are only hints too.
 */
export function findValueRisks(write: ContentWrite, { isStored = false } = {}): readonly Warning[] {
  const { projectId, key } = write;
  const describe = (code: WarningCode, found: readonly NewValue[], message: string): readonly Warning[] =>
    found
      .slice(0, maxWarningsPerCode)
      .map(({ pointer }) =>
        createWarning(code, { projectId, key, pointer }, `${formatConfigPath(key, pointer)} ${message}`),
      );
  const { values } = findAdditions(write);
  const passwords = selectPlainPasswords(values);
  const firstPasswords = passwords.filter((value) => !isStored && !heldPassword(value));
  const laterPasswords = passwords.filter((value) => isStored || heldPassword(value));
  return capWarnings([
    ...describe('placeholder-unresolved', values.filter(addsPlaceholder), placeholderMessage),
    ...describe('cipher-unresolved', values.filter(isCipher), cipherMessage),
    ...describe('plain-password', firstPasswords, passwordMessage),
    ...describe('plain-password', laterPasswords, passwordMessage).map(toHint),
  ]);
}

const toHint = (warning: Warning): Warning => ({ ...warning, level: 'hint' });
