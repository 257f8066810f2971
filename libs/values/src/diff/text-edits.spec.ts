import * as fc from 'fast-check';
import { cases } from '../../../../test/support/runner/cases';
import { applyEdits, invertEdits, textEdits } from './text-edits';

const text = fc
  .array(fc.constantFrom('a\n', 'ba\n', 'ab\n', 'c\r\n', '\n'), { maxLength: 12, size: 'max' })
  .map((lines) => lines.join(''));
const numbered = Array.from({ length: 20_000 }, (_, n) => `line ${n}\n`);

it.each([
  ['short texts', '', cases(200)],
  ['texts that are too long to align', numbered.slice(0, 6_000).join(''), cases(20)],
])('finds edits of whole lines that lead there and back, for %s', async (_, middle, numRuns) => {
  await fc.assert(
    fc.property(text, text, text, text, (head, tail, newHead, newTail) => {
      const [before, after] = [head + middle + tail, newHead + middle + newTail];
      const edits = textEdits(before, after);
      expect(applyEdits(before, edits) === after).toBe(true);
      expect(applyEdits(after, invertEdits(before, edits)) === before).toBe(true);
      for (const edit of edits) {
        expect([before[edit.start - 1] ?? '\n', before[edit.end - 1] ?? '\n', edit.text.at(-1) ?? '\n']).toEqual([
          '\n',
          '\n',
          '\n',
        ]);
        expect(edit.text.length).toBeLessThan(100);
      }
    }),
    { seed: 1, numRuns },
  );
});

it.each([
  [50, 50],
  [400, 1],
])('reports %i changed lines throughout a long text as %i edits', (count, editCount) => {
  const changed = numbered.map((line, n) => (n % (numbered.length / count) === 0 ? `new ${line}` : line));
  expect(textEdits(numbered.join(''), changed.join(''))).toHaveLength(editCount);
});
