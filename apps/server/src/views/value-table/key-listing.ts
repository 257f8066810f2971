import type { Deadline } from '../../common/deadline';
import { TimeSlicer } from '../../common/time-slicer';
import { type ConfigMatcher, ConfigSearch } from '../../content/configs/search/config-search';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import { type SortedKeys, sortNaturally } from './natural-keys';
import type { ValueFolderDto, ValuesQuery } from './value-table.dto';

export interface KeyListing {
  /** The matching keys: an exact match first, then in natural order. */
  readonly keysAfter: SortedKeys;
  readonly total: number;
  readonly folderOf: (key: string) => ValueFolderDto | undefined;
}

class EveryConfig implements ConfigMatcher {
  effort = 0;

  matches(): boolean {
    this.effort += 32;
    return true;
  }
}

/** Finds the matching keys of several projects, and groups them into folders. */
export async function listKeys(
  state: () => StateView,
  projectIds: readonly string[],
  { key: onlyKey, q = '', prefix = '' }: ValuesQuery,
  deadline: Deadline,
): Promise<KeyListing> {
  const isExactMatch = (key: string): boolean => key.length === q.length && key.toLowerCase() === q.toLowerCase();
  // An exact match leaves its folder, because the rows of a folder must be adjacent.
  const folderPrefixOf = (key: string): string =>
    isExactMatch(key) ? '' : key.slice(0, key.indexOf('.', prefix.length) + 1);
  const keys = new Set<string>();
  const counts = new Map<string, number>();
  const slicer = new TimeSlicer();
  for (const projectId of projectIds) {
    if (onlyKey !== undefined) {
      if (state().of(configs).get(projectId, onlyKey)) keys.add(onlyKey);
      continue;
    }
    const search = new ConfigSearch(state, { q }, Infinity, deadline, q === '' ? new EveryConfig() : undefined);
    await search.scan({ projectId, prefix, after: undefined });
    for (const { key } of search.results) {
      if (slicer.isOver) await slicer.next();
      if (keys.has(key)) continue;
      keys.add(key);
      const folder = folderPrefixOf(key);
      if (folder !== '') counts.set(folder, (counts.get(folder) ?? 0) + 1);
    }
  }
  return {
    keysAfter: await sortNaturally(keys, isExactMatch),
    total: keys.size,
    folderOf: (key) => {
      const count = counts.get(folderPrefixOf(key)) ?? 0;
      return count > 1 && count < keys.size ? { prefix: folderPrefixOf(key), count } : undefined;
    },
  };
}
