import { SsoSetup } from '../../support/access/sso-setup';
import type { NodeProcess } from '../../support/node/node-process';
import { PlainBrowser } from '../../support/access/plain-browser';
import { SharedReplicas } from '../../support/node/shared-replicas';
import { aWorld } from '../../support/node/world';

let sso: SsoSetup;
beforeAll(async () => (sso = await SsoSetup.start()));
afterAll(() => sso?.close());

describe('SSO sign-in', () => {
  it('can be completed by any node, and logs neither codes nor tokens', async () => {
    const replicas = await SharedReplicas.start(2, { ...sso.variables, LOG_LEVEL: 'trace' });
    try {
      const [first, other] = replicas.nodes as [NodeProcess, NodeProcess];
      const browser = new PlainBrowser();
      const { login, email } = sso.anAccount();
      sso.serve(first);
      const callback = await sso.authenticate(browser, login);
      sso.serve(other);
      expect((await sso.openCallback(browser, callback)).href).toBe(`${sso.url}/console/`);
      sso.serve(first);
      const { user, accessToken } = await sso.sessionOf(browser);
      expect(user).toMatchObject({ email });
      const logs = replicas.nodes.map(({ output }) => output);
      expect(logs[0]).toContain('/console/session/provider');
      expect(logs[1]).toContain('/console/session/callback');
      const { searchParams } = new URL(callback);
      const secrets = [searchParams.get('code'), searchParams.get('state'), accessToken, ...sso.provider.refreshTokens];
      expect(secrets.length).toBeGreaterThan(3);
      expect(secrets.filter((secret) => !secret || logs.join('\n').includes(secret))).toEqual([]);
    } finally {
      await replicas.close();
    }
  });
});

it('stores the sign-in attempt in a Secure, HttpOnly, host-only cookie over HTTPS', async () => {
  // No request is ever sent to this host.
  const other = await aWorld({ ...sso.variables, PUBLIC_URL: 'https://config.example.com' });
  try {
    const redirected = await fetch(`${other.url}/console/session/provider?moved=1`, { redirect: 'manual' });
    expect(redirected.headers.get('location')).toContain(sso.provider.issuer);
    const [cookie] = redirected.headers.getSetCookie();
    expect(cookie).toMatch(
      /^__Secure-config-guardian-attempt-\w{8}=[^;]+; Path=\/console\/session; Max-Age=900; Secure; HttpOnly; SameSite=Lax$/,
    );
  } finally {
    await other.close();
  }
});
