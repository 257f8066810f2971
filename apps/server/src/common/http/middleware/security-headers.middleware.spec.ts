import express, { type RequestHandler } from 'express';
import helmet from 'helmet';
import request from 'supertest';
import { securityHeaders } from './security-headers.middleware';

interface ProxyOptions {
  readonly trustProxy?: number;
  readonly proto?: string;
}

async function headersWith(middleware: RequestHandler, { trustProxy, proto }: ProxyOptions = {}) {
  const app = express()
    .disable('x-powered-by')
    .set('trust proxy', trustProxy ?? false)
    .use(middleware, (_request, response) => void response.end());
  const pending = request(app).get('/');
  if (proto !== undefined) pending.set('X-Forwarded-Proto', proto);
  const { date: _date, ...headers } = (await pending).headers as Record<string, string>;
  return headers;
}

describe('securityHeaders', () => {
  it("matches helmet's defaults, except for base-uri and upgrade-insecure-requests", async () => {
    const overHttps = { trustProxy: 1, proto: 'https' };
    const { 'content-security-policy': policy, ...rest } = await headersWith(securityHeaders(), overHttps);
    const { 'content-security-policy': helmetPolicy, ...helmetHeaders } = await headersWith(helmet(), overHttps);
    expect(rest).toEqual(helmetHeaders);
    expect(rest).toMatchObject({ 'x-content-type-options': 'nosniff', 'x-frame-options': 'SAMEORIGIN' });
    expect(policy?.split(';').sort()).toEqual(
      helmetPolicy
        ?.replace("base-uri 'self'", "base-uri 'none'")
        .replace(';upgrade-insecure-requests', '')
        .split(';')
        .sort(),
    );
  });

  const cases: readonly (readonly [string, ProxyOptions, boolean])[] = [
    ['over HTTP', {}, false],
    ['when an untrusted client claims HTTPS', { proto: 'https' }, false],
    ['when a trusted proxy reports HTTP', { trustProxy: 1, proto: 'http' }, false],
    ['when a trusted proxy reports HTTPS', { trustProxy: 1, proto: 'https' }, true],
  ];
  it.each(cases)('sends HSTS only for HTTPS: %s', async (_label, options, sendsHsts) => {
    const headers = await headersWith(securityHeaders(), options);
    expect('strict-transport-security' in headers).toBe(sendsHsts);
    expect(headers['x-content-type-options']).toBe('nosniff');
  });
});
