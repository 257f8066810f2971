import { reconcileKeys } from './row-keys';

/** Negative, because new items get positive keys. */
const keys = [-1, -2, -3];
const keysAfter = (before: string, next: string): readonly (number | 'new')[] =>
  reconcileKeys({ texts: [...before], keys }, [...next]).keys.map((key) => (keys.includes(key) ? -key : 'new'));

describe('reconcileKeys', () => {
  it.each([
    ['an item is edited', 'abc', 'axc', [1, 2, 3]],
    ['the first item is removed', 'abc', 'bc', [2, 3]],
    ['an item is inserted', 'abc', 'abxc', [1, 2, 'new', 3]],
    ['an item is appended', 'abc', 'abcc', [1, 2, 3, 'new']],
    ['items are replaced', 'abc', 'ax', [1, 'new']],
    ['all items are removed', 'abc', '', []],
  ])('keeps the keys of the other items when %s', (_what, before, next, expected) => {
    expect(keysAfter(before, next)).toEqual(expected);
  });
});
