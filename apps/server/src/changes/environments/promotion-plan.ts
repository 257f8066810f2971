// Decides which configs a promotion updates. Each config of an environment has a base version (in `configBases`): the
// base project's version that was last promoted to it. A promotion from the base project moves the target to the latest
// versions. A promotion from a sibling, such as staging, moves the target to the sibling's base versions.
import { expiriesIn, inversesOf } from '../../content/write-gate/temporary-values.rules';
import { lastVersionOf } from '../changesets/changeset.rules';
import { omitIfCopy } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { copiesIn } from '../../content/configs/copies/copy.rules';
import { TimeSlicer } from '../../common/time-slicer';
import { configBases, configs, configTombstones } from '../../content/configs/tables/configs.table';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import type { StateView } from '../../storage/consensus/state/state';
import type { TableDefinition, VersionedRow } from '../../storage/consensus/state/table-definition';
import type { TextMode } from './merge/merge-texts';
import type { IncludedOverrideDto } from './promotions.dto';

export interface PromotionInput {
  readonly environmentId: string;
  /** The base project. */
  readonly parentId: string;
  /** The source: the base project, or a sibling environment. */
  readonly fromId: string;
  /** The keys to promote, or null for all. */
  readonly keys: readonly string[] | null;
  /** The overrides of the source to promote too. */
  readonly include?: readonly IncludedOverrideDto[];
  readonly textMode?: TextMode;
}

/** A config that a promotion may change. The versions refer to the base project's config and are immutable. */
export interface PlannedConfig {
  readonly key: string;
  /** The version to promote, which may be a deletion. */
  readonly sourceVersion: number;
  readonly baseVersion: number | null;
  /** The environment's current config. */
  readonly current: ConfigEntity | undefined;
  /** The edits that will undo the temporary changes to `current`, as JSON text, in order of expiry. */
  readonly inverses: readonly string[];
  /** True if the request listed this key, in which case a config deleted in the environment is recreated. */
  readonly isExplicitlyRequested: boolean;
}

/** Skips versions that only rotated a secret: `sameSince` is then the version that wrote the content. */
const contentVersionOf = ({ version, sameSince }: ConfigEntity): number => sameSince ?? version;

/** Returns the version of the base project's config that the promotion would copy. */
export function sourceVersionOf(state: StateView, { parentId, fromId }: PromotionInput, key: string): number | null {
  if (fromId !== parentId) return baseVersionOf(state, { projectId: fromId, key });
  const existing = state.of(configs).get(parentId, key);
  if (existing) return contentVersionOf(existing);
  const deletionVersion = lastVersionOf(state, { projectId: parentId, key });
  return deletionVersion > 0 ? deletionVersion : null;
}

/**
 * Lists the configs to promote, sorted by key. It reads all rows synchronously, so that it never sees part of a
 * changeset, and then compares them in time slices, so that a large project does not block the event loop.
 */
export async function planPromotion(state: StateView, promotion: PromotionInput): Promise<readonly PlannedConfig[]> {
  const { environmentId, parentId, fromId } = promotion;
  const isExplicitlyRequested = promotion.keys !== null;
  const isFromParent = fromId === parentId;
  const rows = {
    parentConfigs: isFromParent ? selectRows(state, configs, parentId, promotion) : [],
    parentDeletions: isFromParent ? selectRows(state, configTombstones, parentId, promotion) : [],
    siblingBases: isFromParent ? [] : selectRows(state, configBases, fromId, promotion),
    targetBases: selectRows(state, configBases, environmentId, promotion),
    targetConfigs: selectRows(state, configs, environmentId, promotion),
  };
  const inversesByKey = new Map<string, readonly string[]>();
  for (const key of expiriesIn(state, environmentId).keys())
    inversesByKey.set(key, inversesOf(state, { projectId: environmentId, key }));
  const slicer = new TimeSlicer();
  const sourceVersions = new Map([
    ...(await toEntries(rows.parentConfigs, contentVersionOf, slicer)),
    ...(await toEntries(rows.parentDeletions, ({ lastVersion }) => lastVersion, slicer)),
    ...(await toEntries(rows.siblingBases, ({ baseVersion }) => baseVersion, slicer)),
  ]);
  await slicer.next();
  const baseVersions = new Map(await toEntries(rows.targetBases, ({ baseVersion }) => baseVersion, slicer));
  const currentByKey = new Map(await toEntries(rows.targetConfigs, (config) => config, slicer));
  // Include previously promoted keys, which may have been deleted since.
  const previouslyPromoted = isFromParent ? rows.targetBases : [];
  const sourceRows = [...rows.parentConfigs, ...rows.siblingBases, ...previouslyPromoted];
  const keys = promotion.keys ?? sourceRows.map(({ key }) => key);
  const planned: PlannedConfig[] = [];
  for (const key of new Set([...keys].sort())) {
    await slicer.next();
    const sourceVersion = sourceVersions.get(key);
    const baseVersion = baseVersions.get(key) ?? null;
    const current = currentByKey.get(key);
    const isUpToDate = sourceVersion === baseVersion;
    const mustRecreate = isExplicitlyRequested && !current;
    if (sourceVersion === undefined || (isUpToDate && !mustRecreate)) continue;
    const inverses = inversesByKey.get(key) ?? [];
    planned.push({ key, sourceVersion, baseVersion, current, inverses, isExplicitlyRequested });
  }
  return planned;
}

/**
 * Lists the copies that the promotion must omit. One in the source counts too: its content would become an ordinary
 * config of the target, which neither follows the owner nor has the owner's secrets.
 */
export function findLinkedConfigs(
  state: StateView,
  { environmentId, fromId, keys }: PromotionInput,
  planned: readonly PlannedConfig[],
): readonly LinkedConfigDto[] {
  const plannedKeys = new Set(planned.map(({ key }) => key));
  const copies = [
    ...copiesIn(state, fromId),
    ...copiesIn(state, environmentId).filter(({ key }) => plannedKeys.has(key)),
  ];
  const configOf = (projectId: string, key: string) => state.of(configs).get(projectId, key);
  return [...new Set(keys ?? copies.map(({ key }) => key))]
    .sort()
    .flatMap(
      (key) =>
        omitIfCopy(state, configOf(environmentId, key)) ?? omitIfCopy(state, configOf(fromId, key), 'origin') ?? [],
    );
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
  slicer: TimeSlicer,
): Promise<readonly (readonly [string, Value])[]> {
  const entries: (readonly [string, Value])[] = [];
  for (const row of rows) {
    entries.push([row.key, valueOf(row)]);
    await slicer.next();
  }
  return entries;
}
