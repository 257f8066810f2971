import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import express from 'express';
import request from 'supertest';
import { requireSameOrigin } from './same-origin';
import { serveConsoleFiles } from './console-files';
import { SessionCookie } from './session-cookie';

describe('console static files', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-pages-'));
  const app = express().use(serveConsoleFiles(directory));
  app.use((_request, response) => void response.status(200).send('next handler'));
  const script = 'console.log("a page"); '.repeat(100);

  beforeAll(() => {
    mkdirSync(join(directory, 'assets'));
    writeFileSync(join(directory, 'index.html'), '<!doctype html>');
    writeFileSync(join(directory, 'assets', 'page-1a2b.js'), script);
    writeFileSync(join(directory, 'secret.txt'), 'not an asset');
  });
  afterAll(() => rmSync(directory, { recursive: true, force: true }));

  it.each(['/console', '/console/', '/console/projects/p/configs/app.settings', '/CONSOLE/x'])(
    'serves index.html for %s',
    async (path) => {
      const { text, headers } = await request(app).get(path).expect(200);
      expect([text, headers['cache-control']]).toEqual(['<!doctype html>', 'no-cache']);
      expect(headers['content-security-policy']).toBe(
        "default-src 'none'; script-src 'self'; connect-src 'self'; style-src 'self' 'unsafe-inline'; " +
          "img-src 'self' data:; font-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
      );
    },
  );

  it.each([
    ['/console', './console/assets/page-1a2b.js'],
    ['/console/', './assets/page-1a2b.js'],
    ['/console/schemas', './assets/page-1a2b.js'],
    ['/console/projects/p/configs/a.b', '../../../assets/page-1a2b.js'],
  ])('uses relative asset URLs at %s, so that they work behind a proxy path prefix', async (path, file) => {
    writeFileSync(join(directory, 'index.html'), '<script src="./assets/page-1a2b.js"></script>');
    const { text } = await request(app).get(path).expect(200);
    expect(text).toBe(`<script src="${file}"></script>`);
    const resolved = new URL(file, `https://example.com/settings${path}`).pathname;
    expect(resolved).toBe('/settings/console/assets/page-1a2b.js');
  });

  it.each(['gzip', 'br', 'identity'])('serves a script with encoding %s as immutable', async (coding) => {
    const pending = request(app).get('/console/assets/page-1a2b.js').set('Accept-Encoding', coding).buffer();
    const { text, headers } = await pending.expect(200);
    expect(headers['content-encoding'] ?? 'identity').toBe(coding);
    expect(headers['cache-control']).toContain('immutable');
    expect(headers['content-type']).toBe('text/javascript; charset=utf-8');
    if (coding !== 'br') expect(text).toBe(script);
  });

  it.each([
    '/console/assets/gone-1a2b.js',
    '/console/assets/',
    '/console/assets/..%2Fsecret.txt',
    '/console/assets/.hidden',
  ])('returns 404 for %s instead of index.html', async (path) => {
    const { body } = await request(app).get(path).expect(404);
    expect(body.code).toBe('route-not-found');
  });

  it.each(['/console/session', '/console/SESSION/', '/consoles', '/v1/console'])(
    'passes %s to the next handler',
    async (path) => {
      expect((await request(app).get(path)).text).toBe('next handler');
    },
  );

  it('explains how to build the console if it is missing', async () => {
    const { body } = await request(express().use(serveConsoleFiles(join(directory, 'nowhere'))))
      .get('/console')
      .expect(404);
    expect(body.detail).toContain('npm run build');
  });
});

describe('the console session cookie', () => {
  const cookieOf = (cookie = '', protocol = 'https:', clusterId = 'c1') =>
    new SessionCookie(clusterId, { headers: { cookie, 'x-page-protocol': protocol } });
  const setCookieHeadersOf = (cookie: SessionCookie): readonly string[] => {
    const written: string[] = [];
    const response = { append: (_name: string, value: string) => void written.push(value) };
    cookie.write(response as never, 'family.secret', 90_500);
    cookie.clear(response as never);
    return written;
  };

  it('is named per cluster and hidden from scripts and other sites', () => {
    expect(setCookieHeadersOf(cookieOf())).toEqual([
      '__Host-config-guardian-c1=family.secret; Path=/; Max-Age=90; Secure; HttpOnly; SameSite=Strict',
      '__Host-config-guardian-c1=; Path=/; Max-Age=0; Secure; HttpOnly; SameSite=Strict',
    ]);
    const sent = 'a=b; __Host-config-guardian-c2=other; __Host-config-guardian-c1=family.secret';
    expect(cookieOf(sent).read()).toBe('family.secret');
    expect(cookieOf(sent, 'https:', 'c3').read()).toBeUndefined();
  });

  it('omits Secure over plain HTTP for Safari, and is then ignored over HTTPS', () => {
    expect(setCookieHeadersOf(cookieOf('', 'http:'))).toEqual([
      'config-guardian-c1=family.secret; Path=/; Max-Age=90; HttpOnly; SameSite=Strict',
      'config-guardian-c1=; Path=/; Max-Age=0; HttpOnly; SameSite=Strict',
    ]);
    expect(cookieOf('config-guardian-c1=plain', 'http:').read()).toBe('plain');
    expect(cookieOf('config-guardian-c1=plain').read()).toBeUndefined();
    expect(cookieOf('__Host-config-guardian-c1=earlier', 'http:').read()).toBe('earlier');
  });

  it.each([
    ['same-origin', undefined],
    ['same-site', 'forbidden'],
    ['cross-site', 'forbidden'],
    ['none', 'forbidden'],
    [undefined, 'https-required'],
  ])('handles Sec-Fetch-Site %s with the error %s', (site, code) => {
    const check = () => requireSameOrigin({ headers: { 'sec-fetch-site': site } });
    if (code === undefined) expect(check).not.toThrow();
    else expect(check).toThrow(expect.objectContaining({ code }));
  });
});
