import type { Request } from 'express';
import { reject } from '../../common/problems/rejected';

/**
 * Allows only pages served by this node to use the session cookie. Sec-Fetch-Site is set by the browser, cannot be
 * forged by a page, and survives a proxy that rewrites Host. Browsers send it only in secure contexts: HTTPS and
 * localhost.
 */
export function requireSameOrigin({ headers }: Pick<Request, 'headers'>): void {
  const site = headers['sec-fetch-site'];
  if (site === 'same-origin') return;
  if (site === undefined)
    reject(
      'https-required',
      'Signing in to the console requires HTTPS, or a browser on the same machine as the node ' +
        '(http://127.0.0.1). API clients should use /v1/auth/login.',
    );
  reject('forbidden', "Only this node's console can use this route. API clients should use /v1/auth/login.");
}
