import * as fc from 'fast-check';
import { cases, isNightly } from '../../../../test/support/runner/cases';
import { alignItems } from './item-alignment';

const sequences = fc.array(fc.nat(12), { maxLength: 30 });

describe('alignItems', () => {
  it.each([0, 40, 10_000])(
    'consumes both sequences and keeps only equal items, with a budget of %i',
    async (budget) => {
      await fc.assert(
        fc.property(sequences, sequences, (before, after) => {
          let [oldIndex, newIndex] = [0, 0];
          for (const step of alignItems(before, after, budget).steps) {
            if (step === 'keep') expect(before[oldIndex]).toBe(after[newIndex]);
            if (step !== 'add') oldIndex++;
            if (step !== 'remove') newIndex++;
          }
          expect([oldIndex, newIndex]).toEqual([before.length, after.length]);
        }),
        { numRuns: cases(100) },
      );
    },
  );

  it('keeps the longest common subsequence if the budget allows', () => {
    const { steps } = alignItems([1, 2, 3, 4, 5], [9, 2, 8, 4, 7, 7], 1000);
    expect(steps.filter((step) => step === 'keep')).toHaveLength(2);
  });

  it('aligns unique items, including moved ones, without building a table', () => {
    const before = Array.from({ length: 1000 }, (_, index) => index);
    const after = [...before.slice(500), 5000, ...before.slice(0, 500).filter((item) => item % 100 !== 0)];
    const { steps, work } = alignItems(before, after, 0);
    expect(work).toBe(0);
    expect(steps.filter((step) => step === 'keep')).toHaveLength(500);
  });

  it('reports few changes for a long list with repeated items', () => {
    for (const length of isNightly ? [499, 20_000, 100_000] : [499, 5_000]) {
      const before = Array.from({ length }, (_, index) => (index * index) % 7);
      const { steps } = alignItems(before, [8, ...before, 9], 250_000);
      expect(steps.filter((step) => step !== 'keep')).toEqual(['add', 'add']);
    }
  });

  it('never computes more cells than its budget', async () => {
    await fc.assert(
      fc.property(sequences, sequences, fc.nat(300), (before, after, budget) => {
        expect(alignItems(before, after, budget).work).toBeLessThanOrEqual(budget);
      }),
    );
  });
});
