import { matchEtag } from './etag';

describe('matchEtag', () => {
  it.each([
    ['"42"', '"42"'],
    ['W/"42"', '"42"'],
    ['*', '"42"'],
    [' * ', '"42"'],
    ['"41", "42"', '"42"'],
    ['"41",W/"42" , "43"', '"42"'],
    ['"a,b", "42"', '"42"'],
    ['"42-gzip"', '"42-gzip"'],
    ['"41-br", W/"42-br"', '"42-br"'],
    ['"42-raw"', undefined],
    ['"42-raw-gzip"', undefined],
    ['"42-zstd"', undefined],
    ['"4", "2"', undefined],
    ['42', undefined],
    ['"420"', undefined],
    ['', undefined],
    [undefined, undefined],
  ])('for If-None-Match %j returns %s', (header, expected) => expect(matchEtag(header, '"42"')).toBe(expected));

  it('prefers the ETag that would be sent when several match', () => {
    expect(matchEtag('"42", "42-br", "42-gzip"', '"42"', '"42-gzip"')).toBe('"42-gzip"');
    expect(matchEtag('*', '"42"', '"42-gzip"')).toBe('"42-gzip"');
    expect(matchEtag('"42-br", "42"', '"42"', '"42-gzip"')).toBe('"42-br"');
    expect(matchEtag('"7-raw-gzip"', '"7-raw"', '"7-raw"')).toBe('"7-raw-gzip"');
  });
});
