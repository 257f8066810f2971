import type { StateView } from '../../../storage/consensus/state/state';
import { requireProject } from '../../../access/projects/project.rules';
import { type KeyRange, toListOptions } from '../search/config-search';
import type { ConfigTombstoneEntity } from '../tables/config-tombstone.entity';
import type { ConfigEntity } from '../tables/config.entity';
import { configs, configTombstones } from '../tables/configs.table';
import type { PointInTime } from './point-in-time';

/** A project in its current state, or at a point in time. */
export interface ProjectAtTime {
  readonly projectId: string;
  readonly pointInTime?: PointInTime | undefined;
}

/** A key that had, or may have had, a config at a point in time. */
export type HistoricalKey =
  /** Unchanged since then. */
  | { readonly key: string; readonly config: ConfigEntity }
  /** Existed then and has changed since. */
  | { readonly key: string; readonly changed: ConfigEntity }
  /** Deleted or recreated since, so the history must be consulted. */
  | { readonly key: string; readonly newestVersion: number };

interface Keyed {
  readonly key: string;
}

const nextOf = <Item>(items: Iterator<Item, unknown>): Item | undefined => {
  const { done, value } = items.next();
  return done === true ? undefined : (value as Item);
};

export function take<Item>(items: Iterable<Item>, count: number): readonly Item[] {
  const prefix: Item[] = [];
  for (const item of items) {
    prefix.push(item);
    if (prefix.length === count) break;
  }
  return prefix;
}

/** Performs a full outer join of two lists that are sorted by key. */
export function* joinByKey<Left extends Keyed, Right extends Keyed>(
  leftItems: Iterable<Left>,
  rightItems: Iterable<Right>,
): Generator<readonly [Left | undefined, Right | undefined], void> {
  const [left, right] = [leftItems[Symbol.iterator](), rightItems[Symbol.iterator]()];
  let [leftItem, rightItem] = [nextOf(left), nextOf(right)];
  while (leftItem !== undefined || rightItem !== undefined) {
    const shouldAdvanceLeft = leftItem !== undefined && (rightItem === undefined || leftItem.key <= rightItem.key);
    const shouldAdvanceRight = rightItem !== undefined && (leftItem === undefined || rightItem.key <= leftItem.key);
    yield [shouldAdvanceLeft ? leftItem : undefined, shouldAdvanceRight ? rightItem : undefined];
    if (shouldAdvanceLeft) leftItem = nextOf(left);
    if (shouldAdvanceRight) rightItem = nextOf(right);
  }
}

/** Yields keys in sorted order, using the in-memory state where possible so that few need a history lookup. */
export function* listKeysAt(
  state: StateView,
  { projectId, pointInTime }: ProjectAtTime,
  range: Omit<KeyRange, 'projectId'>,
): Generator<HistoricalKey, void> {
  const options = toListOptions({ projectId, ...range });
  const existing = state.of(configs).list('byProject', [projectId], options);
  if (!pointInTime) for (const config of existing) yield { key: config.key, config };
  else if (requireProject(state, projectId).createdAt <= pointInTime.at) {
    const deleted = state.of(configTombstones).list('byProject', [projectId], options);
    for (const rows of joinByKey(existing, deleted)) {
      const historicalKey = classifyKeyAt(pointInTime, ...rows);
      if (historicalKey) yield historicalKey;
    }
  }
}

/** Classifies one key. Returns undefined if it had no config at that time. */
export function classifyKeyAt(
  pointInTime: PointInTime | undefined,
  config: ConfigEntity | undefined,
  tombstone: ConfigTombstoneEntity | undefined,
): HistoricalKey | undefined {
  if (config) {
    const { key, version } = config;
    if (!pointInTime || config.modIndex <= pointInTime.index) return { key, config };
    if (config.createdAt <= pointInTime.at) return { key, changed: config };
    return version > 1 && pointInTime.deleted.mayInclude(config) ? { key, newestVersion: version } : undefined;
  }
  if (!tombstone || !pointInTime || tombstone.modIndex <= pointInTime.index) return undefined;
  return { key: tombstone.key, newestVersion: tombstone.lastVersion };
}
