import { history, isolateHistory, redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import type { Extension, TransactionSpec } from '@codemirror/state';
import { Compartment, EditorState } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { Subject } from '../api/subject';
import type { TextEdit } from '../json/json-edits';
import type { Parsed } from '../json/json-tree';
import { parseJson } from '../json/json-tree';

export interface DocumentView {
  readonly text: string;
  readonly parsed: Parsed;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
}

/**
 * A document that can be edited both as a form and as text, with a single undo history. It wraps the CodeMirror state,
 * which exists even while no editor is mounted.
 */
export class EditedDocument {
  readonly view: Subject<DocumentView>;
  /** Form fields with incomplete input that has not been written to the text yet. */
  readonly unfinished = new Subject<ReadonlySet<string>>(new Set());
  readonly #editor = new Compartment();
  readonly #history = new Compartment();
  #state: EditorState;
  #attached: EditorView | undefined;
  #pendingCursor: number | undefined;

  constructor(text: string) {
    this.#state = EditorState.create({ doc: text, extensions: [this.#history.of(history()), this.#editor.of([])] });
    this.view = new Subject(viewOf(this.#state));
  }

  /** Replaces the text and clears the undo history. A mounted editor keeps its configuration. */
  restart(text: string): void {
    const changes = { from: 0, to: this.text.length, insert: text };
    this.#dispatch({ changes, effects: this.#history.reconfigure([]) });
    this.#dispatch({ effects: this.#history.reconfigure(history()) });
  }

  get text(): string {
    return this.view.get().text;
  }

  /** With `isAlone`, the edit is a separate undo step however soon the next one follows. */
  edit(edits: readonly TextEdit[], { isAlone = false } = {}): void {
    if (edits.length === 0) return;
    const annotations = isAlone ? isolateHistory.of('full') : undefined;
    this.#dispatch({ changes: [...edits], userEvent: 'input.type', annotations });
  }

  replace(text: string): void {
    if (text !== this.text) this.edit([{ from: 0, to: this.text.length, insert: text }], { isAlone: true });
  }

  readonly undo = (): void => void undo(this.#target());
  readonly redo = (): void => void redo(this.#target());

  /** Moves the cursor to an offset, now or when the text editor is mounted. */
  moveCursor(offset: number): void {
    this.#pendingCursor = offset;
    const view = this.#attached;
    if (!view) return;
    this.#pendingCursor = undefined;
    view.dispatch({ selection: { anchor: Math.min(offset, view.state.doc.length) }, scrollIntoView: true });
    view.focus();
  }

  /** The state for an editor that is about to be mounted. */
  stateFor(extensions: Extension): EditorState {
    return this.#state.update({ effects: this.#editor.reconfigure(extensions) }).state;
  }

  attach(view: EditorView): () => void {
    this.#attached = view;
    if (this.#pendingCursor !== undefined) this.moveCursor(this.#pendingCursor);
    return () => {
      this.#attached = undefined;
      this.#state = view.state.update({ effects: this.#editor.reconfigure([]) }).state;
    };
  }

  /** Called by the editor after each change. */
  readonly syncState = (state: EditorState): void => {
    this.#state = state;
    const previous = this.view.get();
    const next = viewOf(state, previous);
    if (next.text !== previous.text || next.canUndo !== previous.canUndo || next.canRedo !== previous.canRedo)
      this.view.set(next);
  };

  #dispatch(spec: TransactionSpec): void {
    if (this.#attached) this.#attached.dispatch(spec);
    else this.syncState(this.#state.update(spec).state);
  }

  #target() {
    const attached = this.#attached;
    if (attached) return attached;
    return { state: this.#state, dispatch: ({ state }: { state: EditorState }) => this.syncState(state) };
  }
}

function viewOf(state: EditorState, previous?: DocumentView): DocumentView {
  const text = state.doc.toString();
  return {
    text,
    parsed: previous?.text === text ? previous.parsed : parseJson(text),
    canUndo: undoDepth(state) > 0,
    canRedo: redoDepth(state) > 0,
  };
}
