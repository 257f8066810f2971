import { describeEnded, describeKept } from './describe-overrides';

it.each([
  [
    { pointer: '/port', value: 9, parentValue: 2 },
    'production keeps its own app/port 9, not 2.',
    'app/port 9 is the value of the project again.',
  ],
  [
    { pointer: '/port', isCut: true },
    'production keeps its own app/port (values omitted).',
    'app/port (values omitted) is the value of the project again.',
  ],
  [
    { pointer: '', value: { a: 1 }, parentValue: { a: 2 }, combines: 5000 },
    'production keeps its overrides in app: 5000 overrides, too many to list.',
    'Overrides in app now match the project: 5000 overrides, too many to list.',
  ],
  [
    { pointer: '', combines: 1, isCut: true },
    'production keeps its overrides in app: 1 override, not listed.',
    'Overrides in app now match the project: 1 override, not listed.',
  ],
])('describes the override %j', (fields, kept, ended) => {
  const override = { key: 'app', ...fields };
  expect([describeKept('production', override), describeEnded(override)]).toEqual([kept, ended]);
});
