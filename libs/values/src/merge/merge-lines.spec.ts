import { mergeLines, mergeTextContents } from './merge-lines';

const lines = (letters: string): string => letters.replace(/./g, '$&\n');

describe('mergeLines', () => {
  it.each([
    ['edits of different lines', 'Abcd', 'abcD', 'AbcD'],
    ['edits of adjacent lines', 'aBcd', 'abCd', 'aBCd'],
    ['an insertion and a removal', 'xabcd', 'abd', 'xabd'],
    ['the same edit on both sides', 'aBcd', 'aBcD', 'aBcD'],
    ['the same edit next to an edit of one side', 'aBcd', 'aBCd', 'aBCd'],
    ['the same edit between edits of both sides', 'ABcd', 'aBCd', 'ABCd'],
  ])('combines %s', (_, ours, theirs, merged) => {
    expect(mergeLines(lines('abcd'), lines(ours), lines(theirs))).toMatchObject({ text: lines(merged), conflicts: [] });
  });

  it.each([
    ['the same line', 'xaBcd', 'aZcD', 'xaBcD', { line: 3, ours: 'B\n', theirs: 'Z\n' }],
    ['runs that differ in a shared line', 'ABcd', 'aZCd', 'ABcd', { line: 1, ours: 'A\nB\nc\n', theirs: 'a\nZ\nC\n' }],
    ['insertions at one position', 'abxcd', 'abycd', 'abxcd', { line: 3, ours: 'x\n', theirs: 'y\n' }],
    ['an edit of a removed line', 'ad', 'abCd', 'ad', { line: 2, ours: '', theirs: 'b\nC\n' }],
  ])('reports a conflict for %s, and keeps our lines', (_, ours, theirs, merged, conflict) => {
    expect(mergeLines(lines('abcd'), lines(ours), lines(theirs))).toMatchObject({
      text: lines(merged),
      conflicts: [conflict],
    });
  });
});

it.each([
  ['a line inserted next to ours', 'a\nB\nc', 'a\nb\nx\nc', 'a\nB\nx\nc'],
  ['their edit of the next line', 'a\nB\nc', 'a\nX\nY', 'a\nB\nY'],
  ['lines that both appended', 'a\nb\nc\nx', 'a\nb\nc\ny', 'a\nb\nc\ny\nx'],
  ['one copy of a line that both appended', 'a\nb\nc\nx', 'a\nb\nc\nx', 'a\nb\nc\nx'],
  ['nothing of a text that we replaced', 'x\ny\nz', 'a\nnew\nb\nc', 'x\ny\nz'],
])('an overwriting merge keeps %s', (_, ours, theirs, merged) => {
  expect(mergeTextContents({ base: 'a\nb\nc', ours, theirs }, { overwrites: true })?.content).toBe(merged);
});
