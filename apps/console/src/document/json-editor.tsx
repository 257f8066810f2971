import { autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, historyKeymap } from '@codemirror/commands';
import { json } from '@codemirror/lang-json';
import { bracketMatching, foldGutter, foldKeymap, indentOnInput } from '@codemirror/language';
import type { Diagnostic } from '@codemirror/lint';
import { lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { highlightSelectionMatches, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState } from '@codemirror/state';
import { drawSelection, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import type { EditedDocument } from './edited-document';
import { editorLook } from './editor-look';
import type { SchemaBundle } from './schema-bundle';

export interface JsonEditorProps {
  readonly document: EditedDocument;
  readonly label: string;
  readonly mistakes: readonly Diagnostic[];
  readonly schema?: SchemaBundle | undefined;
  readonly isReadOnly?: boolean;
}

/** Tab is not bound, so it moves focus out of the editor and keyboard users are not trapped. */
const keys = keymap.of([
  ...[...closeBracketsKeymap, ...defaultKeymap, ...searchKeymap, ...historyKeymap],
  ...[...foldKeymap, ...completionKeymap, ...lintKeymap],
]);

export function JsonEditor({ document, label, mistakes, schema, isReadOnly = false }: JsonEditorProps) {
  const place = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(undefined);
  const [knowledge] = useState(() => new Compartment());
  const [access] = useState(() => new Compartment());
  useEffect(() => {
    const view = new EditorView({
      parent: place.current ?? undefined,
      state: document.stateFor([
        ...[lineNumbers(), foldGutter(), lintGutter(), drawSelection(), indentOnInput(), bracketMatching()],
        ...[closeBrackets(), autocompletion({ icons: false }), highlightSelectionMatches(), json(), keys, editorLook],
        access.of(EditorState.readOnly.of(isReadOnly)),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of(({ state }) => document.follow(state)),
        knowledge.of([]),
      ]),
    });
    editor.current = view;
    const detach = document.attach(view);
    return () => {
      detach();
      view.destroy();
    };
  }, [document, label]);
  // Reconfigure the editor instead of recreating it, because permissions often load after the user has started typing.
  useEffect(
    () => editor.current?.dispatch({ effects: access.reconfigure(EditorState.readOnly.of(isReadOnly)) }),
    [isReadOnly],
  );
  useEffect(() => {
    const view = editor.current;
    if (!view) return;
    const most = view.state.doc.length;
    const shown = mistakes.map((mistake) => ({ ...mistake, to: Math.min(mistake.to, most) }));
    view.dispatch(
      setDiagnostics(
        view.state,
        shown.filter(({ from, to }) => from <= to),
      ),
    );
  }, [mistakes, document, label]);
  useEffect(() => {
    if (!schema) return undefined;
    let isWanted = true;
    // Loaded lazily: the code for completions and tooltips is large, and the editor works without it.
    void import('./schema-knowledge').then(({ schemaKnowledge }) => {
      if (isWanted) editor.current?.dispatch({ effects: knowledge.reconfigure(schemaKnowledge(schema)) });
    });
    return () => void (isWanted = false);
  }, [schema, document, label]);
  return <div ref={place} className="json-editor" />;
}
