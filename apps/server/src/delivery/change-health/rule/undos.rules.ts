// Pairs the changes of a config with their undos. A restart after both uses neither for the first time.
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
 * Takes the changes oldest first. An undo restores the content from before the last change that still stands. A rotation
 * leaves the content as it is, so it is never undone, and keeps the changes before it standing.
 */
export function findUndoneChanges(key: string, history: readonly PastChange[]): readonly UndoneChange[] {
  const contentOf = (change: PastChange | undefined) => change?.contentIds?.[key] ?? undefined;
  const standing: PastChange[] = [];
  const undone: UndoneChange[] = [];
  for (const next of history.filter(({ keys }) => keys.includes(key))) {
    const last = standing.at(-1);
    const content = contentOf(next);
    const isUndo = content !== undefined && content === contentOf(standing.at(-2)) && content !== contentOf(last);
    if (last && isUndo) {
      undone.push({ change: last, undo: next });
      standing.pop();
    } else standing.push(next);
  }
  return undone;
}
