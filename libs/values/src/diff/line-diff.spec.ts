import * as fc from 'fast-check';
import { diffLines, splitLines } from './line-diff';

const text = fc.array(fc.constantFrom('a\n', 'b\n', 'c\r\n', '\n', 'd'), { maxLength: 40, size: 'max' });

describe('diffLines', () => {
  it('shows changed lines with their context and line numbers', () => {
    expect(diffLines('1\n2\n3\n4\n5\n6\n', '0\n1\n2\n3\n4\n5\nsix', 1)).toEqual([
      { beforeLine: 1, afterLine: 1, lines: ['+0\n', ' 1\n'] },
      { beforeLine: 5, afterLine: 6, lines: [' 5\n', '-6\n', '+six'] },
    ]);
  });

  it('returns hunks that turn the old text into the new one', async () => {
    await fc.assert(
      fc.property(text, text, fc.nat(3), (beforeParts, afterParts, context) => {
        const [before, after] = [beforeParts.join(''), afterParts.join('')];
        const lines = splitLines(before);
        for (const hunk of diffLines(before, after, context)) {
          const without = (sign: string) => hunk.lines.filter((line) => line[0] !== sign).map((line) => line.slice(1));
          expect(lines.splice(hunk.afterLine - 1, without('+').length, ...without('-'))).toEqual(without('+'));
        }
        expect(lines.join('')).toBe(after);
      }),
      { seed: 1, numRuns: 500 },
    );
  });
});
