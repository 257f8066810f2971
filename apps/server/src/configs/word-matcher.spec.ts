import type { ConfigEntity } from './config.entity';
import { valuesWith } from './found-values';
import { WordMatcher } from './word-matcher';

const config = (key: string, content: string) => ({ row: { key, content } as ConfigEntity, memo: undefined });

describe('a search for words', () => {
  const checkout = config('checkout', '{"timeoutMs":150,"host":"db.old.example"}');

  it.each([
    ['any order', 'old checkout', [], true],
    ['a member copied from a file', 'timeoutMs: 150,', [], true],
    ['the name of the environment', 'production timeout', ['production'], true],
    ['a word that is nowhere', 'checkout missing', ['production'], false],
    ['the names of the project alone', 'shop production', ['shop', 'production'], false],
    ['blanks alone', '  ', [], false],
  ])('%s: "%s" in %j', (_what, text, names, isFound) => {
    const matcher = new WordMatcher(text);
    matcher.enter(names);
    expect(matcher.matches(checkout)).toBe(isFound);
  });

  it('looks for each word in the keys alone, if asked', () => {
    expect(new WordMatcher('check out', 'key').matches(checkout)).toBe(true);
    expect(new WordMatcher('check timeout', 'key').matches(checkout)).toBe(false);
  });

  it('shows the values that have the words, a value before a name', async () => {
    const content = '{"db":{"host":"a","pool":1},"texts":["Café","db"],"long":"' + 'x'.repeat(500) + 'needle"}';
    expect(await valuesWith(content, ['POOL', 'db'])).toEqual([{ pointer: '/db/pool', text: '1' }]);
    expect(await valuesWith(content, ['db'])).toEqual([{ pointer: '/texts/1', text: 'db' }]);
    expect(await valuesWith(content, ['cafe\u0301', '1'])).toEqual([
      { pointer: '/db/pool', text: '1' },
      { pointer: '/texts/0', text: 'Café' },
    ]);
    const text = (await valuesWith(content, ['needle']))[0]?.text ?? '';
    expect(text).toMatch(/^…x+needle$/);
    expect(text.length).toBeLessThan(202);
    expect(await valuesWith(content, ['nowhere'])).toEqual([]);
  });
});
