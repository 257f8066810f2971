import { mergeText } from './merge-text';

it('merges templates into a template', () => {
  const [base, local, stored] = [{ $template: 'a\nb\n' }, { $template: 'A\nb\n' }, { $template: 'a\nB\n' }];
  expect(mergeText({ base, ours: local, theirs: stored })).toEqual({ content: { $template: 'A\nB\n' }, conflicts: [] });
});

it('never merges lines of plain text into a template', () => {
  expect(mergeText({ base: 'a\nb\n', ours: { $template: 'a\nb\n' }, theirs: 'a\n{{secret db}}\n' })).toBeUndefined();
  expect(mergeText({ base: 'a\nb\n', ours: 'a\n{{secret db}}\n', theirs: { $template: 'a\nb\n' } })).toBeUndefined();
});

it.each([
  ['added', 'x\ny\na\nb\nc\ntheirs\n'],
  ['removed', 'c\ntheirs\n'],
])('reports the line in the local file if the server has %s lines above', (_change, stored) => {
  expect(mergeText({ base: 'a\nb\nc\nd\n', ours: 'a\nb\nc\nours\n', theirs: stored })?.conflicts).toEqual([
    { line: 4, ours: 'ours\n', theirs: 'theirs\n' },
  ]);
});

it('leaves single lines, and strings inside objects, to the merge of values', () => {
  expect(mergeText({ base: 'a', ours: 'b', theirs: 'c' })).toBeUndefined();
  expect(mergeText({ base: { ca: 'a\nb\n' }, ours: { ca: 'A\nb\n' }, theirs: { ca: 'a\nB\n' } })).toBeUndefined();
});
