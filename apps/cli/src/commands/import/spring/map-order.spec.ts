import type { JsonObject } from '@config-guardian/values';
import { flattenProperties } from '@config-guardian/protocols';
import { findReorderedMaps } from './map-order';

const [news, rest] = [{ path: '/news/**' }, { path: '/**' }];

describe('findReorderedMaps', () => {
  it.each<[string, JsonObject[], JsonObject[], string[]]>([
    ['finds another order within a source', [{ m: { a: 1, b: 1 } }], [{ m: { b: 1, a: 1 } }], ['m']],
    ['finds another order of path patterns', [{ m: { news } }, { m: { rest } }], [{ m: { rest, news } }], ['m']],
    ['ignores the order between other sources', [{ m: { a: 1 } }, { m: { b: 1 } }], [{ m: { b: 1, a: 1 } }], []],
    ['ignores entries that only one side has', [{ m: { a: 1, b: 1 } }], [{ m: { c: 1, b: 1 } }], []],
    ['ignores the top level and lists', [{ 'l[1]': 1, 'l[0]': 1, a: 1 }], [{ a: 1, l: [1, 1] }], []],
  ])('%s', (_name, oldContents, ourContents, expected) => {
    const toSources = (contents: JsonObject[]) => contents.map((content) => flattenProperties(content));
    expect(findReorderedMaps(toSources(oldContents), toSources(ourContents))).toEqual(expected);
  });
});
