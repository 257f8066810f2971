import { isJsonArray, isJsonObject, type JsonValue } from '@config-guardian/values';
import type { ConsulMap, ConsulMapping } from './key-map';
import type { KeyRange } from './requests';

/**
 * A mapping owns its keys whether or not they exist, so that a deleted field or config never uncovers the old copy in
 * Consul. A document owns its key. Leaves under `a/` own all keys that start with `a/`, and `a` itself.
 */
export const ownsKey = ({ path, form }: ConsulMapping, key: string): boolean =>
  form === 'leaves' ? key.startsWith(path) || (key.length === path.length - 1 && path.startsWith(key)) : key === path;

/** Returns the mappings that own at least one key in the range. */
export const mappingsIn = (map: ConsulMap, { key, isPrefix }: KeyRange): ConsulMap =>
  map.filter((mapping) => ownsKey(mapping, key) || (isPrefix && mapping.path.startsWith(key)));

/** How many of the possible keys in the range the map owns. */
export function ownershipOf(map: ConsulMap, range: KeyRange): 'all' | 'some' | 'none' {
  const mappings = mappingsIn(map, range);
  if (mappings.length === 0) return 'none';
  const isCovered = mappings.some(({ path, form }) => form === 'leaves' && range.key.startsWith(path));
  return isCovered || !range.isPrefix ? 'all' : 'some';
}

/** Returns the keys that the operations of a `/v1/txn` body read or write. */
export function rangesOfTransaction(operations: JsonValue): readonly KeyRange[] {
  return (isJsonArray(operations) ? operations : []).flatMap((operation) => {
    const parts = fieldsNamed([operation], 'kv').filter(isJsonObject);
    const isPrefix = fieldsNamed(parts, 'verb').some((verb) => verb === 'get-tree' || verb === 'delete-tree');
    const keys = fieldsNamed(parts, 'key').filter((key) => typeof key === 'string');
    // A tree operation without a key covers everything.
    return (keys.length === 0 && isPrefix ? [''] : keys).map((key) => ({ key, isPrefix }));
  });
}

/** Consul matches field names in any case, and merges the fields that match. */
const fieldsNamed = (values: readonly JsonValue[], name: string): readonly JsonValue[] =>
  values
    .flatMap((value) => Object.entries(isJsonObject(value) ? value : {}))
    .filter(([field]) => field.toLowerCase() === name)
    .map(([, child]) => child);
