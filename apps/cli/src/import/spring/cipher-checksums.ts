// A config has only the name of its secret, so its file stays the same when the {cipher} value changes.
import { jsonText } from '@config-guardian/values';
import { checksumOf } from '../write-folder';
import type { EncryptedValue } from './convert-repository';

export const ciphersName = 'ciphers';

const formatLine = ({ secretName, property }: EncryptedValue): string =>
  `${checksumOf(Buffer.from(jsonText(property.value)))}  ${secretName}`;

export const formatCiphers = (values: readonly EncryptedValue[]): string =>
  values.map((value) => `${formatLine(value)}\n`).join('');

/** Returns the names of the secrets whose {cipher} values are new or have changed since `earlier` was written. */
export function compareCiphers(
  earlier: string,
  values: readonly EncryptedValue[],
): { readonly created: readonly string[]; readonly changed: readonly string[] } {
  const lines = new Map(earlier.split(/\r?\n/).map((line) => [line.split('  ')[1], line]));
  const differing = values.filter((value) => lines.get(value.secretName) !== formatLine(value));
  const names = differing.map(({ secretName }) => secretName);
  return { created: names.filter((name) => !lines.has(name)), changed: names.filter((name) => lines.has(name)) };
}
