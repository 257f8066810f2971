// Loads the details of changes from the history. A change is either a changeset or a "single change", which is any other
// log entry that wrote configs. A copy is a linked config in a consumer project, and its source is the shared config.
import type { EntityManager } from 'typeorm';
import { loadChangesets } from '../../changes/changesets/changeset-history';
import type { AppliedItem } from '../../changes/changesets/changeset-payload';
import { joinAdjacentRevisions, loadUndoStatus, restoredBySql } from '../../changes/changesets/undo-status';
import { maxPreviewChanges } from '../../content/configs/diff/diff-preview';
import type { ChangeFilter, ChangeLocation } from './newest-changes';

/** The source is set for a copy of a shared config. */
export interface ChangedConfig extends AppliedItem {
  readonly sourceProjectId?: string | null;
  readonly sourceVersion?: number | null;
}

/** A log entry that changed one or more configs. */
export interface AppliedChange {
  readonly index: number;
  readonly createdAt: string;
  readonly createdBy: string | null;
  readonly note: string | null;
  /** Null for a single-config change. */
  readonly changeset: { readonly id: string; readonly title: string; readonly revertedBy: string | null } | null;
  /** Set for a secret rotation, which only bumps the version of the configs that reference the secret. */
  readonly rotatedSecret: { readonly projectId: string; readonly name: string; readonly version: number } | null;
  /** True if the rotation restored the value that the previous one kept. */
  readonly isSecretUndo?: boolean;
  /** True if the change unlinked a copy and kept it. Only a new link reverses that. */
  readonly isKeptCopy?: boolean;
  /** True if the change was reverted, or the next version of each config restored the previous content. */
  readonly isUndone: boolean;
  /** True if only some of its values or configs were undone. */
  readonly isPartlyUndone: boolean;
  /** Excludes no-op items. */
  readonly items: readonly ChangedConfig[];
  /** The number of further configs that a rotation changed. They are in the project of `items`, and are not copies. */
  readonly omittedCount: number;
}

/**
 * Selects the revisions of one `requested` row of `revisionsSql`. The BETWEEN and the ORDER BY look redundant, but they
 * make PostgreSQL use the index, even if it expects a scan to find a few rows sooner.
 */
const revisionsOfEntrySql = (condition: string): string => `SELECT * FROM config_revisions
  WHERE project_id = requested.project_id AND mod_index BETWEEN requested.mod_index AND requested.mod_index AND ${condition}
  ORDER BY mod_index`;

/**
 * Loads the revisions of log entries that are not changesets. Such an entry changes either one config or all configs
 * that reference a rotated secret. A rotation can change very many, so the query loads only the copies, the config with
 * the requested key, and enough others for a preview. `revisionCount` counts them all.
 *
 * $1 and $2 are parallel arrays of project IDs and log indexes. $3 is the requested key, or null. `restoredBySql` and
 * `joinAdjacentRevisions` need the alias `revision`.
 */
const revisionsSql = `SELECT revision.project_id AS "projectId", revision.key, revision.operation, revision.version, revision.mod_index AS index, revision.note,
    revision.source_project_id AS "sourceProjectId", revision.source_version AS "sourceVersion",
    revision.created_at AS "createdAt", revision.created_by AS "createdBy",
    CASE records.subject_type WHEN 'secret' THEN json_build_object(
      'projectId', records.project_id, 'name', records.subject_id, 'version', records.version_after
    ) END AS "rotatedSecret",
    records.command LIKE 'secret.undo@%' AS "isSecretUndo",
    records.command LIKE 'link.keep@%' AS "isKeptCopy",
    ${restoredBySql} AS "restoredBy", counted."revisionCount"
  FROM unnest($1::text[], $2::bigint[]) AS requested(project_id, mod_index)
  JOIN audit_records AS records ON records.index = requested.mod_index
  CROSS JOIN LATERAL (
    SELECT count(*)::integer AS "revisionCount" FROM config_revisions
      WHERE project_id = requested.project_id AND mod_index = requested.mod_index
  ) AS counted
  CROSS JOIN LATERAL (
    (${revisionsOfEntrySql('source_project_id IS NOT NULL')})
    UNION ALL (${revisionsOfEntrySql('source_project_id IS NULL AND key = $3')})
    UNION ALL (${revisionsOfEntrySql('source_project_id IS NULL AND key IS DISTINCT FROM $3')} LIMIT ${maxPreviewChanges})
  ) AS revision
  ${joinAdjacentRevisions}`;

