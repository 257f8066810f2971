import type { EntityManager } from 'typeorm';
import { loadChangesets } from '../changesets/changeset-history';
import type { AppliedItem } from '../changesets/changeset-payload';
import type { ChangeLocation } from './newest-changes';

/** A log entry that changed one or more configs. */
export interface AppliedChange {
  readonly index: number;
  readonly createdAt: string;
  readonly createdBy: string | null;
  readonly note: string | null;
  /** Null for a single-config change. */
  readonly changeset: { readonly id: string; readonly title: string; readonly revertedBy: string | null } | null;
  /** True for a secret rotation, which only bumps the version of the configs that reference the secret. */
  readonly isSecretRotation: boolean;
  /** True if the change was reverted, or the next version of each config restored the previous content. */
  readonly isUndone: boolean;
  /** Excludes no-op items. */
  readonly items: readonly AppliedItem[];
}

const joinAdjacentRevisions = `LEFT JOIN config_revisions AS before
    ON before.project_id = revision.project_id AND before.key = revision.key AND before.version = revision.version - 1
  LEFT JOIN config_revisions AS next
    ON next.project_id = revision.project_id AND next.key = revision.key AND next.version = revision.version + 1`;

/** True if the version after `revision` equals the version before it. A deleted or missing config has NULL content. */
const isRestoredSql = `next.version IS NOT NULL
      AND next.content IS NOT DISTINCT FROM before.content AND (next.content IS NULL OR next.schema_id = before.schema_id)
      AND (revision.content IS DISTINCT FROM before.content OR revision.schema_id <> before.schema_id)`;

/**
 * Loads the revisions of log entries that are not changesets. Such an entry changes either one config or all configs
 * that reference a rotated secret.
 */
const revisionsSql = `SELECT revision.project_id AS "projectId", revision.key, revision.operation, revision.version, revision.mod_index AS index, revision.note,
    revision.created_at AS "createdAt", revision.created_by AS "createdBy", records.subject_type = 'secret' AS "isSecretRotation",
    ${isRestoredSql} AS "isUndone"
  FROM unnest($1::text[], $2::bigint[]) AS requested(project_id, mod_index)
  JOIN config_revisions AS revision USING (project_id, mod_index) JOIN audit_records AS records ON records.index = revision.mod_index
  ${joinAdjacentRevisions}`;

/**
 * Finds changesets in which every config was restored by its next version. The subquery stops at the first config that
 * was not restored.
 */
const undoneChangesetsSql = `SELECT requested.index FROM unnest($1::bigint[]) AS requested(index) WHERE (
    SELECT true FROM changeset_items AS items JOIN config_revisions AS revision USING (project_id, key, version)
      ${joinAdjacentRevisions}
      WHERE items.index = requested.index AND items.version IS DISTINCT FROM items.previous_version AND (${isRestoredSql}) IS NOT TRUE
      LIMIT 1
  ) IS NULL`;

type Revision = Pick<AppliedItem, 'projectId' | 'key' | 'operation' | 'version'> &
  Pick<AppliedChange, 'createdBy' | 'note' | 'isUndone'> & {
    readonly isSecretRotation: boolean;
    readonly index: string;
    readonly createdAt: Date | string;
  };

async function loadSingleChanges(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
): Promise<ReadonlyMap<number, AppliedChange>> {
  const parameters = [locations.map(({ projectId }) => projectId), locations.map(({ index }) => index)];
  const rows = locations.length === 0 ? [] : await transaction.query<Revision[]>(revisionsSql, parameters);
  const byIndex = new Map<number, AppliedChange & { readonly items: AppliedItem[] }>();
  for (const { index: indexText, createdAt, createdBy, note, isSecretRotation, isUndone, ...item } of rows) {
    const index = Number(indexText);
    const metadata: Omit<AppliedChange, 'changeset' | 'items'> = {
      index,
      createdAt: new Date(createdAt).toISOString(),
      createdBy,
      note,
      isSecretRotation,
      isUndone,
    };
    const change = byIndex.get(index) ?? { ...metadata, changeset: null, items: [] };
    change.items.push({ ...item, previousVersion: item.operation === 'create' ? null : item.version - 1 });
    byIndex.set(index, change);
  }
  return byIndex;
}

/** Loads the changes at the given locations, preserving their order. */
export async function loadAppliedChanges(
  transaction: EntityManager,
  locations: readonly ChangeLocation[],
): Promise<readonly AppliedChange[]> {
  const indexes = locations.map(({ index }) => index);
  const changesets = new Map(
    (await loadChangesets(transaction, indexes, null)).map((changeset) => [changeset.index, changeset]),
  );
  const undoneRows =
    changesets.size === 0
      ? []
      : await transaction.query<{ index: string }[]>(undoneChangesetsSql, [[...changesets.keys()]]);
  const undoneIndexes = new Set(undoneRows.map(({ index }) => Number(index)));
  const singleChanges = await loadSingleChanges(
    transaction,
    locations.filter(({ index }) => !changesets.has(index)),
  );
  return locations.flatMap(({ index }) => {
    const changeset = changesets.get(index);
    if (!changeset) return singleChanges.get(index) ?? [];
    const { createdAt, createdBy, note } = changeset;
    const items = changeset.items.filter(({ version, previousVersion }) => version !== previousVersion);
    const isUndone = changeset.revertedBy !== null || (items.length > 0 && undoneIndexes.has(index));
    return { index, createdAt, createdBy, note, changeset, items, isSecretRotation: false, isUndone };
  });
}
