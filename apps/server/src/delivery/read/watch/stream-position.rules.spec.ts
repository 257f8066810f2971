import { parseAppliedIndex, parsePosition, scopeOf } from './stream-position.rules';

const keys = (...names: string[]) => new Set(names);

describe('parsePosition', () => {
  const projectScope = scopeOf('staging', null);
  const keysScope = scopeOf('staging', keys('a', 'b'));

  it.each<[string, string | string[] | undefined, number | undefined]>([
    ['is undefined without an ID', undefined, undefined],
    ['is undefined for an empty ID', '', undefined],
    ['is the ID', '42', 42],
    ['is the ID if the scope matches', `42-${keysScope}`, 42],
    ['is the ID if the client watched the whole project', `42-${projectScope}`, 42],
    ['is -1 if the client watched another project', `42-${scopeOf('production', null)}`, -1],
    ['is -1 if the client watched fewer configs', `42-${scopeOf('staging', keys('a'))}`, -1],
    ['is -1 for 0', '0', -1],
    ['is -1 for 0 with a matching scope', `0-${keysScope}`, -1],
    ['is -1 for an empty scope', '42-', -1],
    ['is -1 for a truncated scope', `42-${keysScope.slice(0, -1)}`, -1],
    ['is -1 for an index that is not a safe integer', '9999999999999999', -1],
    ['is -1 for a non-numeric ID', 'latest', -1],
    ['is -1 for two IDs', ['42', '43'], -1],
  ])('%s', (_label, lastEventId, position) => expect(parsePosition(lastEventId, keysScope)).toBe(position));

  it('does not depend on the order of the keys', () => {
    expect(scopeOf('staging', keys('b', 'a'))).toBe(keysScope);
    expect(parsePosition(`42-${keysScope}`, projectScope)).toBe(-1);
  });
});

describe('parseAppliedIndex', () => {
  it.each<[string | string[] | undefined, number]>([
    [undefined, 42],
    ['7', 7],
    ['0', 0],
    ['43', 42],
    ['all', 42],
    [['1', '2'], 42],
  ])('parses %j as %i for a client at position 42', (header, applied) =>
    expect(parseAppliedIndex(header, 42)).toBe(applied),
  );
});