/** `restoredBy` is the log index of the next version, if that version restored the previous content. */
type SingleChange = Omit<AppliedChange, 'isUndone' | 'isPartlyUndone'> & { readonly restoredBy: number | null };

type Revision = Omit<ChangedConfig, 'previousVersion'> &
  Pick<SingleChange, 'createdBy' | 'note' | 'rotatedSecret' | 'isSecretUndo' | 'isKeptCopy' | 'restoredBy'> & {
    readonly index: string;
    readonly revisionCount: number;
    readonly createdAt: Date | string;
  };

async function loadSingleChanges(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
  key: string | undefined,
): Promise<ReadonlyMap<number, SingleChange>> {
  const parameters = [locations.map(({ projectId }) => projectId), locations.map(({ index }) => index), key ?? null];
  const rows = locations.length === 0 ? [] : await transaction.query<Revision[]>(revisionsSql, parameters);
  const byIndex = new Map<number, SingleChange & { readonly items: ChangedConfig[] }>();
  for (const {
    index: indexText,
    createdAt,
    createdBy,
    note,
    rotatedSecret,
    isSecretUndo,
    isKeptCopy,
    restoredBy,
    revisionCount,
    ...item
  } of rows) {
    const index = Number(indexText);
    const metadata: Omit<SingleChange, 'changeset' | 'items' | 'omittedCount'> = {
      index,
      createdAt: new Date(createdAt).toISOString(),
      createdBy,
      note,
      rotatedSecret,
      isSecretUndo,
      isKeptCopy,
      restoredBy,
    };
    const items = byIndex.get(index)?.items ?? [];
    items.push({ ...item, previousVersion: item.operation === 'create' ? null : item.version - 1 });
    byIndex.set(index, { ...metadata, changeset: null, items, omittedCount: revisionCount - items.length });
  }
  return byIndex;
}

/**
 * Loads single changes. A location names just one of the projects that its change wrote. If the revision there is a copy,
 * and the source's project is searched too, this loads the change of the source instead.
 */
async function loadPreferringSources(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
  { projectIds, key }: Pick<ChangeFilter, 'projectIds' | 'key'>,
): Promise<ReadonlyMap<number, SingleChange>> {
  const found = await loadSingleChanges(transaction, locations, key);
  const sourceLocations = [...found.values()].flatMap(({ index, items: [item] }) =>
    item?.sourceProjectId && projectIds.includes(item.sourceProjectId)
      ? { index, projectId: item.sourceProjectId }
      : [],
  );
  // Linking and unlinking do not write the source, so the second query finds nothing to replace those changes with.
  return new Map([...found, ...(await loadSingleChanges(transaction, sourceLocations, key))]);
}

/** Loads the changes at the given locations in these projects, preserving their order. */
export async function loadAppliedChanges(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
  filter: Pick<ChangeFilter, 'projectIds' | 'key'>,
): Promise<readonly AppliedChange[]> {
  const indexes = locations.map(({ index }) => index);
  const changesets = new Map(
    (await loadChangesets(transaction, indexes, null)).map((changeset) => [changeset.index, changeset]),
  );
  const singleChanges = await loadPreferringSources(
    transaction,
    locations.filter(({ index }) => !changesets.has(index)),
    filter,
  );
  const undoStatusOf = await loadUndoStatus(transaction, [...changesets.values(), ...singleChanges.values()]);
  return locations.flatMap(({ index }) => {
    const [changeset, single] = [changesets.get(index), singleChanges.get(index)];
    if (!changeset) return single ? { ...single, ...undoStatusOf(single) } : [];
    const { createdAt, createdBy, note } = changeset;
    const items = changeset.items.filter(({ version, previousVersion }) => version !== previousVersion);
    return {
      index,
      createdAt,
      createdBy,
      note,
      changeset,
      items,
      omittedCount: 0,
      rotatedSecret: null,
      ...undoStatusOf(changeset),
    };
  });
}
