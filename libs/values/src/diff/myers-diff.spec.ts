import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { myersDiff } from './myers-diff';

/** The textbook dynamic programming solution. */
function longestCommon(before: readonly number[], after: readonly number[]): number {
  let row = after.map(() => 0).concat(0);
  for (const item of before) {
    const next = [0];
    after.forEach((other, index) =>
      next.push(item === other ? (row[index] ?? 0) + 1 : Math.max(row[index + 1] ?? 0, next[index] ?? 0)),
    );
    row = next;
  }
  return Math.max(...row);
}

describe('myersDiff', () => {
  const sequences = fc.array(fc.nat(5), { maxLength: 25 });

  it('finds a longest common subsequence', async () => {
    const property = fc.property(sequences, sequences, (before, after) => {
      const { pairs = [] } = myersDiff(before, after, 100_000);
      expect(pairs).toHaveLength(longestCommon(before, after));
      let last = { oldIndex: -1, newIndex: -1 };
      for (const pair of pairs) {
        expect(before[pair.oldIndex]).toBe(after[pair.newIndex]);
        expect(pair.oldIndex > last.oldIndex && pair.newIndex > last.newIndex).toBe(true);
        last = pair;
      }
    });
    await fc.assert(property, { numRuns: cases(200) });
  });

  it('gives up before exceeding its work limit', async () => {
    const property = fc.property(sequences, sequences, fc.nat(60), (before, after, maxWork) => {
      expect(myersDiff(before, after, maxWork).work).toBeLessThanOrEqual(maxWork);
    });
    await fc.assert(property, { numRuns: cases(100) });
  });
});
