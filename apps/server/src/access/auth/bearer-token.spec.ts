import { bearerToken } from './jwt.strategy';

const parse = (authorization?: string) =>
  bearerToken({ headers: authorization === undefined ? {} : { authorization } });

describe('bearerToken', () => {
  it.each([
    ['Bearer a.b.c', 'a.b.c'],
    ['bearer a.b.c', 'a.b.c'],
    ['BEARER   a.b.c ', 'a.b.c'],
    ['Bearer ', null],
    ['Bearera.b.c', null],
    ['Basic a.b.c', null],
    ['', null],
    [undefined, null],
  ])('parses %j as %j', (authorization, token) => {
    expect(parse(authorization)).toBe(token);
  });

  it('ignores an oversized header', () => {
    expect(parse(`Bearer ${'a'.repeat(4089)}`)).toHaveLength(4089);
    expect(parse(`Bearer ${'a'.repeat(4090)}`)).toBeNull();
  });
});
