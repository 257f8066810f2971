import type { EntityManager } from 'typeorm';
import { loadChangesets } from '../../changes/changesets/changeset-history';
import type { AppliedItem } from '../../changes/changesets/changeset-payload';
import { joinAdjacentRevisions, loadUndoStatus, restoredBySql } from '../../changes/changesets/undo-status';
import type { ChangeLocation } from './newest-changes';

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
}

/**
 * Loads the revisions of log entries that are not changesets. Such an entry changes either one config or all configs
 * that reference a rotated secret.
 */
const revisionsSql = `SELECT revision.project_id AS "projectId", revision.key, revision.operation, revision.version, revision.mod_index AS index, revision.note,
    revision.source_project_id AS "sourceProjectId", revision.source_version AS "sourceVersion",
    revision.created_at AS "createdAt", revision.created_by AS "createdBy",
    CASE records.subject_type WHEN 'secret' THEN json_build_object(
      'projectId', records.project_id, 'name', records.subject_id, 'version', records.version_after
    ) END AS "rotatedSecret",
    records.command LIKE 'secret.undo@%' AS "isSecretUndo",
    records.command LIKE 'link.keep@%' AS "isKeptCopy",
    ${restoredBySql} AS "restoredBy"
  FROM unnest($1::text[], $2::bigint[]) AS requested(project_id, mod_index)
  JOIN config_revisions AS revision USING (project_id, mod_index) JOIN audit_records AS records ON records.index = revision.mod_index
  ${joinAdjacentRevisions}`;

type SingleChange = Omit<AppliedChange, 'isUndone' | 'isPartlyUndone'> & { readonly restoredBy: number | null };

type Revision = Omit<ChangedConfig, 'previousVersion'> &
  Pick<SingleChange, 'createdBy' | 'note' | 'rotatedSecret' | 'isSecretUndo' | 'isKeptCopy' | 'restoredBy'> & {
    readonly index: string;
    readonly createdAt: Date | string;
  };

async function loadSingleChanges(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
): Promise<ReadonlyMap<number, SingleChange>> {
  const parameters = [locations.map(({ projectId }) => projectId), locations.map(({ index }) => index)];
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
    ...item
  } of rows) {
    const index = Number(indexText);
    const metadata: Omit<SingleChange, 'changeset' | 'items'> = {
      index,
      createdAt: new Date(createdAt).toISOString(),
      createdBy,
      note,
      rotatedSecret,
      isSecretUndo,
      isKeptCopy,
      restoredBy,
    };
    const change = byIndex.get(index) ?? { ...metadata, changeset: null, items: [] };
    change.items.push({ ...item, previousVersion: item.operation === 'create' ? null : item.version - 1 });
    byIndex.set(index, change);
  }
  return byIndex;
}

/** A location names any one project with a revision. If that is a consumer, this loads the owner's change instead. */
async function loadPreferringSources(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
  projectIds: readonly string[],
): Promise<ReadonlyMap<number, SingleChange>> {
  const found = await loadSingleChanges(transaction, locations);
  const sourceLocations = [...found.values()].flatMap(({ index, items: [item] }) =>
    item?.sourceProjectId && projectIds.includes(item.sourceProjectId)
      ? { index, projectId: item.sourceProjectId }
      : [],
  );
  // A link and its removal change no source, so they stay as they were found.
  return new Map([...found, ...(await loadSingleChanges(transaction, sourceLocations))]);
}

/** Loads the changes at the given locations in these projects, preserving their order. */
export async function loadAppliedChanges(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
  projectIds: readonly string[],
): Promise<readonly AppliedChange[]> {
  const indexes = locations.map(({ index }) => index);
  const changesets = new Map(
    (await loadChangesets(transaction, indexes, null)).map((changeset) => [changeset.index, changeset]),
  );
  const singleChanges = await loadPreferringSources(
    transaction,
    locations.filter(({ index }) => !changesets.has(index)),
    projectIds,
  );
  const undoStatusOf = await loadUndoStatus(transaction, [...changesets.values(), ...singleChanges.values()]);
  return locations.flatMap(({ index }) => {
    const [changeset, single] = [changesets.get(index), singleChanges.get(index)];
    if (!changeset) return single ? { ...single, ...undoStatusOf(single) } : [];
    const { createdAt, createdBy, note } = changeset;
    const items = changeset.items.filter(({ version, previousVersion }) => version !== previousVersion);
    return { index, createdAt, createdBy, note, changeset, items, rotatedSecret: null, ...undoStatusOf(changeset) };
  });
}
