// Computes whether past changes are undone now. Changes are identified by log index, and are reversed in two ways:
// - An "undo" is a changeset that names the change that it reverses. Without that record, `revertedBy` stands in for it.
// - A "restoration" is a config's next write, if that happens to restore the previous content, as a rollback does.
// Both can be undone in turn, which "redoes" the change: if B undoes A and C undoes B, then A is in effect again.
import type { EntityManager } from 'typeorm';

/** Joins the versions on either side of `revision`, a stored version of a config, as `before` and `next`. */
export const joinAdjacentRevisions = `LEFT JOIN config_revisions AS before
    ON before.project_id = revision.project_id AND before.key = revision.key AND before.version = revision.version - 1
  LEFT JOIN config_revisions AS next
    ON next.project_id = revision.project_id AND next.key = revision.key AND next.version = revision.version + 1`;

/** The log index of the restoration of `revision`, or NULL. A deleted or missing config has NULL content. */
export const restoredBySql = `to_json(CASE WHEN next.version IS NOT NULL
      /* None of the three contents was pruned or erased. */
      AND coalesce(before.content_removed, revision.content_removed, next.content_removed) IS NULL
      /* The next version equals the previous one, and has its schema unless it is a deletion. */
      AND next.content IS NOT DISTINCT FROM before.content AND (next.content IS NULL OR next.schema_id = before.schema_id)
      /* The revision itself changed the content or the schema. */
      AND (revision.content IS DISTINCT FROM before.content OR revision.schema_id <> before.schema_id)
    THEN next.mod_index END)`;

/**
 * For each changeset in $1 (log indexes), lists one entry per changed config: its restoration's index, or null. The LIMIT
 * makes PostgreSQL look up each revision. With a plain join, it can scan the whole history for every page of changesets.
 */
const restorationsSql = `SELECT items.index, json_agg(restoration.index) AS "restoredBy"
  FROM changeset_items AS items, LATERAL (
    SELECT ${restoredBySql} AS index FROM config_revisions AS revision
    ${joinAdjacentRevisions}
    WHERE revision.project_id = items.project_id AND revision.key = items.key AND revision.version = items.version LIMIT 1
  ) AS restoration
  WHERE items.index = ANY ($1) AND items.version IS DISTINCT FROM items.previous_version
  GROUP BY items.index`;

const undosSql = `SELECT index, undoes_index AS "undoesIndex", completes_undo AS "isComplete" FROM changesets
  WHERE undoes_index = ANY ($1)`;
/** The number of undos of undos that are followed. */
const maxUndoDepth = 20;

type UndoEffect = 'undone' | 'partly' | 'redone';

interface UndoRow {
  readonly index: string;
  readonly undoesIndex: string;
  readonly isComplete: boolean;
}

/** Returns what an undo does to its change now, given how far later undos have reversed the undo itself. */
function effectOf({ isComplete }: UndoRow, effectsOnUndo: ReadonlySet<UndoEffect> | undefined): UndoEffect {
  if (effectsOnUndo?.has('undone')) return 'redone';
  return isComplete && !effectsOnUndo?.has('partly') ? 'undone' : 'partly';
}

/** Maps the log index of each change to the effects of its undos. */
async function loadUndoEffects(
  transaction: EntityManager,
  indexes: readonly number[],
  depth = 0,
): Promise<ReadonlyMap<number, ReadonlySet<UndoEffect>>> {
  const effectsByChange = new Map<number, Set<UndoEffect>>();
  if (indexes.length === 0 || depth === maxUndoDepth) return effectsByChange;
  const undos = await transaction.query<UndoRow[]>(undosSql, [indexes]);
  const undoIndexes = undos.map(({ index }) => Number(index));
  const effectsOnUndos = await loadUndoEffects(transaction, undoIndexes, depth + 1);
  for (const undo of undos) {
    const effects = effectsByChange.get(Number(undo.undoesIndex)) ?? new Set<UndoEffect>();
    effects.add(effectOf(undo, effectsOnUndos.get(Number(undo.index))));
    effectsByChange.set(Number(undo.undoesIndex), effects);
  }
  return effectsByChange;
}

interface PastChange {
  readonly index: number;
  /** The ID of the changeset that reverted it. Used only if no undo is recorded, because a redo leaves it set. */
  readonly revertedBy?: string | null;
  /** For a single-config change, the index of the next change if that restored the previous content. */
  readonly restoredBy?: number | null;
}

/** Returns a function that says how much of one of these changes is undone now. */
export async function loadUndoStatus(transaction: EntityManager, changes: readonly PastChange[]) {
  const indexes = changes.map(({ index }) => index);
  const rows = await transaction.query<{ index: string; restoredBy: (number | null)[] }[]>(restorationsSql, [indexes]);
  // A single-config change supplies its own `restoredBy`. For a changeset, the queried list replaces that entry.
  const restorations = new Map(changes.map(({ index, restoredBy = null }) => [index, [restoredBy]]));
  for (const { index, restoredBy } of rows) restorations.set(Number(index), restoredBy);
  const restoringIndexes = [...restorations.values()].flat().filter((index) => index !== null);
  const effectsByChange = await loadUndoEffects(transaction, [...new Set([...indexes, ...restoringIndexes])]);
  // Null means that the config was not restored. A restoration stops counting when it is undone or expires.
  const stillRestores = (index: number | null): boolean => index !== null && !effectsByChange.get(index)?.has('undone');
  return ({ index, revertedBy = null }: PastChange) => {
    const undoEffects = effectsByChange.get(index);
    const restorationPerConfig = restorations.get(index) ?? [null];
    const isFullyRestored = restorationPerConfig.every(stillRestores);
    if (!undoEffects) {
      const isUndone = isFullyRestored || revertedBy !== null;
      return { isUndone, isPartlyUndone: !isUndone && restorationPerConfig.some(stillRestores) };
    }
    // After a redo, the change is in effect again, despite its restorations.
    const isUndone = undoEffects.has('undone') || (isFullyRestored && !undoEffects.has('redone'));
    return { isUndone, isPartlyUndone: !isUndone && undoEffects.has('partly') };
  };
}
