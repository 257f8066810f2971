// Finds the changes of a config that a later change has undone, by restoring the previous content. An app that reads
// the config only at startup, and restarts after both, has used neither. So neither is a suspect if it then fails.
import type { NotedChange } from './window.rules';

/** A published change, as loaded from the stored versions of its configs (`keys`). */
export interface PastChange extends NotedChange {
  /**
   * An opaque ID, by config key, for the content that the change wrote. Equal IDs mean equal content. The ID is null or
   * missing if the content is unknown, as after an erasure.
   */
  readonly contentIds?: Readonly<Partial<Record<string, string | number | null>>>;
}

export interface UndoneChange {
  readonly change: PastChange;
  readonly undo: PastChange;
}

/**
 * Takes the changes oldest first, and keeps a stack of those that are not undone (`standing`). A change undoes the top
 * one if it restores the content of the one below. With the contents A, B, C, B, A, the second B undoes C, and the
 * second A undoes the first B.
 *
 * Rotating a secret is a change that leaves the config's content as it is. It is never undone, nor are earlier changes.
 */
export function findUndoneChanges(key: string, history: readonly PastChange[]): readonly UndoneChange[] {
  const contentOf = (change: PastChange | undefined) => change?.contentIds?.[key] ?? undefined;
  const standing: PastChange[] = [];
  const undone: UndoneChange[] = [];
  for (const next of history.filter(({ keys }) => keys.includes(key))) {
    const last = standing.at(-1);
    const content = contentOf(next);
    const restoresPrevious = content !== undefined && content === contentOf(standing.at(-2));
    // If the last change kept the content, it was a rotation, which equal content does not undo.
    if (last && restoresPrevious && content !== contentOf(last)) {
      undone.push({ change: last, undo: next });
      standing.pop();
    } else {
      standing.push(next);
    }
  }
  return undone;
}
