import { describeDuplicateProperties } from './duplicate-properties';

describe('describeDuplicateProperties', () => {
  it('names the field that hides another, also if one references a secret', () => {
    expect(describeDuplicateProperties('web', { db: { password: { $secret: 'db' } }, 'db.password': 'x' })).toEqual([
      'In web, /db/password and /db.password are the same Spring property, db.password. ' +
        'Spring clients get only /db.password.',
    ]);
  });

  it.each([
    [{ 'pool-size': 50, poolSize: 60 }, '/shop/pool-size'],
    [{ poolSize: 60, 'pool-size': 50 }, '/shop/pool-size'],
    [{ pool_size: 50, poolSize: 60 }, 'one of them'],
  ])('reports the spellings in %j', (shop, winner) => {
    expect(describeDuplicateProperties('web', { shop })).toEqual([expect.stringContaining(`get only ${winner}.`)]);
  });

  it('accepts spellings that have the same value or are in brackets', () => {
    const [a, b] = [{ $secret: 'a' }, { $secret: 'b' }];
    expect(describeDuplicateProperties('web', { 'a-b': a, aB: a, '[c-d]': 1, '[cD]': 2 })).toEqual([]);
    expect(describeDuplicateProperties('web', { 'a-b': a, aB: b })).toHaveLength(1);
  });

  it('accepts a dotted name that cannot nest', () => {
    expect(describeDuplicateProperties('web', { acme: 'DEBUG', 'acme.db': 'WARN', list: [1, 1] })).toEqual([]);
  });

  it('finds duplicates however their names are split into fields', () => {
    expect(describeDuplicateProperties('web', { 'a-b': { 'c[0]': 1 }, 'aB.c': [2] })).toHaveLength(1);
    expect(describeDuplicateProperties('web', { '[a': { 'B]': 1 }, '[a.B]': 2, '[a.b]': 3 })).toEqual([
      expect.stringContaining('/[a/B] and /[a.B] are'),
    ]);
  });

  it('normalizes a long name once, and not for each value below it', () => {
    const toLowerCase = jest.spyOn(String.prototype, 'toLowerCase');
    describeDuplicateProperties('web', { ['a-'.repeat(4_000)]: Array.from({ length: 1_000 }, () => 1) });
    const readLength = toLowerCase.mock.contexts.reduce<number>((sum, text) => sum + String(text).length, 0);
    toLowerCase.mockRestore();
    expect(readLength).toBe(8_000);
  });

  it('limits its output, and ignores content that Spring clients cannot read', () => {
    const describeLists = (length: number) => {
      const list = Array.from({ length }, () => 1);
      return describeDuplicateProperties('web', { a: { b: list }, 'a.b': list });
    };
    expect(describeLists(30).slice(10)).toEqual(['In total, web has 30 duplicate Spring properties.']);
    expect(describeLists(25_001)).toEqual([]);
  });
});
