import { inverseOf, type JsonValue, rebaseInverse } from '@config-guardian/values';
import { findOwnedPaths } from './owned-paths';

const pathsOf = (original: JsonValue, current: JsonValue) =>
  findOwnedPaths({ inverse: JSON.stringify(inverseOf(original, current)), content: JSON.stringify(current) });

it.each<[string, JsonValue, JsonValue, string[]]>([
  ['changed, removed and added fields', { a: 1, b: 1, c: 1 }, { a: 2, c: 1, d: 1 }, ['/a', '/b', '/d']],
  ['a secret reference as one value', { a: { $secret: 'old' } }, { a: { $secret: 'new' } }, ['/a']],
  ['added list entries', { l: [1, 2] }, { l: [0, 1, 2, 3] }, ['/l/0', '/l/3']],
  ['a field of a list entry', [{ a: 1, b: 1 }], [{ a: 2, b: 1 }], ['/0/a']],
  ['the list of a removed entry', { l: [1, 2] }, { l: [2, 3, 4] }, ['/l']],
  ['a duplicate entry', { l: [1] }, { l: [1, 1] }, ['/l/1']],
])('names %s, which takes all values over', (_name, original, current, paths) => {
  expect(pathsOf(original, current)).toEqual(paths);
  expect(rebaseInverse(inverseOf(original, current), current, current, paths).remaining).toBeUndefined();
});

it('returns null instead of a list that is far larger than the config', () => {
  const content = (value: number) => ({
    ['n'.repeat(30_000)]: Object.fromEntries(Array.from({ length: 500 }, (_, n) => [`f${n}`, value])),
  });
  expect(pathsOf(content(1), content(2))).toBeNull();
});
