import { describeKeptOverride, formatOverrideListItem, describeRemovedOverride } from './describe-overrides';

it.each([
  [
    { pointer: '/port', value: 9, parentValue: 2 },
    'production keeps its override of app/port: 9, not 2.',
    'This promotion removes the override of app/port: the base project now has the same value, 9.',
  ],
  [
    { pointer: '/port', isCut: true },
    'production keeps its override of app/port (values omitted).',
    'This promotion removes the override of app/port: the base project now has the same value.',
  ],
  [
    { pointer: '', value: { a: 1 }, parentValue: { a: 2 }, combines: 5000 },
    'production keeps its overrides in app: 5000 overrides, too many to list.',
    'Overrides in app now match the base project: 5000 overrides, too many to list.',
  ],
  [
    { pointer: '', combines: 1, isCut: true },
    'production keeps its overrides in app: 1 override, not listed.',
    'Overrides in app now match the base project: 1 override, not listed.',
  ],
])('describes the override %j', (fields, kept, ended) => {
  const override = { key: 'app', ...fields };
  expect([describeKeptOverride('production', override), describeRemovedOverride(override)]).toEqual([kept, ended]);
});

it.each([
  [{ value: 9 }, '9 (not in the base project)'],
  [{ parentValue: 2 }, 'removed, not 2'],
  [{ value: null, parentValue: 2 }, 'null, not 2'],
])('tells a missing value from null in %j', (values, text) => {
  expect(describeKeptOverride('production', { key: 'app', pointer: '/port', ...values })).toBe(
    `production keeps its override of app/port: ${text}.`,
  );
});

it('shows an overridden template as a diff by lines', () => {
  const override = { key: 'app.conf', pointer: '/$template', parentValue: 'a\nb\n', value: 'a\nc\n' };
  const diff = ['  @@ -1,2 +1,2 @@', '   a', '  -b', '  +c'];
  expect(describeKeptOverride('production', override)).toEqual([
    'production keeps its override of app.conf, which differs from the base:',
    ...diff,
  ]);
  expect(formatOverrideListItem(override)).toEqual(['app.conf', ...diff]);
});

it('lists only the differing fields of a config that both projects created', () => {
  const override = { key: 'app', pointer: '', value: { a: 1, port: 9 }, parentValue: { a: 1, port: 2 } };
  expect(describeKeptOverride('production', override)).toEqual([
    'production keeps its override of app/port: 9, not 2.',
  ]);
});
