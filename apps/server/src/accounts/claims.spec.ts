import { emailIn, groupsIn, nameIn } from './claims';

describe('what the provider says of somebody', () => {
  it.each([
    ['a list', ['a', '/b'], ['a', '/b']],
    ['one group as a text', 'a', ['a']],
    ['no groups', [], []],
    ['a missing claim', undefined, []],
    ['something else', { src: 'link' }, []],
    ['groups that no role can name', ['a', 1, '', 'b\u0000', '\ud800', 'x'.repeat(251)], ['a']],
  ])('has groups: %s', (_what, stated, expected) => {
    expect(groupsIn({ groups: stated }, 'groups')).toEqual(expected);
  });

  it('has groups that are not known where Entra names a link in place of more than 200', () => {
    const link = { endpoint: 'https://graph.microsoft.com/v1.0/users/ada/getMemberObjects' };
    const claims = { _claim_names: { groups: 'src1' }, _claim_sources: { src1: link } };
    expect(groupsIn(claims, 'groups')).toBeNull();
  });

  it('has a name that can be stored and shown', () => {
    expect(nameIn({ name: ' Ada\u0000\nLovelace ' })).toBe('Ada Lovelace');
    expect(nameIn({ name: `${'x'.repeat(199)}😀` })).toBe(`${'x'.repeat(199)}\ufffd`);
    expect([nameIn({}), nameIn({ name: 7 }), nameIn({ name: ' \t' })]).toEqual([null, null, null]);
  });

  it('has an email address, which need not be verified', () => {
    expect(emailIn({ email: 'Ada@Example.com' })).toBe('ada@example.com');
    expect(emailIn({ email: 'no address', upn: 'ada@example.com' })).toBe('ada@example.com');
    expect(emailIn({ email: 'ada@example.com', email_verified: false })).toBe('ada@example.com');
    expect(() => emailIn({ email: 'a\u0000b@example.com' })).toThrow('gives no e-mail address');
  });
});
