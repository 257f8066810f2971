import type { StateView } from '../../consensus/state/state';
import { requireProject } from '../../projects/project.rules';
import type { KeyRange } from '../config-search';
import { optionsOf } from '../config-search';
import type { ConfigTombstoneEntity } from '../config-tombstone.entity';
import type { ConfigEntity } from '../config.entity';
import { configs, configTombstones } from '../configs.table';
import type { PastMoment } from './past-moments';

/** A project in its current state, or at a point in time. */
export interface ProjectThen {
  readonly projectId: string;
  readonly moment?: PastMoment | undefined;
}

/** A key that had, or may have had, a config at a point in time. */
export type KeyThen =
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

export function firstOf<Item>(items: Iterable<Item>, most: number): readonly Item[] {
  const first: Item[] = [];
  for (const item of items) {
    first.push(item);
    if (first.length === most) break;
  }
  return first;
}

/** Performs a full outer join of two lists that are sorted by key. */
export function* sideBySide<One extends Keyed, Other extends Keyed>(
  ones: Iterable<One>,
  others: Iterable<Other>,
): Generator<readonly [One | undefined, Other | undefined], void> {
  const [left, right] = [ones[Symbol.iterator](), others[Symbol.iterator]()];
  let [one, other] = [nextOf(left), nextOf(right)];
  while (one !== undefined || other !== undefined) {
    const isOne = one !== undefined && (other === undefined || one.key <= other.key);
    const isOther = other !== undefined && (one === undefined || other.key <= one.key);
    yield [isOne ? one : undefined, isOther ? other : undefined];
    if (isOne) one = nextOf(left);
    if (isOther) other = nextOf(right);
  }
}

/** Yields keys in sorted order, using the in-memory state where possible so that few need a history lookup. */
export function* keysThen(
  state: StateView,
  { projectId, moment }: ProjectThen,
  range: Omit<KeyRange, 'projectId'>,
): Generator<KeyThen, void> {
  const options = optionsOf({ projectId, ...range });
  const living = state.of(configs).list('byProject', [projectId], options);
  if (!moment) for (const config of living) yield { key: config.key, config };
  else if (requireProject(state, projectId).createdAt <= moment.at) {
    const deleted = state.of(configTombstones).list('byProject', [projectId], options);
    for (const rows of sideBySide(living, deleted)) {
      const found = keyThen(moment, ...rows);
      if (found) yield found;
    }
  }
}

/** Classifies one key. Returns undefined if it had no config at that time. */
export function keyThen(
  moment: PastMoment | undefined,
  config: ConfigEntity | undefined,
  tombstone: ConfigTombstoneEntity | undefined,
): KeyThen | undefined {
  if (config) {
    const { key, version } = config;
    if (!moment || config.modIndex <= moment.index) return { key, config };
    if (config.createdAt <= moment.at) return { key, changed: config };
    return version > 1 && moment.deleted.mayInclude(config) ? { key, newestVersion: version } : undefined;
  }
  if (!tombstone || !moment || tombstone.modIndex <= moment.index) return undefined;
  return { key: tombstone.key, newestVersion: tombstone.lastVersion };
}
