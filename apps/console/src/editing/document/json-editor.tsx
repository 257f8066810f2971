import { autocompletion, closeBrackets, closeBracketsKeymap, completionKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, historyKeymap } from '@codemirror/commands';
import { json } from '@codemirror/lang-json';
import { bracketMatching, foldGutter, foldKeymap, indentOnInput } from '@codemirror/language';
import { type Diagnostic, lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { highlightSelectionMatches, searchKeymap } from '@codemirror/search';
import { Compartment, EditorState } from '@codemirror/state';
import { drawSelection, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { useEffect, useRef, useState } from 'react';
import type { EditedDocument } from './edited-document';
import { editorTheme } from './editor-theme';
import type { SchemaBundle } from '../schema/schema-bundle';

export interface JsonEditorProps {
  readonly document: EditedDocument;
  readonly label: string;
  readonly diagnostics: readonly Diagnostic[];
  readonly schema?: SchemaBundle | undefined;
  readonly isReadOnly?: boolean;
}

/** Tab is not bound, so it moves focus out of the editor and keyboard users are not trapped. */
const editorKeymap = keymap.of([
  ...closeBracketsKeymap,
  ...defaultKeymap,
  ...searchKeymap,
  ...historyKeymap,
  ...foldKeymap,
  ...completionKeymap,
  ...lintKeymap,
]);

export function JsonEditor({ document, label, diagnostics, schema, isReadOnly = false }: JsonEditorProps) {
  const container = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(undefined);
  const [schemaCompartment] = useState(() => new Compartment());
  const [readOnlyCompartment] = useState(() => new Compartment());
  useEffect(() => {
    const view = new EditorView({
      parent: container.current ?? undefined,
      state: document.stateFor([
        lineNumbers(),
        foldGutter(),
        lintGutter(),
        drawSelection(),
        indentOnInput(),
        bracketMatching(),
        closeBrackets(),
        autocompletion({ icons: false }),
        highlightSelectionMatches(),
        json(),
        editorKeymap,
        editorTheme,
        readOnlyCompartment.of(EditorState.readOnly.of(isReadOnly)),
        EditorView.lineWrapping,
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        EditorView.updateListener.of(({ state }) => document.syncState(state)),
        schemaCompartment.of([]),
      ]),
    });
    editor.current = view;
    const detach = document.attach(view);
    return () => {
      detach();
      view.destroy();
    };
    // oxlint-disable-next-line react/exhaustive-deps -- The next effect applies `isReadOnly` without recreating the editor.
  }, [document, label]);
  // Reconfigure the editor instead of recreating it, because permissions often load after the user has started typing.
  useEffect(
    () => editor.current?.dispatch({ effects: readOnlyCompartment.reconfigure(EditorState.readOnly.of(isReadOnly)) }),
    [isReadOnly, readOnlyCompartment],
  );
  useEffect(() => {
    const view = editor.current;
    if (!view) return;
    const docLength = view.state.doc.length;
    const clamped = diagnostics.map((diagnostic) => ({ ...diagnostic, to: Math.min(diagnostic.to, docLength) }));
    view.dispatch(
      setDiagnostics(
        view.state,
        clamped.filter(({ from, to }) => from <= to),
      ),
    );
  }, [diagnostics, document, label]);
  useEffect(() => {
    if (!schema) return undefined;
    let isActive = true;
    // Loaded lazily: the code for completions and tooltips is large, and the editor works without it.
    void import('./schema-extension').then(({ schemaExtension }) => {
      if (isActive) editor.current?.dispatch({ effects: schemaCompartment.reconfigure(schemaExtension(schema)) });
    });
    return () => void (isActive = false);
  }, [schema, document, label, schemaCompartment]);
  return <div ref={container} className="json-editor" />;
}
