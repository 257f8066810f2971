import { defaultColumns, lastStagesOf } from './column-choices';

const columns = (names: string) => names.split(' ').map((id) => ({ id, environment: id === 'base' ? null : id }));

it.each([
  ['base dev staging production', 'staging production'],
  ['base staging prod-eu prod-us', 'staging prod-eu prod-us'],
  ['base dev staging', 'dev staging'],
  ['prod-ap prod-eu prod-us', 'prod-eu prod-us'],
])('takes from %s the last stages %s', (all, expected) =>
  expect(lastStagesOf(columns(all))).toEqual(columns(expected)),
);

it('shows staging by default, however many production environments there are', () => {
  const all = columns('base dev staging prod-a prod-b prod-c prod-d');
  expect(defaultColumns(all, 'base', 4)).toEqual(columns('base staging prod-b prod-c prod-d'));
  expect(defaultColumns(all, 'base', 1)).toEqual(columns('base prod-d'));
});
