const [undo, redo] = ['Undo: ', 'Redo: '];

/** The title for undoing a change. Undoing an undo is a redo. */
export function undoTitle(title: string): string {
  if (title.startsWith(undo)) return redo + title.slice(undo.length);
  return undo + (title.startsWith(redo) ? title.slice(redo.length) : title);
}
