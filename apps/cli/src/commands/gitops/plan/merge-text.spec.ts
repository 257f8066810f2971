import { mergeText } from './merge-text';

it('merges templates into a template', () => {
  const [base, local, stored] = [{ $template: 'a\nb\n' }, { $template: 'A\nb\n' }, { $template: 'a\nB\n' }];
  expect(mergeText(base, local, stored)).toEqual({ content: { $template: 'A\nB\n' }, conflicts: [] });
});

it('never merges lines of plain text into a template', () => {
  expect(mergeText('a\nb\n', { $template: 'a\nb\n' }, 'a\n{{secret db}}\n')).toBeUndefined();
  expect(mergeText('a\nb\n', 'a\n{{secret db}}\n', { $template: 'a\nb\n' })).toBeUndefined();
});

it.each([
  ['added', 'x\ny\na\nb\nc\ntheirs\n'],
  ['removed', 'c\ntheirs\n'],
])('reports the line in the local file if the server has %s lines above', (_change, stored) => {
  expect(mergeText('a\nb\nc\nd\n', 'a\nb\nc\nours\n', stored)?.conflicts).toEqual([
    { line: 4, ours: 'ours\n', theirs: 'theirs\n' },
  ]);
});

it('leaves single lines, and strings inside objects, to the merge of values', () => {
  expect(mergeText('a', 'b', 'c')).toBeUndefined();
  expect(mergeText({ ca: 'a\nb\n' }, { ca: 'A\nb\n' }, { ca: 'a\nB\n' })).toBeUndefined();
});
