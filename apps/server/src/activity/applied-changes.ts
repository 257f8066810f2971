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
  /** True if only some of its values or configs were undone. */
  readonly isPartlyUndone: boolean;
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

/** Counts for each changeset the configs that were restored by their next version. */
const restoredCountsSql = `SELECT items.index, count(*)::integer AS count
  FROM changeset_items AS items JOIN config_revisions AS revision USING (project_id, key, version)
  ${joinAdjacentRevisions}
  WHERE items.index = ANY ($1) AND items.version IS DISTINCT FROM items.previous_version AND ${isRestoredSql}
  GROUP BY items.index`;

const undosSql = `SELECT index, undoes_index AS "undoesIndex", completes_undo AS "isComplete" FROM changesets
  WHERE undoes_index = ANY ($1)`;
/** The number of undos of undos that are followed. */
const maxUndoDepth = 20;

type UndoState = 'undone' | 'partly' | 'redone';

/** Returns the state of the changes that an undo names. An undo does not count once it has been undone itself. */
async function loadUndoStates(
  transaction: EntityManager,
  indexes: readonly number[],
  depth = 0,
): Promise<ReadonlyMap<number, UndoState>> {
  const states = new Map<number, UndoState>();
  if (indexes.length === 0 || depth === maxUndoDepth) return states;
  const undos = await transaction.query<{ index: string; undoesIndex: string; isComplete: boolean }[]>(undosSql, [
    indexes,
  ]);
  const statesOfUndos = await loadUndoStates(
    transaction,
    undos.map(({ index }) => Number(index)),
    depth + 1,
  );
  for (const { index, undoesIndex, isComplete } of undos) {
    const [own, earlier] = [statesOfUndos.get(Number(index)), states.get(Number(undoesIndex))];
    const state = own === 'undone' ? 'redone' : isComplete && own !== 'partly' ? 'undone' : 'partly';
    if (earlier !== 'undone' && (state !== 'redone' || earlier === undefined)) states.set(Number(undoesIndex), state);
  }
  return states;
}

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
      isPartlyUndone: false,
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
  const countRows =
    changesets.size === 0
      ? []
      : await transaction.query<{ index: string; count: number }[]>(restoredCountsSql, [[...changesets.keys()]]);
  const restoredCounts = new Map(countRows.map(({ index, count }) => [Number(index), count]));
  const undoStates = await loadUndoStates(transaction, indexes);
  const withUndoState = (change: AppliedChange): AppliedChange => {
    const state = undoStates.get(change.index);
    if (state === undefined || (state === 'partly' && change.isUndone)) return change;
    return { ...change, isUndone: state === 'undone', isPartlyUndone: state === 'partly' };
  };
  const singleChanges = await loadSingleChanges(
    transaction,
    locations.filter(({ index }) => !changesets.has(index)),
  );
  return locations
    .flatMap(({ index }) => {
      const changeset = changesets.get(index);
      if (!changeset) return singleChanges.get(index) ?? [];
      const { createdAt, createdBy, note } = changeset;
      const items = changeset.items.filter(({ version, previousVersion }) => version !== previousVersion);
      const restoredCount = restoredCounts.get(index) ?? 0;
      // `revertedBy` stays set when the undo is undone, so the undo states take precedence.
      const isReverted = changeset.revertedBy !== null && !undoStates.has(index);
      const isUndone = isReverted || (items.length > 0 && restoredCount === items.length);
      const isPartlyUndone = !isUndone && restoredCount > 0;
      return { index, createdAt, createdBy, note, changeset, items, isSecretRotation: false, isUndone, isPartlyUndone };
    })
    .map(withUndoState);
}
