import type { Activity } from '../../api/activity';
import type { RollbackTarget } from '../activity/rollback-proposal';

/** A likely suspect, with all of its configs. */
export interface SuspectConfigs extends Pick<Activity, 'at'> {
  readonly configs: readonly Pick<Activity['items'][number], 'projectId' | 'key'>[];
}

/**
 * Returns each config to just before its oldest suspect. One time for all configs would discard too much, because a
 * suspect of a restart can be days older than the others. Environments without a failing app stay as they are.
 */
export function toRestoreTargets(
  suspects: readonly SuspectConfigs[],
  failingProjectIds: readonly string[],
): readonly RollbackTarget[] {
  const oldestFirst = suspects.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at));
  return failingProjectIds.flatMap((projectId) => {
    const coveredKeys = new Set<string>();
    return oldestFirst.flatMap(({ at, configs }) => {
      const keys = configs.filter((it) => it.projectId === projectId && !coveredKeys.has(it.key)).map(({ key }) => key);
      for (const key of keys) coveredKeys.add(key);
      return keys.length === 0 ? [] : { projectId, keys, at: new Date(Date.parse(at) - 1).toISOString() };
    });
  });
}
