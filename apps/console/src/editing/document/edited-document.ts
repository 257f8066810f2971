import { history, isolateHistory, redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import { Compartment, EditorState, type Extension, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { Subject } from '../../api/subject';
import type { TextEdit } from '../../json/json-edits';
import { type ParsedJson, parseJson } from '../../json/json-tree';

/** The names of the inputs that show text which is not in the draft, by their React IDs. */
export type IncompleteInputs = ReadonlyMap<string, string>;

export interface DocumentView {
  readonly text: string;
  readonly parsed: ParsedJson;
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
  readonly incompleteFields = new Subject<IncompleteInputs>(new Map());
  readonly #editorCompartment = new Compartment();
  readonly #historyCompartment = new Compartment();
  #state: EditorState;
  #attachedView: EditorView | undefined;
  #pendingCursor: number | undefined;

  constructor(text: string) {
    this.#state = EditorState.create({
      doc: text,
      extensions: [this.#historyCompartment.of(history()), this.#editorCompartment.of([])],
    });
    this.view = new Subject(viewOf(this.#state));
  }

  /** Replaces the text and clears the undo history. A mounted editor keeps its configuration. */
  reset(text: string): void {
    this.replace(text);
    this.clearHistory();
  }

  clearHistory(): void {
    this.#dispatch({ effects: this.#historyCompartment.reconfigure([]) });
    this.#dispatch({ effects: this.#historyCompartment.reconfigure(history()) });
  }

  get text(): string {
    return this.view.get().text;
  }

  /** With `isolateUndo`, the edit is a separate undo step, however soon the next edit follows. */
  edit(edits: readonly TextEdit[], { isolateUndo = false } = {}): void {
    if (edits.length === 0) return;
    const annotations = isolateUndo ? isolateHistory.of('full') : undefined;
    this.#dispatch({ changes: [...edits], userEvent: 'input.type', annotations });
  }

  replace(text: string): void {
    if (text !== this.text) this.edit([{ from: 0, to: this.text.length, insert: text }], { isolateUndo: true });
  }

  readonly undo = (): void => void undo(this.#commandTarget());
  readonly redo = (): void => void redo(this.#commandTarget());

  /** Moves the cursor to an offset, now or when the text editor is mounted. */
  moveCursor(offset: number): void {
    this.#pendingCursor = offset;
    const view = this.#attachedView;
    if (!view) return;
    this.#pendingCursor = undefined;
    view.dispatch({ selection: { anchor: Math.min(offset, view.state.doc.length) }, scrollIntoView: true });
    view.focus();
  }

  /** The state for an editor that is about to be mounted. */
  stateFor(extensions: Extension): EditorState {
    return this.#state.update({ effects: this.#editorCompartment.reconfigure(extensions) }).state;
  }

  attach(view: EditorView): () => void {
    this.#attachedView = view;
    if (this.#pendingCursor !== undefined) this.moveCursor(this.#pendingCursor);
    return () => {
      this.#attachedView = undefined;
      this.#state = view.state.update({ effects: this.#editorCompartment.reconfigure([]) }).state;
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
    if (this.#attachedView) this.#attachedView.dispatch(spec);
    else this.syncState(this.#state.update(spec).state);
  }

  #commandTarget() {
    const view = this.#attachedView;
    if (view) return view;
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
