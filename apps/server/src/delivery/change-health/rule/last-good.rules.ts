import { type HealthWindow, isOngoing } from './window.rules';

/** Returns the log index as of which each config has its last good value, for those that may differ from it now. */
export function findLastGoodIndexes(window: HealthWindow, app: string): ReadonlyMap<string, number> {
  const untested = window.lastGood?.find((other) => other.app === app)?.untested ?? [];
  const failures = window.apps.find((other) => other.app === app)?.failures.filter(isOngoing) ?? [];
  const isSuspect = (index: number): boolean => failures.some(({ suspects }) => suspects.includes(index));
  // A change that no process uses yet is not part of the failure, and stays.
  const inUse = untested.filter(({ index, isPending }) => !isPending || isSuspect(index));
  const keys = new Set(inUse.flatMap((change) => change.keys));
  const indexes = new Map<string, number>();
  for (const change of untested)
    for (const key of change.keys) if (keys.has(key) && !indexes.has(key)) indexes.set(key, change.index - 1);
  return indexes;
}
