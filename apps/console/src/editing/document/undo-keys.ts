import type { KeyboardEvent } from 'react';
import type { EditedDocument } from './edited-document';

/** Makes the undo and redo shortcuts use the document's history instead of the browser's per-field history. */
export const createUndoKeyHandler =
  ({ undo, redo }: EditedDocument) =>
  (event: KeyboardEvent): void => {
    if (!(event.ctrlKey || event.metaKey) || event.altKey) return;
    const key = event.key.toLowerCase();
    if (key !== 'z' && key !== 'y') return;
    event.preventDefault();
    if (key === 'y' || event.shiftKey) redo();
    else undo();
  };
