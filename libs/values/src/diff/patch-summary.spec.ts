import { summarizePatch } from './patch-summary';

const summarize = (...steps: readonly string[]): string[] =>
  summarizePatch(steps.map((step) => ({ op: step.split(' ')[0] ?? '', path: step.split(' ')[1] ?? '' }))).map(
    ({ op, path }) => `${op} ${path}`,
  );

it('keeps only the removal of a field that is added, replaced and removed', () => {
  expect(summarize('replace /a', 'add /b', 'replace /b', 'remove /b', 'add /c')).toEqual([
    'replace /a',
    'remove /b',
    'add /c',
  ]);
});

it.each([
  [['add /a/0', 'replace /a/0', 'remove /a/0']],
  [['add /a', 'replace /a']],
  [['add /a', 'replace /b', 'remove /a']],
  [['add /a', 'replace /a', 'remove /b']],
])('keeps all of %j', (steps) => {
  expect(summarize(...steps)).toEqual(steps);
});
