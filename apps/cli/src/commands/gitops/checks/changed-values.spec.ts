import type { MaybeJson } from '@config-guardian/values';
import { listChangedValues } from './changed-values';

it.each<[string, MaybeJson, MaybeJson, MaybeJson, readonly string[]]>([
  ['a field next to an edit', { a: 1, b: 1 }, { a: 2, b: 1 }, { a: 1, b: 3 }, ['/a']],
  ['an edited object that was removed', { a: { b: 1 } }, {}, { a: { b: 2 } }, ['/a']],
  ['a new config that is null', undefined, null, undefined, ['']],
  ['a list item next to an edit', { a: [1] }, { a: [1, 2] }, { a: [0, 1] }, ['/a']],
  ['a line next to an edit', 'a\nb\n', 'A\nb\n', 'a\nB\n', ['']],
  ['the order of a list', [1, 2], [2, 1], [1, 2], ['']],
  ['no further edit of a line', 'a\n', 'b\n', 'c\n', []],
  ['no blank line', 'a\n\nb\n', 'a\nb\n', 'a\nb\n\nc\n', []],
])('finds what returns to an older version: %s', (_name, older, before, after, pointers) => {
  const reverted = listChangedValues(before, after).filter(
    ({ stateIn, isReplaced, isRemoved }) =>
      !isReplaced && !isRemoved && stateIn(after) === stateIn(older) && stateIn(after) !== stateIn(before),
  );
  expect(reverted.map(({ pointer }) => pointer)).toEqual(pointers);
});
