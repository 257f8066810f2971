// Decides which configs the restore of the last good values changes. window.rules.ts defines the terms.
import { findLastGoodIndexes } from './last-good.rules';
import { type HealthWindow, isBlamed, isOngoing } from './window.rules';

/** A failure without suspects began with the last good values, so restoring them would not end it. */
export const findRestorableApps = ({ closedAt, apps }: HealthWindow): readonly string[] =>
  apps.filter(({ failures }) => closedAt === null && failures.filter(isOngoing).some(isBlamed)).map(({ app }) => app);

/**
 * Returns the log index to which each config must return. If the apps disagree about a config, the oldest index
 * counts, because the newer value is a suspect in one of them.
 */
export function findRestoreIndexes(
  window: HealthWindow,
  apps = findRestorableApps(window),
): ReadonlyMap<string, number> {
  const indexes = new Map<string, number>();
  for (const app of apps)
    for (const [key, index] of findLastGoodIndexes(window, app))
      indexes.set(key, Math.min(index, indexes.get(key) ?? index));
  return indexes;
}
