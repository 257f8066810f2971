import type { ConfigEntity } from '../tables/config.entity';
import { findMatchingValues } from './search-excerpts';
import { WordMatcher } from './word-matcher';

const config = (key: string, content: string) => ({ row: { key, content } as ConfigEntity, memo: undefined });

describe('WordMatcher', () => {
  const checkout = config('checkout', '{"timeoutMs":150,"host":"db.old.example"}');

  it.each([
    ['words in any order', 'old checkout', [], true],
    ['a field copied from a file', 'timeoutMs: 150,', [], true],
    ['the environment name', 'production timeout', ['production'], true],
    ['a word that does not occur', 'checkout missing', ['production'], false],
    ['only project names', 'shop production', ['shop', 'production'], false],
    ['only whitespace', '  ', [], false],
  ])('handles %s: "%s" in %j', (_name, text, names, isFound) => {
    const matcher = new WordMatcher(text);
    matcher.setProjectNames(names);
    expect(matcher.matches(checkout)).toBe(isFound);
  });

  it('can restrict the search to keys', () => {
    expect(new WordMatcher('check out', 'key').matches(checkout)).toBe(true);
    expect(new WordMatcher('check timeout', 'key').matches(checkout)).toBe(false);
  });

  it('lists the matching values, preferring a match in the value to one in the path', async () => {
    const content = '{"db":{"host":"a","pool":1},"texts":["Café","db"],"long":"' + 'x'.repeat(500) + 'needle"}';
    const find = async (...words: string[]) => (await findMatchingValues(content, words)).matches;
    expect(await find('POOL', 'db')).toEqual([{ pointer: '/db/pool', text: '1' }]);
    expect((await find('db')).map(({ pointer }) => pointer)).toEqual(['/texts/1', '/db/host', '/db/pool']);
    expect(await find('cafe\u0301', 'pool')).toEqual([
      { pointer: '/texts/0', text: 'Café' },
      { pointer: '/db/pool', text: '1' },
    ]);
    const text = (await find('needle'))[0]?.text ?? '';
    expect(text).toMatch(/^…x+needle$/);
    expect(text.length).toBeLessThan(202);
    expect(await find('nowhere')).toEqual([]);
  });

  it('lists three matching values, and counts the others', async () => {
    const { matches, moreMatches } = await findMatchingValues('["db1","db2","web","db3","db4","db5"]', ['db']);
    expect([matches.map(({ text }) => text), moreMatches]).toEqual([['db1', 'db2', 'db3'], 2]);
  });
});
