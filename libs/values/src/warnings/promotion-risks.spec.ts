import { findSkippedKeys } from './promotion-risks';

const omissions = {
  kept: [{ key: 'deleted', pointer: '', value: { port: 1 } }],
  skipped: [{ key: 'temporary' }],
  unmerged: [
    { key: 'conflicting', reason: 'conflict' },
    { key: 'unmerged', reason: 'not-requested' },
  ],
};
const skippedKeys = (namedKeys: readonly string[]): readonly string[] =>
  findSkippedKeys(omissions, namedKeys).map(({ key }) => key);

it('finds the changes that a promotion of all configs skips', () => {
  expect(skippedKeys([])).toEqual(['temporary', 'conflicting']);
});

it('counts a blocked deletion and a merge that is turned off only if their keys are named', () => {
  expect(skippedKeys(['deleted', 'unmerged'])).toEqual(['deleted', 'temporary', 'conflicting', 'unmerged']);
});
