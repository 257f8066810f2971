import { consoleBundleSize, maxBundleSize } from '../../support/console/console-files';
import { sharedWorld } from '../../support/runner/shared-node';
import type { World } from '../../support/node/world';

describe('serving /console', () => {
  let world: World;

  beforeAll(async () => {
    world = await sharedWorld();
  });

  it('revalidates the page, caches assets forever, and returns 404 for a missing one', async () => {
    const page = await fetch(`${world.url}/console/projects/any/where`);
    expect(page.headers.get('content-security-policy')).toMatch(/^default-src 'none'; script-src 'self';/);
    expect(page.headers.get('cache-control')).toBe('no-cache');
    const [script = ''] = /[./]+\/assets\/[\w.-]+\.js/.exec(await page.text()) ?? [];
    const file = await fetch(new URL(script, page.url));
    expect([file.status, file.headers.get('cache-control')]).toEqual([200, 'public, max-age=31536000, immutable']);
    const gone = await fetch(`${world.url}/console/assets/gone-1234.js`);
    expect([gone.status, gone.headers.get('content-type')]).toEqual([404, 'application/problem+json; charset=utf-8']);
    const redirectOf = async (Accept: string) =>
      (await fetch(world.url, { redirect: 'manual', headers: { Accept } })).headers.get('location');
    expect([await redirectOf('text/html'), await redirectOf('*/*')]).toEqual(['./console', './docs']);
  });

  it('stays within the bundle size budget', () => {
    const { firstScreen, everything } = consoleBundleSize();
    expect(firstScreen).toBeLessThanOrEqual(maxBundleSize.firstScreen);
    expect(everything).toBeLessThanOrEqual(maxBundleSize.everything);
    expect(everything).toBeGreaterThan(firstScreen);
  });

  it('accepts sessions only from its own origin, over a secure connection', async () => {
    const send = (headers: Record<string, string>) => fetch(`${world.url}/console/session`, { headers });
    expect(await (await send({ 'Sec-Fetch-Site': 'same-origin' })).json()).toEqual({ user: null });
    expect(await (await send({ 'Sec-Fetch-Site': 'cross-site' })).json()).toMatchObject({ code: 'forbidden' });
    expect(await (await send({})).json()).toMatchObject({ status: 403, code: 'https-required' });
  });

  it('puts the session only in a cookie, renews it for all tabs, and ignores it under /v1', async () => {
    const sameOrigin = { 'Sec-Fetch-Site': 'same-origin', 'Content-Type': 'application/json' };
    const { email, password } = world.admin;
    const send = (method: string, headers: Record<string, string>, body?: string) =>
      fetch(`${world.url}/console/session`, { method, headers: { ...sameOrigin, ...headers }, ...(body && { body }) });
    const login = JSON.stringify({ email, password });
    expect((await send('POST', { 'Content-Type': 'text/plain' }, login)).status).toBe(415);
    const created = await send('POST', {}, login);
    const [cookie = ''] = (created.headers.get('set-cookie') ?? '').split(';');
    const secret = cookie.slice(cookie.indexOf('=') + 1);
    expect([secret.length > 20, (await created.text()).includes(secret)]).toEqual([true, false]);
    for (const _tab of ['one', 'another']) {
      const renewed = await send('PUT', { cookie });
      expect([renewed.status, renewed.headers.get('set-cookie')?.startsWith(`${cookie};`)]).toEqual([200, true]);
      expect(await renewed.json()).toMatchObject({ user: { email } });
    }
    expect((await fetch(`${world.url}/v1/auth/me`, { headers: { cookie } })).status).toBe(401);
  });

  it('revokes the session whose cookie it replaces', async () => {
    const { email, password } = world.admin;
    const createSession = (cookie: string) =>
      fetch(`${world.url}/console/session`, {
        method: 'POST',
        headers: { 'Sec-Fetch-Site': 'same-origin', 'Content-Type': 'application/json', cookie },
        body: JSON.stringify({ email, password }),
      });
    const first = await createSession('');
    const { accessToken: previous } = (await first.json()) as { readonly accessToken: string };
    const statusOf = async (token: string) => (await world.as({ accessToken: token }, 'get', '/v1/auth/me')).status;
    expect(await statusOf(previous)).toBe(200);
    const second = await createSession((first.headers.get('set-cookie') ?? '').split(';')[0] ?? '');
    const { accessToken: current } = (await second.json()) as { readonly accessToken: string };
    expect([await statusOf(previous), await statusOf(current)]).toEqual([401, 200]);
  });
});
