// Finds the changes of a config that a later change has undone, by restoring the previous content. An app that reads
// the config only at startup, and restarts after both, has used neither. So neither is a suspect if it then fails.
import type { NotedChange } from './window.rules';

/** A change from the history. */
export interface PastChange extends NotedChange {
  /** Identifies the content that each config got. Equal IDs mean equal content, and an unknown one is missing. */
  readonly contentIds?: Readonly<Partial<Record<string, string | number | null>>>;
}

export interface UndoneChange {
  readonly change: PastChange;
  readonly undo: PastChange;
}

/**
 * Takes the changes oldest first. A change stands until it is undone, and an undo restores the content from before the
 * last one that stands. Rotating a secret leaves the content as it is, so it is never undone, nor are earlier changes.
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
