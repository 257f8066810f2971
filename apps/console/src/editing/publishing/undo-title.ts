const [undoPrefix, redoPrefix] = ['Undo: ', 'Redo: '];

/** The title for undoing a change. Undoing an undo is a redo. */
export function undoTitle(title: string): string {
  if (title.startsWith(undoPrefix)) return redoPrefix + title.slice(undoPrefix.length);
  return undoPrefix + (title.startsWith(redoPrefix) ? title.slice(redoPrefix.length) : title);
}
