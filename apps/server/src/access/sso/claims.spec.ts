import { parseEmail, parseGroups, parseName } from './claims';

describe('OIDC claims', () => {
  it.each([
    ['a list', ['a', '/b'], ['a', '/b']],
    ['a single string', 'a', ['a']],
    ['no groups', [], []],
    ['a missing claim', undefined, []],
    ['something else', { src: 'link' }, []],
    ['invalid group names', ['a', 1, '', 'b\u0000', '\ud800', 'x'.repeat(251)], ['a']],
  ])('parses groups from %s', (_label, claim, expected) => {
    expect(parseGroups({ groups: claim }, 'groups')).toEqual(expected);
  });

  it('reads only the first 1,000 groups', () => {
    const groups = Array.from({ length: 1_001 }, (_, n) => `group-${n}`);
    expect(parseGroups({ groups }, 'groups')).toEqual(groups.slice(0, 1_000));
  });

  it('treats groups as unknown when Entra sends an overage pointer for more than 200 groups', () => {
    const link = { endpoint: 'https://graph.microsoft.com/v1.0/users/ada/getMemberObjects' };
    const claims = { _claim_names: { groups: 'src1' }, _claim_sources: { src1: link } };
    expect(parseGroups(claims, 'groups')).toBeNull();
  });

  it('sanitizes and truncates the name', () => {
    expect(parseName({ name: ' Ada\u0000\nLovelace ' })).toBe('Ada Lovelace');
    expect(parseName({ name: `${'x'.repeat(199)}😀` })).toBe(`${'x'.repeat(199)}\ufffd`);
    expect([parseName({}), parseName({ name: 7 }), parseName({ name: ' \t' })]).toEqual([null, null, null]);
  });

  it('accepts an unverified email address', () => {
    expect(parseEmail({ email: 'Ada@Example.com' })).toBe('ada@example.com');
    expect(parseEmail({ email: 'no address', upn: 'ada@example.com' })).toBe('ada@example.com');
    expect(parseEmail({ email: 'ada@example.com', email_verified: false })).toBe('ada@example.com');
    expect(() => parseEmail({ email: 'a\u0000b@example.com' })).toThrow('did not return an email address');
  });
});
