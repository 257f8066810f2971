import { parseSettings } from './settings';

const client = { OIDC_CLIENT_ID: 'id', OIDC_CLIENT_SECRET: 'secret', PUBLIC_URL: 'https://config.example.com' };

describe('OIDC_REQUIRE', () => {
  it.each([
    'https://gitlab.com',
    'https://GitLab.com/',
    'https://accounts.google.com',
    'https://login.microsoftonline.com/common/v2.0',
    'https://login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad/v2.0',
  ])('must name a claim for the public issuer %s', (issuer) => {
    const variables = { ...client, OIDC_ISSUER: issuer };
    expect(() => parseSettings(variables)).toThrow(/^OIDC_REQUIRE: got no value; .* anyone can create an account/);
    expect(() => parseSettings({ ...variables, OIDC_REQUIRE: 'none' })).toThrow(/^OIDC_REQUIRE: got "none"/);
    expect(parseSettings({ ...variables, OIDC_REQUIRE: 'groups=shop' }).oidcRequire).toEqual([['groups', 'shop']]);
  });

  it.each(['https://gitlab.company.example', 'https://login.microsoftonline.com/0c7e2f5e/v2.0'])(
    'may be unset or none for the issuer %s',
    (issuer) => {
      const variables = { ...client, OIDC_ISSUER: issuer };
      expect(parseSettings(variables).oidcRequire).toBeNull();
      expect(parseSettings({ ...variables, OIDC_REQUIRE: 'none' }).oidcRequire).toEqual([]);
    },
  );
});
