import express from 'express';
import type { RequestHandler } from 'express';
import helmet from 'helmet';
import request from 'supertest';
import { securityHeaders } from './security-headers.middleware';

interface Way {
  readonly trustProxy?: number;
  readonly proto?: string;
}

async function headersWith(middleware: RequestHandler, { trustProxy, proto }: Way = {}) {
  const app = express()
    .disable('x-powered-by')
    .set('trust proxy', trustProxy ?? false)
    .use(middleware, (_request, response) => void response.end());
  const asked = request(app).get('/');
  if (proto !== undefined) asked.set('X-Forwarded-Proto', proto);
  const { date: _date, ...headers } = (await asked).headers as Record<string, string>;
  return headers;
}

describe('securityHeaders', () => {
  it("matches helmet's defaults, except for base-uri and upgrade-insecure-requests", async () => {
    const overHttps = { trustProxy: 1, proto: 'https' };
    const { 'content-security-policy': ours, ...rest } = await headersWith(securityHeaders(), overHttps);
    const { 'content-security-policy': helmets, ...others } = await headersWith(helmet(), overHttps);
    expect(rest).toEqual(others);
    expect(rest).toMatchObject({ 'x-content-type-options': 'nosniff', 'x-frame-options': 'SAMEORIGIN' });
    expect(ours?.split(';').sort()).toEqual(
      helmets
        ?.replace("base-uri 'self'", "base-uri 'none'")
        .replace(';upgrade-insecure-requests', '')
        .split(';')
        .sort(),
    );
  });

  const ways: readonly (readonly [string, Way, boolean])[] = [
    ['over HTTP', {}, false],
    ['when an untrusted client claims HTTPS', { proto: 'https' }, false],
    ['when a trusted proxy reports HTTP', { trustProxy: 1, proto: 'http' }, false],
    ['when a trusted proxy reports HTTPS', { trustProxy: 1, proto: 'https' }, true],
  ];
  it.each(ways)('sends HSTS only for HTTPS: %s', async (_what, way, insists) => {
    const headers = await headersWith(securityHeaders(), way);
    expect('strict-transport-security' in headers).toBe(insists);
    expect(headers['x-content-type-options']).toBe('nosniff');
  });
});
