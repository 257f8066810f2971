import { getOwnField, isJsonArray, isJsonObject, jsonText, type JsonValue } from '@config-guardian/values';
import { FormatError } from '../../../files/file-format';
import { jsonFile } from '../../../files/json-file';
import { decodeBase64 } from '../export-file';

export interface ConsulPair {
  readonly key: string;
  readonly value: Buffer;
  /** In decimal, because it has 64 bits. */
  readonly flags: string;
  /** Whether the key is a lock or belongs to a semaphore. */
  readonly isLock: boolean;
}

/** The flags with which Consul's clients mark locks and semaphores. An export does not include sessions. */
const lockFlags: ReadonlySet<string> = new Set(['3304740253564472344', '16210313421097356768']);

/** Parses the output of `consul kv export` or of `GET /v1/kv/?recurse`. Throws `FormatError`, without quoting values. */
export function parseConsulExport(text: string): readonly ConsulPair[] {
  const entries = jsonFile.read(text);
  if (!isJsonArray(entries))
    throw new FormatError(
      'Expected the output of consul kv export: a JSON array of entries with key, flags and value.',
      1,
    );
  const keys = new Set<string>();
  return entries.map((entry, position) => {
    const fail = (field: string, problem: string): never => {
      throw new FormatError(`Entry ${position + 1} ${problem}`, jsonFile.indexLines(text)([String(position), field]));
    };
    if (!isJsonObject(entry)) return fail('', 'must be an object with key, flags and value.');
    const fieldOf = (name: string): JsonValue | undefined =>
      Object.hasOwn(entry, name) ? getOwnField(entry, name) : getOwnField(entry, name.toLowerCase());
    const [key, encoded, flags] = [fieldOf('Key'), fieldOf('Value'), jsonText(fieldOf('Flags') ?? 0)];
    if (typeof key !== 'string' || key === '') return fail('key', 'needs a key that is a non-empty string.');
    if (keys.has(key)) return fail('key', `repeats the key ${key}. Remove one of the two.`);
    keys.add(key);
    if (!/^\d+$/.test(flags)) return fail('flags', `(${key}) has flags that are not an unsigned integer.`);
    if (encoded === undefined) return fail('value', `(${key}) has no value. For an empty one, write "value": "".`);
    const value = typeof encoded === 'string' || encoded === null ? decodeBase64(encoded ?? '') : undefined;
    if (!value) return fail('value', `(${key}) has a value that is not Base64, as consul kv export writes it.`);
    return { key, value, flags, isLock: lockFlags.has(flags) || Boolean(fieldOf('Session')) };
  });
}
