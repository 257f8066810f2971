import { uriReference } from './uri-reference';

describe('uriReference', () => {
  it.each([
    ['/v1/users/a%20b', '/v1/users/a%20b'],
    ['/v1/users/ü "x" [1]', '/v1/users/%C3%BC%20%22x%22%20%5B1%5D'],
    ['/v1/100%/50%zz', '/v1/100%25/50%25zz'],
    ['/v1/\ud800', '/v1/%EF%BF%BD'],
    ['/v1/😀', '/v1/%F0%9F%98%80'],
    ["/v1/~a-b._!$&'()*+,;=:@", "/v1/~a-b._!$&'()*+,;=:@"],
  ])('encodes %j as %j', (path, reference) => {
    expect(uriReference(path, 100)).toBe(reference);
  });

  it('truncates without splitting a percent escape', () => {
    expect(uriReference(`/${'x'.repeat(50)}`, 10)).toBe(`/${'x'.repeat(9)}`);
    expect(['/ab%41c', '/ab%41c', '/ab%41c'].map((path, index) => uriReference(path, 4 + index))).toEqual([
      '/ab',
      '/ab',
      '/ab%41',
    ]);
  });
});
