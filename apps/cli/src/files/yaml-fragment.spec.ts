import { yamlFile } from './yaml-file';
import { findFragment } from './yaml-fragment';

const text = `---
# of the shop
image: shop
services:
  # first
  web:
    port: 80
    hosts:
    - a
    - b
  mail:
    port: 25

    note: |
      two

      lines
  queue: {port: 5}
last: 1
`;

const from = (start: string): string => text.slice(text.indexOf(start));

describe('findFragment', () => {
  it.each([
    ['a value', 'port: 80', 'port: 81', '    port: 80\n'],
    ['an item', '- b', '- c', '    - b\n'],
    ['a new item and its neighbor', '- b', '- b\n    - c', '    - b\n'],
    [
      'a new field and the previous last one',
      'port: 25',
      'port: 25\n    tls: true',
      '    note: |\n      two\n\n      lines\n',
    ],
    ['a removed field and its neighbor', 'last: 1\n', '', from('services:')],
  ])('covers the lines of %s', (_, search, replacement, lines) => {
    const fragment = findFragment(text, yamlFile.read(text), yamlFile.read(text.replace(search, replacement)));
    expect(fragment && text.slice(fragment.from, fragment.to)).toBe(lines);
  });

  it('stops narrowing where indentation does not identify the entries', () => {
    const merged = 'a: &a {x: 1, z: 1}\nb:\n  <<: *a\n  y: 2\n';
    const [before, after] = [merged, merged.replace('2', '3')].map(yamlFile.read);
    expect(findFragment(merged, before ?? null, after ?? null)).toMatchObject({ before: { b: { x: 1, y: 2, z: 1 } } });
    expect(findFragment('{a: 1, b: 2}\n', { a: 1, b: 2 }, { a: 1, b: 3 })).toBeUndefined();
  });
});
