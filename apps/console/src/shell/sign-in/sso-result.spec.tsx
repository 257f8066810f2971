/** @jest-environment ./apps/console/test/browser.cjs */
import { consoleUrl } from '../../api/urls';
import { resolveReturnPath, ssoUrl, readSsoResult } from './sso-result';

const startPageUrl = consoleUrl.href;

describe('the redirect back from SSO', () => {
  it.each([
    ['/console/projects/x?tab=json#a', `${startPageUrl}projects/x?tab=json#a`],
    ['/console/', startPageUrl],
    ['', startPageUrl],
    ['https://elsewhere.example/console/', startPageUrl],
    ['//elsewhere.example/console/', startPageUrl],
    ['@elsewhere.example/console/', startPageUrl],
    ['/console/../v1/projects', startPageUrl],
    ['/docs', startPageUrl],
  ])('resolves the return path %s to %s', (to, expected) => expect(resolveReturnPath(to)).toBe(expected));

  it("reads a failure or a link prompt only on the console's start page", () => {
    const read = (search: string, pathname = consoleUrl.pathname) => readSsoResult({ pathname, search });
    expect(read('?refused=provider-away&why=no%20answer&to=%2Fconsole%2F')).toEqual({
      status: 'refused',
      code: 'provider-away',
      reason: 'no answer',
    });
    expect(read('?link=ada%40example.com&to=%2Fconsole%2F')).toEqual({ status: 'unlinked', email: 'ada@example.com' });
    expect(read('?link=call%20us%20at%20once')).toBeUndefined();
    expect(read('?q=refused')).toBeUndefined();
    expect(read('?refused=provider-away', `${consoleUrl.pathname}schemas`)).toBeUndefined();
    expect(read(`?refused=x&why=${'a'.repeat(10_000)}`)).toMatchObject({ reason: 'a'.repeat(300) });
  });

  it('returns to any page and keeps its query string', () => {
    const link = new URL(ssoUrl('/console/cg?code=1&machine=a b'));
    expect(link.pathname).toBe(`${consoleUrl.pathname}session/provider`);
    expect(link.searchParams.get('to')).toBe('/console/cg?code=1&machine=a b');
  });
});
