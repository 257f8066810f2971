import { defaultKeymap } from '@codemirror/commands';
import { type Diagnostic, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { searchKeymap } from '@codemirror/search';
import { Annotation, Compartment, EditorState } from '@codemirror/state';
import { drawSelection, EditorView, keymap, lineNumbers } from '@codemirror/view';
import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { TextEdit } from '../../json/json-edits';
import { editorTheme } from './editor-theme';
import { applyEditorEdits, editBetween, toEditorText } from './exact-text';
import { loadLanguage } from './text-languages';

interface TextEditorProps {
  /** The exact text, with its own line endings. */
  readonly text: string;
  readonly onChange: (text: string) => void;
  /** The undo history belongs to the whole document. */
  readonly history: { readonly undo: () => void; readonly redo: () => void };
  /** The name that selects the syntax highlighting. */
  readonly fileName: string;
  /** The attributes of the editable element, such as its accessible name. */
  readonly attributes: Readonly<Record<string, string>>;
  /** Their offsets refer to `toEditorText(text)`. */
  readonly diagnostics: readonly Diagnostic[];
  readonly hasLineNumbers: boolean;
  readonly isReadOnly: boolean;
  readonly viewRef: RefObject<EditorView | undefined>;
}

/** Marks a change that came from the `text` prop, and so must not be reported back. */
const fromProps = Annotation.define<true>();

/** Copies the line's indentation as it is. The default command would convert tabs and trim the line. */
function insertLineBreak(view: EditorView): boolean {
  const { state } = view;
  if (state.readOnly) return false;
  const { from } = state.selection.main;
  const [indentation = ''] = /^[ \t]*/.exec(state.sliceDoc(state.doc.lineAt(from).from, from)) ?? [];
  view.dispatch(state.replaceSelection(`\n${indentation}`), { scrollIntoView: true, userEvent: 'input' });
  return true;
}

/** A code editor that changes only the bytes that the user edits. */
export function TextEditor(props: TextEditorProps) {
  const { text, fileName, diagnostics, hasLineNumbers, isReadOnly, viewRef } = props;
  const container = useRef<HTMLDivElement>(null);
  const latest = useRef(props);
  const [{ language, options }] = useState(() => ({ language: new Compartment(), options: new Compartment() }));
  useLayoutEffect(() => void (latest.current = props));
  useLayoutEffect(() => {
    const historyKey = (key: string, action: 'undo' | 'redo') => ({
      key,
      stopPropagation: true,
      run: ({ state }: EditorView): boolean => {
        if (!state.readOnly) latest.current.history[action]();
        return true;
      },
    });
    const view = new EditorView({
      parent: container.current ?? undefined,
      doc: toEditorText(latest.current.text),
      extensions: [
        // Without this, a lone CR would become a line feed.
        EditorState.lineSeparator.of('\n'),
        EditorView.clipboardInputFilter.of((pasted) => pasted.replaceAll('\r\n', '\n')),
        drawSelection(),
        // Tab is not bound, so it moves focus out of the editor and keyboard users are not trapped.
        keymap.of([
          { key: 'Enter', run: insertLineBreak, shift: insertLineBreak },
          historyKey('Mod-z', 'undo'),
          historyKey('Mod-Shift-z', 'redo'),
          historyKey('Mod-y', 'redo'),
          ...defaultKeymap,
          ...searchKeymap,
          ...lintKeymap,
        ]),
        editorTheme,
        EditorView.lineWrapping,
        language.of([]),
        options.of([]),
        EditorView.updateListener.of(({ docChanged, changes, transactions }) => {
          if (!docChanged || transactions.some((transaction) => transaction.annotation(fromProps))) return;
          const edits: TextEdit[] = [];
          changes.iterChanges((from, to, _from, _to, inserted) => edits.push({ from, to, insert: String(inserted) }));
          // The next edit may arrive before React has rendered this one.
          latest.current = { ...latest.current, text: applyEditorEdits(latest.current.text, edits) };
          latest.current.onChange(latest.current.text);
        }),
      ],
    });
    viewRef.current = view;
    return () => view.destroy();
  }, [language, options, viewRef]);
  useLayoutEffect(() => {
    const view = viewRef.current;
    const [shown, next] = [view?.state.doc.toString(), toEditorText(text)];
    if (shown === undefined || shown === next) return;
    const changes = editBetween(shown, next);
    view?.dispatch({ changes, selection: { anchor: changes.from }, annotations: fromProps.of(true) });
  }, [text, viewRef]);
  const attributesJson = JSON.stringify(props.attributes);
  useLayoutEffect(() => {
    const attributes = { ...(JSON.parse(attributesJson) as Record<string, string>), tabindex: '0' };
    const extensions = [
      hasLineNumbers ? lineNumbers() : [],
      EditorState.readOnly.of(isReadOnly),
      EditorView.contentAttributes.of(attributes),
    ];
    viewRef.current?.dispatch({ effects: options.reconfigure(extensions) });
  }, [attributesJson, hasLineNumbers, isReadOnly, options, viewRef]);
  useLayoutEffect(
    () => viewRef.current?.dispatch(setDiagnostics(viewRef.current.state, diagnostics)),
    [diagnostics, viewRef],
  );
  useEffect(() => {
    let isActive = true;
    loadLanguage(fileName).then(
      (extension) => isActive && viewRef.current?.dispatch({ effects: language.reconfigure(extension) }),
      // The editor works without highlighting.
      () => undefined,
    );
    return () => void (isActive = false);
  }, [fileName, language, viewRef]);
  return <div ref={container} className="text-editor" />;
}
