import type { EntityManager } from 'typeorm';

export const joinAdjacentRevisions = `LEFT JOIN config_revisions AS before
    ON before.project_id = revision.project_id AND before.key = revision.key AND before.version = revision.version - 1
  LEFT JOIN config_revisions AS next
    ON next.project_id = revision.project_id AND next.key = revision.key AND next.version = revision.version + 1`;

/**
 * The log index of the version after `revision` if that is known to equal the version before it, and otherwise NULL. A
 * deleted or missing config has NULL content, and so has a version that was pruned or erased.
 */
export const restoredBySql = `to_json(CASE WHEN next.version IS NOT NULL
      AND coalesce(before.content_removed, revision.content_removed, next.content_removed) IS NULL
      AND next.content IS NOT DISTINCT FROM before.content AND (next.content IS NULL OR next.schema_id = before.schema_id)
      AND (revision.content IS DISTINCT FROM before.content OR revision.schema_id <> before.schema_id)
    THEN next.mod_index END)`;

/** Lists for each changeset the change that restored each of the configs that it changed. */
const restorationsSql = `SELECT items.index, json_agg(${restoredBySql}) AS "restoredBy"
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
  /** For a single-config change, the index of the next change if that restored the previous content. */
  readonly restoredBy?: number | null;
}

/** Returns a function that says how much of one of these changes is undone now. */
export async function loadUndoStatus(transaction: EntityManager, changes: readonly PastChange[]) {
  const indexes = changes.map(({ index }) => index);
  const rows = await transaction.query<{ index: string; restoredBy: (number | null)[] }[]>(restorationsSql, [indexes]);
  const restorations = new Map(changes.map(({ index, restoredBy = null }) => [index, [restoredBy]]));
  for (const { index, restoredBy } of rows) restorations.set(Number(index), restoredBy);
  const restoringIndexes = [...restorations.values()].flat().filter((index) => index !== null);
  const states = await loadUndoStates(transaction, [...new Set([...indexes, ...restoringIndexes])]);
  // A rollback or a temporary undo does not name the change, and no longer counts once it is undone or has expired.
  const stillRestores = (index: number | null): boolean => index !== null && !states.get(index)?.has('undone');
  return ({ index, revertedBy = null }: PastChange) => {
    const [state, restored] = [states.get(index), restorations.get(index)?.map(stillRestores) ?? [false]];
    // After a redo, the next versions of its configs no longer say anything about the change.
    const isRestored = !state?.has('redone') && !restored.includes(false);
    const isGone = isRestored || (state ? state.has('undone') : revertedBy !== null);
    return { isUndone: isGone, isPartlyUndone: !isGone && (state ? state.has('partly') : restored.includes(true)) };
  };
}
