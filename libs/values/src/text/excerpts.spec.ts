import * as fc from 'fast-check';
import { shortenPair, truncate } from './excerpts';

const text = fc.string({
  unit: fc.constantFrom('a', 'b', '…', '😀', '😁', '👩‍🚀', '\u0301'),
  maxLength: 200,
  size: 'max',
});

describe('truncate', () => {
  it('stays within the limit and leaves short text alone', async () => {
    await fc.assert(
      fc.property(text, fc.integer({ min: 1, max: 300 }), (input, maxLength) => {
        const cut = truncate(input, maxLength);
        expect(cut.length <= maxLength && cut.isWellFormed()).toBe(true);
        expect(cut === input).toBe(input.length <= maxLength);
      }),
    );
  });

  it('never splits an emoji', () => {
    expect(truncate('ab👩‍🚀cd', 6)).toBe('ab…');
  });
});

describe('shortenPair', () => {
  const [x, y] = ['x'.repeat(500), 'y'.repeat(500)];

  it('never makes different values look the same', async () => {
    await fc.assert(
      fc.property(text, text, text, text, (start, one, other, end) => {
        const [left, right] = shortenPair(start + one + end, start + other + end, 120);
        expect(left === right).toBe(one === other);
        expect(left.isWellFormed() && right.isWellFormed()).toBe(true);
      }),
    );
  });

  it('trims the common prefix and suffix', () => {
    const around = 'x'.repeat(30);
    expect(shortenPair(`${x}old${x}`, `${x}new${x}`, 120)).toEqual([
      `…${around}old${around}…`,
      `…${around}new${around}…`,
    ]);
  });

  it('keeps the first and the last difference, or all of them on request', () => {
    const values = [`1${x}2${y}3`, `4${x}5${y}6`] as const;
    expect(shortenPair(...values, 120)).toEqual([
      expect.stringMatching(/^1x+…y+3$/),
      expect.stringMatching(/^4x+…y+6$/),
    ]);
    expect(shortenPair(...values, 120, { keepDifference: true })).toEqual(values);
  });
});
