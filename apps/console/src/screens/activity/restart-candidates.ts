import type { Activity } from '../../api/activity';

type Config = Activity['items'][number];

/** Whether its health shows that an app reads it only at startup, or is still too young to show that. */
const hintsAtRestart = ({ health }: Activity): boolean =>
  health?.state === 'watching' ||
  (health?.apps.some(({ reason, restartedAt }) => reason === 'not-read' || restartedAt !== undefined) ?? false);

/**
 * Returns the configs that may wait for a restart, by the index of their latest change. Takes the changes newest first.
 * A feed of many projects polls only those in which a change hints at a restart.
 */
export function findRestartCandidates(
  changes: readonly Activity[],
  { isSingleProject }: { readonly isSingleProject: boolean },
): ReadonlyMap<number, readonly Config[]> {
  const places = changes
    .filter((change) => isSingleProject || hintsAtRestart(change))
    .flatMap((change) => change.places);
  const polledIds = new Set(places.map(({ projectId }) => projectId));
  const idOf = ({ projectId, key }: Config): string => `${projectId} ${key}`;
  const latestIndexes = new Map(
    changes.toReversed().flatMap(({ index, items }) => items.map((item) => [idOf(item), index])),
  );
  return new Map(
    changes.map(({ index, items }) => [
      index,
      items.filter((item) => polledIds.has(item.projectId) && latestIndexes.get(idOf(item)) === index),
    ]),
  );
}
