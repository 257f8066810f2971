import { allCases } from './all-cases';
import { readLimitRows } from './limit-rows';

it('has a case for each row of docs/reference/limits.md, or a reason why it has none', () => {
  const names = readLimitRows().map(({ name }) => name);
  expect(Object.keys(allCases).sort()).toEqual(names.sort());
});
