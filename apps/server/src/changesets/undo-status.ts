import type { EntityManager } from 'typeorm';

export const joinAdjacentRevisions = `LEFT JOIN config_revisions AS before
    ON before.project_id = revision.project_id AND before.key = revision.key AND before.version = revision.version - 1
  LEFT JOIN config_revisions AS next
    ON next.project_id = revision.project_id AND next.key = revision.key AND next.version = revision.version + 1`;

/**
 * True if the version after `revision` is known to equal the version before it. A deleted or missing config has NULL
 * content, and so has a version that was pruned or erased.
 */
export const isRestoredSql = `next.version IS NOT NULL
      AND coalesce(before.content_removed, revision.content_removed, next.content_removed) IS NULL
      AND next.content IS NOT DISTINCT FROM before.content AND (next.content IS NULL OR next.schema_id = before.schema_id)
      AND (revision.content IS DISTINCT FROM before.content OR revision.schema_id <> before.schema_id)`;

/** Counts for each changeset the configs that it changed, and those that were restored by their next version. */
const restoredCountsSql = `SELECT items.index, count(*)::integer AS changed,
    count(*) FILTER (WHERE ${isRestoredSql})::integer AS restored
  FROM changeset_items AS items JOIN config_revisions AS revision USING (project_id, key, version)
  ${joinAdjacentRevisions}
  WHERE items.index = ANY ($1) AND items.version IS DISTINCT FROM items.previous_version
  GROUP BY items.index`;

const undosSql = `SELECT index, undoes_index AS "undoesIndex", completes_undo AS "isComplete" FROM changesets
  WHERE undoes_index = ANY ($1)`;
/** The number of undos of undos that are followed. */
const maxUndoDepth = 20;

type UndoState = 'undone' | 'partly' | 'redone';

/** Returns the effect of each undo of these changes. An undo that has been undone itself has the effect `redone`. */
async function loadUndoStates(
  transaction: EntityManager,
  indexes: readonly number[],
  depth = 0,
): Promise<ReadonlyMap<number, ReadonlySet<UndoState>>> {
  const states = new Map<number, Set<UndoState>>();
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
    const own = statesOfUndos.get(Number(index));
    const state = own?.has('undone') ? 'redone' : isComplete && !own?.has('partly') ? 'undone' : 'partly';
    states.set(Number(undoesIndex), (states.get(Number(undoesIndex)) ?? new Set<UndoState>()).add(state));
  }
  return states;
}

interface PastChange {
  readonly index: number;
  /** For a changeset. It stays set when the undo is undone, so the undo states take precedence. */
  readonly revertedBy?: string | null;
  /** For a single-config change, whether the next version restored the previous content. */
  readonly isUndone?: boolean;
}

/** Returns a function that says how much of the change at one of these indexes is undone now. */
export async function loadUndoStatus(transaction: EntityManager, indexes: readonly number[]) {
  const rows = await transaction.query<{ index: string; changed: number; restored: number }[]>(restoredCountsSql, [
    indexes,
  ]);
  const counts = new Map(rows.map((row) => [Number(row.index), row]));
  const states = await loadUndoStates(transaction, indexes);
  return ({ index, revertedBy = null, isUndone = false }: PastChange) => {
    const [state, { changed = 0, restored = 0 } = {}] = [states.get(index), counts.get(index)];
    // After a redo, the next versions of its configs no longer say anything about the change.
    const isRedone = state?.has('redone') ?? false;
    const isRestored = !isRedone && (isUndone || (changed > 0 && restored === changed));
    const isGone = isRestored || (state ? state.has('undone') : revertedBy !== null);
    return { isUndone: isGone, isPartlyUndone: !isGone && (state ? state.has('partly') : restored > 0) };
  };
}
