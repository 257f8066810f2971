import { existsSync } from 'node:fs';
import { allCases } from './all-cases';
import { readLimitRows } from './limit-rows';

it('has a case for each row of docs/reference/limits.md', () => {
  const names = readLimitRows().map(({ name }) => name);
  expect(Object.keys(allCases).sort()).toEqual(names.sort());
});

it('names only test files that exist', () => {
  const files = Object.values(allCases).flatMap((limitCase) => (limitCase.tier === 'other' ? limitCase.file : []));
  expect(files.filter((file) => !existsSync(file))).toEqual([]);
});
