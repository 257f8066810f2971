import { applyEditorEdits, describeEncoding, editBetween, toEditorText } from './exact-text';

const mixed = '\ufeffone\r\n\ttwo\nthree\rstill three\r\nfour';
const editTo = (text: string, change: (shown: string) => string): string =>
  applyEditorEdits(text, [editBetween(toEditorText(text), change(toEditorText(text)))]);

describe('editing exact text', () => {
  it.each(['one', 'two', 'still', 'four'])('keeps all other bytes when "%s" changes', (word) => {
    expect(editTo(mixed, (shown) => shown.replace(word, 'X'))).toBe(mixed.replace(word, 'X'));
  });

  it.each([
    ['one', '\r\n'],
    ['two', '\n'],
    ['four', '\r\n'],
  ])('gives a line inserted after "%s" the ending of that line', (word, ending) => {
    const end = toEditorText(mixed).indexOf(word) + word.length;
    const edited = applyEditorEdits(mixed, [{ from: end, to: end, insert: '\nnew' }]);
    expect(edited).toBe(mixed.replace(word, `${word}${ending}new`));
  });

  it('removes a whole CRLF, keeps the BOM first, and applies several edits', () => {
    const edits = [
      { from: 0, to: 0, insert: '>' },
      { from: 1, to: 2, insert: '' },
      { from: 4, to: 5, insert: 'C' },
    ];
    expect(applyEditorEdits('\ufeffa\r\nb\r\nc\r\n', edits)).toBe('\ufeff>ab\r\nC\r\n');
  });

  it('describes what the editor does not show', () => {
    expect([mixed, 'a\r\n', 'a'].map(describeEncoding)).toEqual([
      'LF and CRLF · BOM · no newline at end of file',
      'CRLF',
      '',
    ]);
  });
});
