import { lastVersionOf } from '../changesets/changeset.rules';
import { baseVersionOf } from '../configs/config-base.rules';
import { TimeSlicer } from '../common/time-slicer';
import { configBases, configs, configTombstones } from '../configs/configs.table';
import type { ConfigEntity } from '../configs/config.entity';
import type { StateView } from '../consensus/state/state';
import type { TableDefinition, VersionedRow } from '../consensus/state/table-definition';

export interface PromotionInput {
  readonly environmentId: string;
  readonly parentId: string;
  /**
   * The source: the base project or a sibling environment. For a sibling, the base versions of its configs are
   * promoted.
   */
  readonly fromId: string;
  /** The keys to promote, or null for all. */
  readonly keys: readonly string[] | null;
}

/** A config that a promotion may change. The versions refer to the base project's config and are immutable. */
export interface PlannedConfig {
  readonly key: string;
  /** The version to promote, which may be a deletion. */
  readonly sourceVersion: number;
  /** The version that the environment's config is based on. */
  readonly baseVersion: number | null;
  /** The environment's current config. */
  readonly current: ConfigEntity | undefined;
  /** True if the request listed this key, in which case a config deleted in the environment is recreated. */
  readonly isNamed: boolean;
}

/** Secrets are not promoted, so ignore versions that were created by a secret rotation. */
const contentVersionOf = ({ version, sameSince }: ConfigEntity): number => sameSince ?? version;

/** Returns the version of the base project's config that the promotion would copy. */
export function sourceVersionOf(state: StateView, { parentId, fromId }: PromotionInput, key: string): number | null {
  if (fromId !== parentId) return baseVersionOf(state, { projectId: fromId, key });
  const existing = state.of(configs).get(parentId, key);
  return existing ? contentVersionOf(existing) : lastVersionOf(state, { projectId: parentId, key }) || null;
}

/**
 * Lists the configs to promote, sorted by key. All rows are read synchronously, so that no changeset in the base
 * project is split. They are then compared in time slices, because their number is unbounded.
 */
export async function planPromotion(state: StateView, promotion: PromotionInput): Promise<readonly PlannedConfig[]> {
  const { environmentId, parentId, fromId } = promotion;
  const isNamed = promotion.keys !== null;
  const isFromParent = fromId === parentId;
  const rows = {
    living: isFromParent ? selectRows(state, configs, parentId, promotion) : [],
    deleted: isFromParent ? selectRows(state, configTombstones, parentId, promotion) : [],
    promoted: isFromParent ? [] : selectRows(state, configBases, fromId, promotion),
    bases: selectRows(state, configBases, environmentId, promotion),
    current: selectRows(state, configs, environmentId, promotion),
  };
  const slices = new TimeSlicer();
  const sources = new Map([
    ...(await toEntries(rows.living, contentVersionOf, slices)),
    ...(await toEntries(rows.deleted, ({ lastVersion }) => lastVersion, slices)),
    ...(await toEntries(rows.promoted, ({ baseVersion }) => baseVersion, slices)),
  ]);
  await slices.next();
  const bases = new Map(await toEntries(rows.bases, ({ baseVersion }) => baseVersion, slices));
  const currentByKey = new Map(await toEntries(rows.current, (config) => config, slices));
  // Include previously promoted keys, which may have been deleted since.
  const previouslyPromoted = isFromParent ? rows.bases : [];
  const keys = isNamed
    ? promotion.keys
    : [...rows.living, ...rows.promoted, ...previouslyPromoted].map(({ key }) => key);
  const planned: PlannedConfig[] = [];
  for (const key of new Set([...keys].sort())) {
    await slices.next();
    const [sourceVersion, baseVersion, current] = [sources.get(key), bases.get(key) ?? null, currentByKey.get(key)];
    if (sourceVersion === undefined || (sourceVersion === baseVersion && (current || !isNamed))) continue;
    planned.push({ key, sourceVersion, baseVersion, current, isNamed });
  }
  return planned;
}

/** Returns the requested rows or, if no keys were requested, all rows sorted by key. */
const selectRows = <Row extends VersionedRow>(
  state: StateView,
  table: TableDefinition<Row, 'byProject'>,
  projectId: string,
  { keys }: PromotionInput,
): readonly Row[] =>
  keys
    ? keys.flatMap((key) => state.of(table).get(projectId, key) ?? [])
    : [...state.of(table).list('byProject', [projectId])];

async function toEntries<Row extends { readonly key: string }, Value>(
  rows: readonly Row[],
  valueOf: (row: Row) => Value,
  slices: TimeSlicer,
): Promise<readonly (readonly [string, Value])[]> {
  const entries: (readonly [string, Value])[] = [];
  for (const row of rows) {
    entries.push([row.key, valueOf(row)]);
    await slices.next();
  }
  return entries;
}
