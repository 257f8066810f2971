import type { Response } from 'supertest';

export interface Problem {
  readonly detail: string;
  readonly currentVersion?: number;
  readonly errors?: readonly (Readonly<Record<'pointer' | 'parameter' | 'header' | 'keyword' | 'message', string>> & {
    readonly currentVersion?: number;
  })[];
  readonly breaks?: readonly Readonly<{ projectId: string; key: string; errors: readonly { pointer: string }[] }>[];
}

/**
 * Asserts that the response is an RFC 9457 problem with this status, this code and the headers that the API requires,
 * and returns it.
 */
export function expectProblem(response: Response, status: number, code: string): Problem {
  const { headers, body } = response;
  if (response.status !== status || body.code !== code)
    throw new Error(`expected ${status} ${code}, but got ${response.status} ${response.text}`);
  expect(headers['content-type']).toMatch(/^application\/problem\+json/);
  expect(body).toMatchObject({ type: `/problems/${code}`, status, requestId: headers['x-request-id'] });
  for (const field of ['title', 'detail', 'instance']) expect(body[field]).toEqual(expect.stringMatching(/./));
  expect(body.instance).not.toContain('?');
  if (status === 429 || status === 503) expect(Number(headers['retry-after'])).toBeGreaterThanOrEqual(1);
  if (status === 401) expect(headers['www-authenticate']).toMatch(/^(Bearer|ApiKey|Basic realm="Config Guardian")$/);
  if (status === 405) expect(headers['allow']).toMatch(/[A-Z]/);
  return body as Problem;
}
