import { Compartment, EditorState, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { removeValue, setValue } from '../../json/json-edits';
import { EditedDocument } from './edited-document';

const text = '{\n  "id": 9223372036854775807,\n  "port": 8080,\n  "rate": 1.0\n}';

describe('EditedDocument', () => {
  it('shares one undo history between form and text edits, and preserves untouched text', () => {
    const document = new EditedDocument(text);
    expect(document.view.get()).toMatchObject({ canUndo: false, canRedo: false });
    document.edit(setValue(document.text, ['port'], '81'), { isolateUndo: true });
    document.replace(document.text.replace('1.0', '2.50'));
    expect(document.text).toBe(text.replace('8080', '81').replace('1.0', '2.50'));
    document.undo();
    expect(document.text).toBe(text.replace('8080', '81'));
    document.undo();
    expect(document.text).toBe(text);
    document.redo();
    expect(document.text).toBe(text.replace('8080', '81'));
  });

  it('notifies subscribers of every change, including invalid JSON', () => {
    const document = new EditedDocument(text);
    const notifications: string[] = [];
    const stop = document.view.subscribe(() =>
      notifications.push(document.view.get().parsed.syntaxErrors[0]?.message ?? 'JSON'),
    );
    document.edit(removeValue(document.text, ['rate']));
    document.replace('{"port": }');
    stop();
    document.undo();
    expect(notifications).toEqual(['JSON', 'Expected a value']);
  });

  it('cannot undo past a reset', () => {
    const document = new EditedDocument(text);
    document.edit(setValue(document.text, ['port'], '81'));
    document.reset('{"port": 90}');
    document.undo();
    expect(document.view.get()).toMatchObject({ text: '{"port": 90}', canUndo: false });
    document.edit(setValue(document.text, ['port'], '91'));
    document.undo();
    expect(document.text).toBe('{"port": 90}');
  });

  it("keeps the open editor's configuration after a reset", () => {
    const document = new EditedDocument(text);
    const [width, { tabSize }] = [new Compartment(), EditorState];
    const view = {
      state: document.stateFor(width.of(tabSize.of(2))),
      dispatch(spec: TransactionSpec): void {
        this.state = this.state.update(spec).state;
        document.syncState(this.state);
      },
    };
    document.attach(view as unknown as EditorView);
    view.dispatch({ effects: width.reconfigure(tabSize.of(8)) });
    document.reset('{"port": 90}');
    expect([view.state.tabSize, document.text]).toEqual([8, '{"port": 90}']);
  });
});
